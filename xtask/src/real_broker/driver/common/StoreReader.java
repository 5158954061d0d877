package lockstep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.rocketmq.client.consumer.DefaultMQPullConsumer;
import org.apache.rocketmq.client.consumer.PullResult;
import org.apache.rocketmq.client.consumer.PullStatus;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.message.MessageQueue;

/** Reads the messages that a broker has stored. */
@SuppressWarnings("deprecation") // No other consumer reads a queue without a consumer offset.
final class StoreReader {
    private final DefaultMQPullConsumer client = new DefaultMQPullConsumer(MixAll.TOOLS_CONSUMER_GROUP);

    StoreReader() throws MQClientException {
        client.setNamesrvAddr(Cluster.NAME_SERVER);
        client.setInstanceName("reader");
        client.start();
    }

    /** Returns the messages of a topic in the order of the commit log. */
    List<MessageExt> read(Broker broker, String topic, int queues) throws Exception {
        List<MessageExt> messages = new ArrayList<>();
        for (int id = 0; id < queues; id++) {
            MessageQueue queue = new MessageQueue(topic, broker.name(), id);
            PullResult result = client.pull(queue, "*", 0, 32);
            while (result.getPullStatus() == PullStatus.FOUND) {
                messages.addAll(result.getMsgFoundList());
                result = client.pull(queue, "*", result.getNextBeginOffset(), 32);
            }
        }
        client.getDefaultMQPullConsumerImpl().unsubscribe(topic);
        messages.sort(Comparator.comparing(MessageExt::getCommitLogOffset));
        return messages;
    }
}
