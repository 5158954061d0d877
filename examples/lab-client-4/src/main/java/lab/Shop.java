package lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.client.producer.selector.SelectMessageQueueByHash;
import org.apache.rocketmq.common.message.Message;

/** The producer. It sends all messages of an order to the same queue. */
final class Shop {
  private final DefaultMQProducer producer;

  Shop(String nameServer) throws MQClientException {
    producer = new DefaultMQProducer("lockstep-shop");
    producer.setNamesrvAddr(nameServer);
    producer.start();

    // Connects now, so that the first send is on time.
    try {
      producer.fetchPublishMessageQueues("lockstep-orders");
    } catch (MQClientException e) {
      producer.shutdown();
      throw e;
    }
  }

  void send(String orderId, String text) throws Exception {
    var msg = new Message("lockstep-orders", text.getBytes(UTF_8));
    producer.send(msg, new SelectMessageQueueByHash(), orderId);
  }

  void stop() {
    producer.shutdown();
  }
}
