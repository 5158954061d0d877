package lockstep;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.constant.PermName;
import org.apache.rocketmq.common.message.MessageQueue;

/** Promises about the queues of a topic. Queue counts are per broker. */
final class Topics {
    private static final int MESSAGES = 3;

    private Topics() {}

    static void creates(Fixture fixture, Script script, int queues, String type) throws Exception {
        if (type.equals("MIXED")) {
            Fixture.mqadmin("updateBrokerConfig -c " + Servers.CLUSTER + " -k enableMixedMessageType -v true");
        }
        fixture.run(script.pasted());
        fixture.requireTopic(queues, queues, type);
    }

    /** Pasting the script while there is a backlog must neither hide queues nor add any. */
    static void resizes(Fixture fixture, Script script, int before, int after) throws Exception {
        fixture.createTopic(before);
        fixture.createGroup("");
        fixture.send(MESSAGES);
        fixture.queues().forEach(queue -> fixture.listener.block(queue, 1));
        fixture.listener.start();
        Resets.awaitOffsets(fixture, queue -> 1);
        String output = fixture.run(script.pasted());
        fixture.requireTopic(before, Math.min(before, after), "FIFO");
        int backlog = (MESSAGES - 1) * fixture.queues().size();
        Job.require(output.contains("Diff Total: " + backlog + "\n"), "the output lacks the backlog: %s", output);

        fixture.listener.unblock();
        Resets.awaitOffsets(fixture, queue -> MESSAGES);
        List<List<String>> progress = script.pasted().stream().filter(words -> words.contains("consumerProgress")).toList();
        Job.require(fixture.run(progress).contains("Diff Total: 0\n"), "the output shows a backlog after it was drained");
        fixture.run(script.deferred());
        fixture.requireTopic(after, after, "FIFO");
        Fixture.await("a running producer did not get the new queues",
            () -> sendTo(fixture, fixture.producer(), 0) == after * Servers.BROKERS.size());
    }

    /**
     * Producers of either name server can use every queue, and keep the list when a broker stops
     * accepting writes. Runs alone, because it changes the settings of the name servers.
     */
    static synchronized void pins(Fixture fixture, Script script, int queues, String settings) throws Exception {
        fixture.createTopic(queues);
        fixture.admin.updateNameServerConfig(Settings.properties("orderMessageEnable=false\n" + settings), Servers.NAME_SERVERS);
        fixture.run(script.pasted());
        for (String nameServer : Servers.NAME_SERVERS) {
            DefaultMQProducer producer = fixture.producer(nameServer);
            List<MessageQueue> route = producer.fetchPublishMessageQueues(fixture.topic);
            Job.require(route.equals(fixture.queues()), "producers see other queues than the topic has: %s", route);
            for (int index = 0; index < route.size(); index++) {
                sendTo(fixture, producer, index);
            }
        }
        String readOnly = "updateTopic -b %s -t %s -r %d -w %3$d -p " + PermName.PERM_READ;
        for (String nameServer : Servers.NAME_SERVERS) {
            List<String> route = List.of("topicRoute", "-n", nameServer, "-t", fixture.topic);
            Fixture.await("broker-b is still writable", () -> {
                // Repeated, because on a busy machine the update does not always reach the name server.
                Fixture.mqadmin(readOnly.formatted(Servers.BROKERS.get("broker-b"), fixture.topic, queues));
                return Mqadmin.run(route).contains("\"perm\":" + PermName.PERM_READ);
            });
            Job.require(fixture.producer(nameServer).fetchPublishMessageQueues(fixture.topic).equals(fixture.queues()),
                "the queue list of a name server is not pinned");
        }
    }

    /** Sends to one of the queues that the producer offers to a selector, and returns their number. */
    private static int sendTo(Fixture fixture, DefaultMQProducer producer, int index) throws Exception {
        AtomicInteger offered = new AtomicInteger();
        producer.send(fixture.message(), (queues, message, key) -> {
            offered.set(queues.size());
            return queues.get(index);
        }, null);
        return offered.get();
    }
}
