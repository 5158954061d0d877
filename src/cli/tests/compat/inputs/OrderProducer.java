import org.apache.rocketmq.client.producer.DefaultMQProducer;

class OrderProducer {
    void send(String orderId, byte[] body) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("shop");
        producer.start();
        producer.send(new Message("orders", body), new SelectMessageQueueByHash(), orderId);
    }
}
