package lockstep;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

/** A gRPC {@code SimpleConsumer}, driven by steps or by receive loops. */
final class GrpcSimpleConsumer extends Consumer {
    /** How long a step waits for a receive that is about to return its message. */
    private static final long RECEIVE_GRACE_MS = 500;
    private static final long ERROR_PAUSE_MS = 1_000;

    /** Received and unacknowledged messages by label, in the order of receipt. */
    private final Map<String, MessageView> held = Collections.synchronizedMap(new LinkedHashMap<>());
    private CompletableFuture<?> receiving = CompletableFuture.completedFuture(null);
    private volatile SimpleConsumer client;
    private volatile boolean stopped;

    GrpcSimpleConsumer(Run run, Step start) {
        super(run, start);
    }

    @Override
    void start() throws Exception {
        client = Grpc.PROVIDER.newSimpleConsumerBuilder()
            .setClientConfiguration(Grpc.connect(this))
            .setConsumerGroup(run.unique(group))
            .setSubscriptionExpressions(Grpc.subscriptions(this))
            .setAwaitDuration(Duration.ofMillis(start.has("await") ? start.millis("await") : 30_000))
            .build();
        if (start.text("kind").equals("loop")) {
            for (int loop = 0; loop < threads(); loop++) {
                run.background(this::loop);
            }
        }
    }

    @Override
    void stop() throws IOException {
        stopped = true;
        client.close();
    }

    @Override
    void perform(Step step) throws Exception {
        if (step.is("receive")) {
            receive(step);
            return;
        }
        if (!step.has("label") || !held.containsKey(step.text("label"))) {
            receiving.copy().completeOnTimeout(null, RECEIVE_GRACE_MS, TimeUnit.MILLISECONDS).join();
        }
        for (String label : step.has("label") ? List.of(step.text("label")) : new ArrayList<>(held.keySet())) {
            MessageView message = held.get(label);
            try {
                if (message == null) {
                    failed(step.verb() + " " + label, "not received");
                } else if (step.is("ack")) {
                    client.ack(message);
                    held.remove(label);
                } else {
                    client.changeInvisibleDuration(message, Duration.ofMillis(step.millis("invisible")));
                }
            } catch (ClientException error) {
                failed(step.verb() + " " + label, Grpc.code(error));
            }
        }
    }

    private void receive(Step step) throws ReflectiveOperationException {
        // The client takes the await duration only when it is built; a scenario sets it per receive.
        Fields.set(client, "awaitDuration", Duration.ofMillis(step.millis("await")));
        receiving = client.receiveAsync(step.number("max"), Duration.ofMillis(step.millis("invisible")))
            .handle((messages, error) -> {
                if (error != null || messages.isEmpty()) {
                    failed("receive", error == null ? "no message" : Grpc.code(error));
                    return null;
                }
                for (MessageView message : messages) {
                    Delivery delivery = Grpc.delivery(run, message);
                    observe(delivery);
                    held.remove(delivery.label());
                    held.put(delivery.label(), message);
                }
                return null;
            });
    }

    private void loop() {
        while (isAlive() && !stopped) {
            try {
                consume(client.receive(start.number("max"), Duration.ofMillis(start.millis("invisible"))));
            } catch (ClientException error) {
                failed("receive", Grpc.code(error));
                Tasks.sleep(ERROR_PAUSE_MS);
            }
        }
    }

    /** A failed message stays unacknowledged, and so does the rest of its queue in a FIFO group. */
    private void consume(List<MessageView> messages) {
        Set<Integer> blocked = new HashSet<>();
        for (MessageView message : messages) {
            Delivery delivery = Grpc.delivery(run, message);
            if (blocked.contains(delivery.queue())) {
                continue;
            }
            boolean succeeded = succeeds(delivery);
            if (!isAlive() || stopped) {
                return;
            }
            if (succeeded) {
                client.ackAsync(message).exceptionally(error -> {
                    failed("ack " + delivery.label(), Grpc.code(error));
                    return null;
                }).join();
            } else if (settings().flag("fifo")) {
                blocked.add(delivery.queue());
            }
        }
    }

    private boolean succeeds(Delivery delivery) {
        try {
            return List.of("success", "commit").contains(listen(List.of(delivery)));
        } catch (IllegalStateException thrownByListener) {
            return false;
        }
    }

    private void failed(String operation, String code) {
        if (isAlive() && !stopped) {
            run.failed(name, operation, code);
        }
    }
}
