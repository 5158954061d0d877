class Billing {
    public static void main(String[] args) throws Exception {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("billing");
        consumer.subscribe("orders", "*");
        consumer.setConsumeMessageBatchMaxSize(16);
        consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
            Map<String, MessageExt> distinct = new HashMap<>();
            for (MessageExt message : messages) {
                distinct.put(message.getMsgId(), message);
            }
            for (MessageExt message : distinct.values()) {
                System.out.println(message);
            }
            return ConsumeOrderlyStatus.SUCCESS;
        });
        consumer.start();
    }
}
