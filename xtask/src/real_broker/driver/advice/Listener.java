package lockstep;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeConcurrentlyStatus;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyContext;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerConcurrently;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;

/** A fixture's consumer, which records the offsets that it processes and can be blocked by failing messages. */
final class Listener {
    private final Fixture fixture;
    private final Map<MessageQueue, SortedSet<Long>> processed = new HashMap<>();
    private final Map<MessageQueue, Long> failing = new HashMap<>();
    private boolean hasCleared;
    private DefaultMQPushConsumer consumer;

    Listener(Fixture fixture) {
        this.fixture = fixture;
    }

    void start() throws MQClientException {
        create().registerMessageListener((MessageListenerOrderly) this::consume);
        consumer.start();
    }

    /** Starts a consumer that moves every message to the dead-letter queue. */
    void startRejecting() throws MQClientException {
        create().registerMessageListener((MessageListenerConcurrently) (messages, context) -> {
            context.setDelayLevelWhenNextConsume(-1);
            return ConsumeConcurrentlyStatus.RECONSUME_LATER;
        });
        consumer.start();
    }

    void stop() {
        if (consumer != null) {
            consumer.shutdown();
        }
    }

    String clientId() {
        return consumer.buildMQClientId();
    }

    /** Makes a message fail until {@link #unblock}, or until its queue moves after {@link #clear}. */
    synchronized void block(MessageQueue queue, long offset) {
        failing.put(queue, offset);
    }

    synchronized void unblock() {
        failing.clear();
    }

    /** Forgets what has been processed so far. */
    synchronized void clear() {
        processed.clear();
        hasCleared = true;
    }

    synchronized SortedSet<Long> processed(MessageQueue queue) {
        return new TreeSet<>(processed.getOrDefault(queue, new TreeSet<>()));
    }

    private DefaultMQPushConsumer create() throws MQClientException {
        consumer = new DefaultMQPushConsumer(fixture.group);
        // A restarted consumer keeps its client ID, so it does not wait for its own locks to expire.
        consumer.setInstanceName(fixture.group);
        consumer.setNamesrvAddr(Servers.ALL_NAME_SERVERS);
        consumer.setConsumeThreadMin(2);
        consumer.subscribe(fixture.topic, "*");
        return consumer;
    }

    private synchronized ConsumeOrderlyStatus consume(List<MessageExt> messages, ConsumeOrderlyContext context) {
        MessageQueue queue = context.getMessageQueue();
        long offset = messages.get(0).getQueueOffset();
        if (failing.getOrDefault(queue, -1L) == offset) {
            return ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
        }
        if (hasCleared) {
            failing.remove(queue);
        }
        processed.computeIfAbsent(queue, key -> new TreeSet<>()).add(offset);
        return ConsumeOrderlyStatus.SUCCESS;
    }
}
