package lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.producer.Producer;

/** The producer. All messages of an order have the same message group. */
final class Shop {
  private final ClientServiceProvider provider = ClientServiceProvider.loadService();
  private final Producer producer;

  Shop(String proxy) throws ClientException {
    var config = ClientConfiguration.newBuilder().setEndpoints(proxy).enableSsl(false).build();
    producer = provider.newProducerBuilder()
        .setClientConfiguration(config)
        .setTopics("lockstep-orders")
        .build();
  }

  void send(String orderId, String text) throws ClientException {
    var msg = provider.newMessageBuilder()
        .setTopic("lockstep-orders")
        .setMessageGroup(orderId)
        .setBody(text.getBytes(UTF_8))
        .build();
    producer.send(msg);
  }

  void stop() throws IOException {
    producer.close();
  }
}
