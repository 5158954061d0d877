package lockstep;

import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.common.protocol.heartbeat.MessageModel;
import org.apache.rocketmq.common.subscription.SubscriptionGroupConfig;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** The calls that are specific to RocketMQ 4.x. */
final class Release {
    /** Whether topics and groups can be created on a slave. */
    static final boolean SLAVE_ACCEPTS_CHANGES = false;
    static final boolean HAS_PROXY = false;
    static final MessageModel BROADCASTING = MessageModel.BROADCASTING;

    private Release() {}

    /** Does nothing, because 4.x topics have no type. */
    static void setType(TopicConfig config, String type) {}

    static void updateGroup(DefaultMQAdminExt tool, String broker, String name, Step settings) throws Exception {
        SubscriptionGroupConfig config = new SubscriptionGroupConfig();
        config.setGroupName(name);
        if (settings.has("retry-max-times") && settings.number("retry-max-times") >= 0) {
            config.setRetryMaxTimes(settings.number("retry-max-times"));
        }
        tool.createAndUpdateSubscriptionGroupConfig(broker, config);
    }

    static void resetQueue(DefaultMQAdminExt tool, String broker, String group, MessageQueue queue, long offset)
        throws Exception {
        tool.updateConsumeOffset(broker, group, queue, offset);
    }

    static void start(DefaultMQProducer producer) throws MQClientException {
        producer.start();
    }

    static Producer grpcProducer(Run run, Step declaration) {
        throw new UnsupportedOperationException("RocketMQ 4.x has no gRPC protocol");
    }

    static Consumer grpcConsumer(Run run, Step start) {
        throw new UnsupportedOperationException("RocketMQ 4.x has no gRPC protocol");
    }
}
