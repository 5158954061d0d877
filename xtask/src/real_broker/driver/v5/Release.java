package lockstep;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.apache.rocketmq.remoting.protocol.subscription.CustomizedRetryPolicy;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** The calls that are specific to RocketMQ 5.x. */
final class Release {
    /** Whether topics and groups can be created on a slave. */
    static final boolean SLAVE_ACCEPTS_CHANGES = true;
    static final boolean HAS_PROXY = true;
    static final MessageModel BROADCASTING = MessageModel.BROADCASTING;

    private Release() {}

    static void setType(TopicConfig config, String type) {
        config.setAttributes(new HashMap<>(Map.of("+message.type", type)));
    }

    static void updateGroup(DefaultMQAdminExt tool, String broker, String name, Step settings) throws Exception {
        SubscriptionGroupConfig config = new SubscriptionGroupConfig();
        config.setGroupName(name);
        config.setConsumeMessageOrderly(settings.flag("fifo"));
        if (settings.has("retry-max-times") && settings.number("retry-max-times") >= 0) {
            config.setRetryMaxTimes(settings.number("retry-max-times"));
        }
        if (settings.has("retry-waits")) {
            CustomizedRetryPolicy policy = new CustomizedRetryPolicy();
            policy.setNext(Stream.of(settings.text("retry-waits").split(" ")).mapToLong(Long::parseLong).toArray());
            config.getGroupRetryPolicy().setCustomizedRetryPolicy(policy);
        }
        tool.createAndUpdateSubscriptionGroupConfig(broker, config);
    }

    static void resetQueue(DefaultMQAdminExt tool, String broker, String group, MessageQueue queue, long offset)
        throws Exception {
        tool.resetOffsetByQueueId(broker, group, queue.getTopic(), queue.getQueueId(), offset);
    }

    static void start(DefaultMQProducer producer) throws MQClientException {
        // Automatic batching is off, but its two threads wake up every half of this delay.
        producer.batchMaxDelayMs(2_000);
        producer.start();
    }

    static Producer grpcProducer(Run run, Step declaration) {
        return new GrpcProducer(run, declaration);
    }

    static Consumer grpcConsumer(Run run, Step start) {
        return start.text("kind").equals("push") ? new GrpcPushConsumer(run, start) : new GrpcSimpleConsumer(run, start);
    }
}
