package lockstep;

import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyContext;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyContext;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.consumer.rebalance.AllocateMessageQueueAveragelyByCircle;
import org.apache.rocketmq.client.impl.MQClientManager;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;

/** A {@code DefaultMQPushConsumer}. */
final class ClassicConsumer extends Consumer {
    private final DefaultMQPushConsumer client;

    ClassicConsumer(Run run, Step start) {
        super(run, start);
        client = new DefaultMQPushConsumer(run.unique(group));
    }

    @Override
    void start() throws Exception {
        Plan plan = run.plan();
        boolean broadcasts = "broadcasting".equals(plan.value("message-model", "group", group));
        String id = plan.value("client-id", "consumer", name);
        relays.addAll(Remoting.connect(run, name, id == null && broadcasts ? name : id, client, Cluster.NAME_SERVER));
        if (broadcasts) {
            client.setMessageModel(Release.BROADCASTING);
        }
        if ("circle".equals(plan.value("allocation", "consumer", name))) {
            client.setAllocateMessageQueueStrategy(new AllocateMessageQueueAveragelyByCircle());
        }
        run.constant("pullThresholdForQueue").ifPresent(client::setPullThresholdForQueue);
        Step settings = settings();
        if (threads() > 0) {
            client.setConsumeThreadMin(threads());
            client.setConsumeThreadMax(threads());
        }
        if (settings.has("batch")) {
            client.setConsumeMessageBatchMaxSize(settings.number("batch"));
        }
        if ("first".equals(settings.text("from"))) {
            client.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
        }
        if (settings.has("await-termination")) {
            client.setAwaitTerminationMillisWhenShutdown(Math.max(0, settings.millis("await-termination")));
        }
        reconfigure();
        for (Map.Entry<String, String> read : run.application().subscriptions(name, group).entrySet()) {
            client.subscribe(run.unique(read.getKey()), read.getValue());
        }
        if (settings.flag("orderly")) {
            client.registerMessageListener((MessageListenerOrderly) this::consumeOrderly);
        } else {
            client.registerMessageListener((MessageListenerConcurrently) this::consumeConcurrently);
        }
        client.start();
        // Another consumer with this client ID then gets its own instance, as another process would.
        MQClientManager.getInstance().removeClientFactory(client.buildMQClientId());
    }

    @Override
    void reconfigure() {
        Step settings = settings();
        if (settings.has("max-reconsume-times")) {
            client.setMaxReconsumeTimes(settings.number("max-reconsume-times"));
        }
    }

    @Override
    void stop() {
        client.shutdown();
    }

    // COMMIT and ROLLBACK are deprecated, but scenarios can return them.
    @SuppressWarnings("deprecation")
    private ConsumeOrderlyStatus consumeOrderly(List<MessageExt> batch, ConsumeOrderlyContext context) {
        Step settings = settings();
        context.setAutoCommit(settings.flag("autocommit"));
        if (settings.has("suspend")) {
            context.setSuspendCurrentQueueTimeMillis(settings.millis("suspend"));
        }
        return switch (listen(deliveries(batch, context.getMessageQueue()))) {
            case "success" -> ConsumeOrderlyStatus.SUCCESS;
            case "commit" -> ConsumeOrderlyStatus.COMMIT;
            case "rollback" -> ConsumeOrderlyStatus.ROLLBACK;
            case "null" -> null;
            default -> ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
        };
    }

    private ConsumeConcurrentlyStatus consumeConcurrently(List<MessageExt> batch, ConsumeConcurrentlyContext context) {
        return switch (listen(deliveries(batch, context.getMessageQueue()))) {
            case "success", "commit" -> ConsumeConcurrentlyStatus.CONSUME_SUCCESS;
            case "null" -> null;
            default -> ConsumeConcurrentlyStatus.RECONSUME_LATER;
        };
    }

    private List<Delivery> deliveries(List<MessageExt> batch, MessageQueue queue) {
        String topic = queue.getTopic().startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX) ? null : run.plain(queue.getTopic());
        return batch.stream()
            .map(message -> new Delivery(Producer.label(message.getBody()), message.getKeys(), topic,
                queue.getQueueId(), message.getQueueOffset(), message.getReconsumeTimes() + 1))
            .toList();
    }
}
