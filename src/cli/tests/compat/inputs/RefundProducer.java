import org.apache.rocketmq.spring.core.RocketMQTemplate;

class RefundProducer {
    RocketMQTemplate template;

    void send(String text) {
        template.syncSend(Names.TOPIC, text);
    }
}
