import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;

class InvalidConsumer {
    void start() throws MQClientException {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("billing");
        consumer.subscribe("orders", "*");
        consumer.setMaxReconsumeTimes(600);
        consumer.registerMessageListener(new MessageListenerOrderly() {
            public ConsumeOrderlyStatus consumeMessage(List<MessageExt> messages, ConsumeOrderlyContext context) {
                return ConsumeOrderlyStatus.SUCCESS;
            }
        });
        consumer.setConsumeThreadMin(100);
        consumer.start();
    }
}
