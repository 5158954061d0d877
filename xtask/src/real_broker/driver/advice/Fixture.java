package lockstep;

import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.MQVersion;
import org.apache.rocketmq.common.TopicConfig;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** The topic, consumer group and clients of one run of a script. Its names have a suffix of their own. */
final class Fixture implements AutoCloseable {
    static final String VERSION = MQVersion.getVersionDesc(MQVersion.CURRENT_VERSION);
    /** 4.x topics have no message type. */
    static final boolean HAS_TOPIC_TYPES = !VERSION.startsWith("V4");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'#'HH:mm:ss:SSS");
    private static final long TIMEOUT_MS = 150_000;
    private static final long POLL_INTERVAL_MS = 1_000;
    private static final AtomicInteger RUNS = new AtomicInteger();

    final DefaultMQAdminExt admin;
    final String topic;
    final String group;
    final Listener listener = new Listener(this);
    private final String suffix = "-run" + RUNS.incrementAndGet();
    private final List<DefaultMQProducer> producers = new ArrayList<>();
    private List<MessageQueue> queues = List.of();
    private String markedTime;

    Fixture(Servers servers, String topic, String group) {
        admin = servers.admin();
        this.topic = topic + suffix;
        this.group = group + suffix;
    }

    /** Runs commands of a script on this fixture's topic and group, and returns their output. */
    String run(List<List<String>> commands) throws ReflectiveOperationException {
        StringBuilder output = new StringBuilder();
        for (List<String> command : commands) {
            List<String> words = new ArrayList<>(command);
            for (int index = 1; index < words.size(); index++) {
                String option = words.get(index - 1);
                if (option.equals("-t") || option.equals("-g")) {
                    words.set(index, words.get(index) + suffix);
                } else if (option.equals("-s") && markedTime != null && words.get(index).contains("#")) {
                    // The example's date must be valid, although the marked time replaces it.
                    TIME.parse(words.get(index));
                    words.set(index, markedTime);
                }
            }
            output.append(Mqadmin.run(words));
        }
        return output.toString();
    }

    /** Makes the current time the one that a script's date stands for. */
    void markTime() {
        Tasks.sleep(POLL_INTERVAL_MS);
        markedTime = TIME.format(LocalDateTime.now());
        Tasks.sleep(POLL_INTERVAL_MS);
    }

    /** Creates a FIFO topic with this many queues on each broker. */
    void createTopic(int count) throws Exception {
        String type = HAS_TOPIC_TYPES ? " -a +message.type=FIFO" : "";
        mqadmin("updateTopic -c %s -t %s -r %d -w %d%s".formatted(Servers.CLUSTER, topic, count, count, type));
        for (String nameServer : Servers.NAME_SERVERS) {
            DefaultMQProducer producer = producer(nameServer);
            await("the topic is not on every broker",
                () -> producer.fetchPublishMessageQueues(topic).size() == count * Servers.BROKERS.size());
        }
        queues = producers.get(0).fetchPublishMessageQueues(topic);
    }

    void createGroup(String options) throws ReflectiveOperationException {
        mqadmin("updateSubGroup -c %s -g %s %s".formatted(Servers.CLUSTER, group, options));
    }

    /** Runs a command that prepares the fixture. */
    static void mqadmin(String line) throws ReflectiveOperationException {
        Mqadmin.run(List.of((line + " -n " + Servers.ALL_NAME_SERVERS).split(" +")));
    }

    /** Returns the queues that the topic was created with. */
    List<MessageQueue> queues() {
        return queues;
    }

    /** Returns the producer that has been running since the topic was created. */
    DefaultMQProducer producer() {
        return producers.get(0);
    }

    /** Starts another producer. */
    DefaultMQProducer producer(String nameServer) throws Exception {
        producers.add(Servers.producer("producer" + producers.size() + suffix, nameServer));
        return producers.get(producers.size() - 1);
    }

    Message message() {
        return new Message(topic, "body".getBytes(StandardCharsets.UTF_8));
    }

    /** Appends messages to every queue, and waits until they can be consumed. */
    void send(int count) throws Exception {
        for (MessageQueue queue : queues) {
            long last = 0;
            for (int sent = 0; sent < count; sent++) {
                last = producer().send(message(), queue).getQueueOffset();
            }
            long end = last + 1;
            await("the messages were not dispatched", () -> admin.maxOffset(queue) == end);
        }
    }

    /** Returns the group's committed offset in each queue of the topic. */
    Map<MessageQueue, Long> offsets() throws Exception {
        return admin.examineConsumeStats(group, topic).getOffsetTable().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().getConsumerOffset()));
    }

    /** Fails unless every broker has these queue counts and, from 5.0.0, this message type. */
    void requireTopic(int read, int write, String type) throws Exception {
        for (String broker : Servers.BROKERS.values()) {
            TopicConfig config = admin.getAllTopicConfig(broker, Servers.REQUEST_TIMEOUT_MS).getTopicConfigTable().get(topic);
            Job.require(config != null, "a broker does not have the topic");
            Job.require(config.getReadQueueNums() == read && config.getWriteQueueNums() == write,
                "the topic has %d read and %d write queues instead of %d and %d",
                config.getReadQueueNums(), config.getWriteQueueNums(), read, write);
            String attributes = Settings.field(config, "attributes");
            Job.require(!HAS_TOPIC_TYPES || attributes.contains("message.type=" + type),
                "the topic is not of type %s: %s", type, attributes);
        }
    }

    /** Polls until the condition holds. An exception counts as "not yet", and a failed requirement ends the wait. */
    static void await(String failure, Callable<Boolean> condition) {
        long end = System.currentTimeMillis() + TIMEOUT_MS;
        String cause = "";
        while (System.currentTimeMillis() < end) {
            try {
                if (condition.call()) {
                    return;
                }
                cause = "";
            } catch (Exception error) {
                cause = ": " + error;
            }
            Tasks.sleep(POLL_INTERVAL_MS);
        }
        throw new AssertionError(failure + cause);
    }

    @Override
    public void close() {
        listener.stop();
        producers.forEach(DefaultMQProducer::shutdown);
    }
}
