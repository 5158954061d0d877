package lockstep;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The master that a run uses, and its slaves. */
final class Replicas {
    /**
     * A slave connects to its master within 5 s. After 10 s it replaces its topics with the master's,
     * which can delete one that is being created.
     */
    private static final long CONNECT_MS = 12_000;

    private final Map<String, Broker> brokers = new LinkedHashMap<>();
    private final List<Relay> links = new ArrayList<>();
    private final boolean shared;
    private long readyAt;

    Replicas(Cluster cluster, Plan plan) throws Exception {
        shared = !plan.needsOwnBroker();
        if (shared) {
            brokers.put(Network.BROKER, cluster.sharedBroker());
            return;
        }
        Map<String, String> settings = plan.all("broker-setting").collect(Collectors.toMap(
            step -> step.text("name"), step -> step.text("value"), (a, b) -> b, LinkedHashMap::new));
        plan.all("delay-levels").forEach(step -> settings.put("messageDelayLevel", step.text("table")));
        // A master that takes its slaves' offsets also asks for their timer checkpoints.
        settings.put("timerWheelEnable",
            String.valueOf(settings.containsKey("totalReplicas") && settings.containsKey("enableSlaveActingMaster")));
        Broker master = cluster.startBroker(null, settings, restarts(plan, Network.BROKER));
        brokers.put(Network.BROKER, master);
        for (Step slave : plan.all("slave").toList()) {
            Map<String, String> own = new LinkedHashMap<>(settings);
            own.put("brokerRole", "SLAVE");
            own.put("brokerId", String.valueOf(brokers.size()));
            if (slave.millis("lag") > 0) {
                own.put("haMasterAddress", "127.0.0.1:" + delay(master, slave).address().getPort());
            }
            brokers.put(slave.text("broker"), cluster.startBroker(master, own, restarts(plan, slave.text("broker"))));
            readyAt = System.currentTimeMillis() + CONNECT_MS + slave.millis("lag");
        }
    }

    /** Returns the name of the broker that a step concerns. */
    static String name(Step step) {
        return step.has("broker") ? step.text("broker") : Network.BROKER;
    }

    private static boolean restarts(Plan plan, String broker) {
        return plan.all("start-broker").anyMatch(step -> name(step).equals(broker));
    }

    /** Starts a relay that delays the data from the master's replication port. */
    private Relay delay(Broker master, Step slave) throws IOException {
        Network network = new Network();
        network.apply(new Step(0, "latency", Map.of("from", Network.BROKER, "ms", slave.text("lag"))));
        Relay relay = new Relay(network, slave.text("broker"), Network.BROKER, master.port() + 1, Relay.Protocol.REPLICATION);
        links.add(relay);
        return relay;
    }

    /** Waits until topics and groups can be created on the slaves, if the release allows that. */
    void awaitConfigurable() {
        if (Release.SLAVE_ACCEPTS_CHANGES) {
            Tasks.sleep(Math.max(0, readyAt - System.currentTimeMillis()));
        }
    }

    /** Otherwise waits until the slaves have copied them, which they do every 10 s. */
    void awaitConfigured() {
        if (!Release.SLAVE_ACCEPTS_CHANGES && brokers.size() > 1) {
            Tasks.sleep(CONNECT_MS);
        }
    }

    Broker master() {
        return brokers.get(Network.BROKER);
    }

    Broker of(Step step) {
        return brokers.get(name(step));
    }

    /** Returns the brokers on which topics and groups are created. */
    Collection<Broker> configurable() {
        return Release.SLAVE_ACCEPTS_CHANGES ? brokers.values() : List.of(master());
    }

    Map<String, Broker> byName() {
        return brokers;
    }

    void close() throws IOException {
        if (!shared) {
            brokers.values().forEach(Broker::kill);
        }
        for (Relay link : links) {
            link.close();
        }
    }
}
