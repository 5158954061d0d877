package lockstep;

import java.io.IOException;
import java.util.List;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.PushConsumer;
import org.apache.rocketmq.client.apis.consumer.PushConsumerBuilder;
import org.apache.rocketmq.client.apis.message.MessageView;

/** A gRPC {@code PushConsumer}. */
final class GrpcPushConsumer extends Consumer {
    private volatile PushConsumer client;

    GrpcPushConsumer(Run run, Step start) {
        super(run, start);
    }

    @Override
    void start() throws Exception {
        PushConsumerBuilder builder = Grpc.PROVIDER.newPushConsumerBuilder()
            .setClientConfiguration(Grpc.connect(this))
            .setConsumerGroup(run.unique(group))
            .setSubscriptionExpressions(Grpc.subscriptions(this))
            .setEnableFifoConsumeAccelerator(settings().flag("accelerator"))
            .setMessageListener(this::consume);
        if (threads() > 0) {
            builder.setConsumptionThreadCount(threads());
        }
        client = builder.build();
    }

    @Override
    void stop() throws IOException {
        client.close();
    }

    private ConsumeResult consume(MessageView message) {
        return switch (listen(List.of(Grpc.delivery(run, message)))) {
            case "success", "commit" -> ConsumeResult.SUCCESS;
            case "null" -> null;
            default -> ConsumeResult.FAILURE;
        };
    }
}
