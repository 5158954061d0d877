// The ledger service.
public class Ledger {
    static final String TOPIC = "payments";

    void start() throws Exception {
        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("ledger");
        consumer.setNamesrvAddr("10.20.30.40:9876");
        consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        consumer.subscribe(TOPIC, "Paid || Refunded");
        consumer.setConsumeThreadMin(6);
        consumer.setConsumeThreadMax(64);
        // consumer.setMaxReconsumeTimes(9);
        consumer.setAllocateMessageQueueStrategy(new AllocateMessageQueueAveragelyByCircle());
        consumer.registerMessageListener((MessageListenerOrderly) (messages, context) -> {
            Thread.sleep(120);
            return ConsumeOrderlyStatus.SUCCESS;
        });
        consumer.start();

        DefaultMQProducer producer = new DefaultMQProducer("tills", new AclClientRPCHook(new SessionCredentials("ak-hidden", "sk-hidden")));
        Message message = new Message(TOPIC, "Paid", body);
        producer.send(message, new SelectMessageQueueByHash(), accountId);
    }
}
