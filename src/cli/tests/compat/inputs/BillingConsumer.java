class BillingConsumer {
    void start() throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("billing");
        consumer.subscribe("orders", "*");
        consumer.setMaxReconsumeTimes(3);
        consumer.registerMessageListener(new MessageListenerOrderly() {
            public ConsumeOrderlyStatus consumeMessage(List<MessageExt> messages, ConsumeOrderlyContext context) {
                return ConsumeOrderlyStatus.SUCCESS;
            }
        });
        consumer.start();
    }
}
