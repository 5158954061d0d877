package lab;

import static java.lang.System.Logger.Level.ERROR;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.MessageListener;
import org.apache.rocketmq.client.apis.consumer.PushConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

/** The consumer. Its group's -o option in setup.sh decides whether it keeps the order. */
final class Billing {
  private static final System.Logger LOG = System.getLogger(Billing.class.getName());

  final PushConsumer consumer;

  Billing(String proxy) throws ClientException {
    MessageListener listener = msg -> {
      try {
        process(msg);
        return ConsumeResult.SUCCESS;
      } catch (Exception e) {
        LOG.log(ERROR, "Failed to process " + msg.getMessageId(), e);
        return ConsumeResult.FAILURE;
      }
    };

    var config = ClientConfiguration.newBuilder().setEndpoints(proxy).enableSsl(false).build();
    consumer = ClientServiceProvider.loadService().newPushConsumerBuilder()
        .setClientConfiguration(config)
        .setConsumerGroup("lockstep-billing")
        .setSubscriptionExpressions(Map.of("lockstep-orders", FilterExpression.SUB_ALL))
        .setMessageListener(listener)
        .build();
  }

  private void process(MessageView msg) throws InterruptedException {
    Lesson.process(UTF_8.decode(msg.getBody()).toString());
  }

  /** Waits for the pending receives and the running listener calls. */
  void stop() throws IOException {
    consumer.close();
  }
}
