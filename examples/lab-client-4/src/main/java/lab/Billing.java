package lab;

import static java.lang.System.Logger.Level.ERROR;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.*;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageExt;

/** The consumer. The type of its listener decides whether it keeps the order. */
final class Billing {
  private static final System.Logger LOG = System.getLogger(Billing.class.getName());
  private static final long SHUTDOWN_WAIT_MILLIS = 10_000;

  final DefaultMQPushConsumer consumer;

  Billing(String nameServer) throws MQClientException {
    MessageListenerConcurrently listener = (msgs, context) -> {
      try {
        for (MessageExt msg : msgs) {
          process(msg);
        }
        return ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
      } catch (Exception e) {
        LOG.log(ERROR, "Failed to process " + msgs.get(0).getMsgId(), e);
        return ConsumeConcurrentlyStatus.RECONSUME_LATER;
      }
    };

    consumer = new DefaultMQPushConsumer("lockstep-billing");
    consumer.setNamesrvAddr(nameServer);
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    // By default, shutdown() does not wait for running listener calls.
    consumer.setAwaitTerminationMillisWhenShutdown(SHUTDOWN_WAIT_MILLIS);
    consumer.subscribe("lockstep-orders", "*");
    consumer.registerMessageListener(listener);
    consumer.start();
  }

  private void process(MessageExt msg) throws InterruptedException {
    Lesson.process(new String(msg.getBody(), UTF_8));
  }

  void stop() {
    consumer.shutdown();
  }
}
