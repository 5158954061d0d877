package lockstep;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageQueue;

/** Promises about the offset at which a consumer group resumes. */
final class Resets {
    /** Each queue has six messages. The script's date lies between the second and the third. */
    private static final int MESSAGES = 6;
    private static final int BEFORE_DATE = 2;
    /** The first message of the backlog, which fails. */
    private static final int BLOCKED_AT = 4;
    /** Up to 5.1.0, a search by time finds the closest message, which may be the one before that time. */
    private static final boolean FINDS_CLOSEST = Fixture.VERSION.matches("V4_.*|V5_0_.*|V5_1_0");

    enum Kind {
        /** Every queue resumes at the script's date. */
        REPLAYS,
        /** Every queue resumes after its backlog. */
        SKIPS_BACKLOG,
        /** The same, through a search for the current time. */
        SKIPS_TO_NOW,
        /** Queue 0 of broker-a, blocked at offset 1, resumes at offset 2. No other queue moves. */
        SKIPS_ONE_MESSAGE;

        static Kind named(String name) {
            return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
        }

        boolean searchesByTime() {
            return this == REPLAYS || this == SKIPS_TO_NOW;
        }

        long blockedAt(MessageQueue queue) {
            return this == SKIPS_ONE_MESSAGE && isFirst(queue) ? 1 : BLOCKED_AT;
        }

        long resumesAt(MessageQueue queue) {
            return switch (this) {
                case REPLAYS -> BEFORE_DATE;
                case SKIPS_BACKLOG, SKIPS_TO_NOW -> MESSAGES;
                case SKIPS_ONE_MESSAGE -> isFirst(queue) ? 2 : BLOCKED_AT;
            };
        }

        private static boolean isFirst(MessageQueue queue) {
            return queue.getBrokerName().equals("broker-a") && queue.getQueueId() == 0;
        }
    }

    private Resets() {}

    /** Checks the script with a stopped and with a running consumer, and reports the failures of both. */
    static void check(Fixture stopped, Fixture running, Script script, Kind kind) throws Exception {
        List<String> failures = new ArrayList<>();
        for (Fixture fixture : List.of(stopped, running)) {
            try {
                checkOne(fixture, script, kind, fixture == running);
            } catch (AssertionError error) {
                failures.add((fixture == running ? "while running, " : "while stopped, ") + error.getMessage());
            }
        }
        Job.require(failures.isEmpty(), "%s", String.join("; ", failures));
    }

    /** Runs the script on a group with a backlog, and checks which messages its consumer processes next. */
    private static void checkOne(Fixture fixture, Script script, Kind kind, boolean running) throws Exception {
        fixture.createTopic(2);
        fixture.createGroup("");
        fixture.send(BEFORE_DATE);
        fixture.markTime();
        fixture.send(MESSAGES - BEFORE_DATE);
        Listener listener = fixture.listener;
        fixture.queues().forEach(queue -> listener.block(queue, kind.blockedAt(queue)));
        listener.start();
        awaitOffsets(fixture, kind::blockedAt);
        if (!running) {
            listener.stop();
            listener.unblock();
            Fixture.await("the consumer is still connected", () -> !isConnected(fixture));
        }
        listener.clear();
        fixture.run(script.pasted());
        if (!running) {
            listener.start();
        }
        List<MessageQueue> moved = fixture.queues().stream()
            .filter(queue -> kind.resumesAt(queue) != kind.blockedAt(queue)).toList();
        fixture.send(1);
        Fixture.await("the reset had no effect",
            () -> moved.stream().noneMatch(queue -> listener.processed(queue).isEmpty()));
        listener.unblock();
        for (MessageQueue queue : fixture.queues()) {
            long from = kind.resumesAt(queue);
            requireProcessed(fixture, queue, kind.searchesByTime() && FINDS_CLOSEST ? from - 1 : from, from, MESSAGES);
        }
    }

    /** Waits for offset {@code last}. Offsets from {@code from} must be processed, and none before {@code earliest}. */
    static void requireProcessed(Fixture fixture, MessageQueue queue, long earliest, long from, long last) {
        Fixture.await("a new message was not processed", () -> fixture.listener.processed(queue).contains(last));
        SortedSet<Long> processed = fixture.listener.processed(queue);
        Job.require(processed.first() >= earliest, "the consumer resumed too early, at offset %d instead of %d",
            processed.first(), from);
        List<Long> skipped = LongStream.rangeClosed(from, last).boxed().filter(offset -> !processed.contains(offset)).toList();
        Job.require(skipped.isEmpty(), "the consumer skipped offsets %s", skipped);
    }

    /** Waits until the brokers have these committed offsets. */
    static void awaitOffsets(Fixture fixture, ToLongFunction<MessageQueue> expected) {
        Fixture.await("the consumer did not commit its offsets", () -> {
            Map<MessageQueue, Long> offsets = fixture.offsets();
            return fixture.queues().stream().allMatch(queue -> offsets.getOrDefault(queue, -1L) == expected.applyAsLong(queue));
        });
    }

    private static boolean isConnected(Fixture fixture) throws Exception {
        try {
            return !fixture.admin.examineConsumerConnectionInfo(fixture.group).getConnectionSet().isEmpty();
        } catch (MQBrokerException error) {
            // The broker answers with an error if the group is offline.
            return false;
        }
    }
}
