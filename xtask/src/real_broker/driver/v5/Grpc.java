package lockstep;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.common.consumer.ReceiptHandle;

/** Connections, messages and error codes of the gRPC clients. */
final class Grpc {
    static final ClientServiceProvider PROVIDER = ClientServiceProvider.loadService();
    private static final Pattern RESPONSE_CODE = Pattern.compile("response-code=(\\d+)");

    private Grpc() {}

    static ClientConfiguration configuration(int port) {
        return ClientConfiguration.newBuilder().setEndpoints("127.0.0.1:" + port).enableSsl(false).build();
    }

    /** Returns the configuration of a consumer, and gives it a relay if it needs one. */
    static ClientConfiguration connect(Consumer consumer) throws IOException {
        if (!consumer.run.plan().needsRelay(consumer.name)) {
            return configuration(Cluster.GRPC_PORT);
        }
        Relay relay = consumer.run.relay(consumer.name, Network.BROKER, Cluster.GRPC_PORT, Relay.Protocol.GRPC);
        consumer.relays.add(relay);
        return configuration(relay.address().getPort());
    }

    static Map<String, FilterExpression> subscriptions(Consumer consumer) {
        Map<String, FilterExpression> filters = new HashMap<>();
        consumer.run.application().subscriptions(consumer.name, consumer.group)
            .forEach((topic, tags) -> filters.put(consumer.run.unique(topic), new FilterExpression(tags)));
        return filters;
    }

    /** Only the receipt handle shows which queue a message came from. */
    static Delivery delivery(Run run, MessageView message) {
        ReceiptHandle handle = ReceiptHandle.decode(((MessageViewImpl) message).getReceiptHandle());
        return new Delivery(Producer.label(message.getBody()),
            message.getKeys().stream().findFirst().orElse(null),
            handle.isRetryTopic() ? null : run.plain(message.getTopic()),
            handle.getQueueId(), handle.getOffset(), message.getDeliveryAttempt());
    }

    /** Returns the response code of a failure, or a word for a failure without a response. */
    static String code(Throwable failure) {
        for (Throwable error = failure; error != null; error = error.getCause()) {
            Matcher code = RESPONSE_CODE.matcher(String.valueOf(error.getMessage()));
            if (code.find()) {
                return code.group(1);
            } else if (error instanceof IllegalArgumentException) {
                return "rejected by the client";
            } else if (String.valueOf(error.getMessage()).startsWith("DEADLINE_EXCEEDED")) {
                return "timeout";
            }
        }
        return (failure.getCause() == null ? failure : failure.getCause()).getClass().getSimpleName();
    }
}
