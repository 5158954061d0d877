package lockstep;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** A cluster of two name servers and two brokers. None uses the port that a block names. */
final class Servers {
    static final String CLUSTER = "DefaultCluster";
    static final List<String> NAME_SERVERS = List.of("127.0.0.1:19876", "127.0.0.1:19877");
    static final String ALL_NAME_SERVERS = String.join(";", NAME_SERVERS);
    static final Map<String, String> BROKERS = Map.of("broker-a", "127.0.0.1:20911", "broker-b", "127.0.0.1:20921");
    /** The addresses that a block may use, and the servers that stand in for them. */
    static final Map<String, String> ADDRESSES = Map.of(
        "localhost:9876", NAME_SERVERS.get(0),
        "ns1:9876", NAME_SERVERS.get(0),
        "ns2:9876", NAME_SERVERS.get(1),
        "localhost:10911", BROKERS.get("broker-a"));
    static final int REQUEST_TIMEOUT_MS = 20_000;
    private static final long START_TIMEOUT_MS = 300_000;

    private final DefaultMQAdminExt admin = new DefaultMQAdminExt(REQUEST_TIMEOUT_MS);

    Servers(Jvm jvm) throws Exception {
        for (String address : NAME_SERVERS) {
            String name = "namesrv-" + port(address);
            String config = jvm.write("conf/" + name + ".conf", """
                listenPort=%s
                kvConfigPath=%s
                """.formatted(port(address), jvm.home().resolve(name + ".json")));
            jvm.start(name, "org.apache.rocketmq.namesrv.NamesrvStartup", "-c", config);
        }
        admin.setNamesrvAddr(ALL_NAME_SERVERS);
        admin.setInstanceName("advice");
        admin.start();
        Tasks.retry("the name servers did not start", START_TIMEOUT_MS, () -> admin.getNameServerConfig(NAME_SERVERS));
        for (Map.Entry<String, String> broker : BROKERS.entrySet()) {
            startBroker(jvm, broker.getKey(), broker.getValue());
        }
        for (String nameServer : NAME_SERVERS) {
            DefaultMQProducer probe = producer("probe-" + port(nameServer), nameServer);
            for (String broker : BROKERS.keySet()) {
                Tasks.retry(broker + " did not register", START_TIMEOUT_MS, () -> probe.fetchPublishMessageQueues(broker));
            }
            probe.shutdown();
        }
    }

    DefaultMQAdminExt admin() {
        return admin;
    }

    /** Starts a producer with a route cache of its own. */
    static DefaultMQProducer producer(String name, String nameServers) throws MQClientException {
        DefaultMQProducer producer = new DefaultMQProducer(name);
        producer.setInstanceName(name);
        producer.setNamesrvAddr(nameServers);
        producer.setSendMsgTimeout(REQUEST_TIMEOUT_MS);
        producer.start();
        return producer;
    }

    /**
     * Apart from addresses and file sizes, two settings differ from the defaults: a busy machine does
     * not make the broker reject requests, and there is no timer wheel, which takes much CPU time.
     */
    private static void startBroker(Jvm jvm, String name, String address) throws IOException {
        Path store = jvm.home().resolve(name);
        String config = jvm.write("conf/" + name + ".conf", """
            brokerClusterName=%s
            brokerName=%s
            namesrvAddr=%s
            brokerIP1=127.0.0.1
            brokerIP2=127.0.0.1
            listenPort=%s
            storePathRootDir=%s
            storePathCommitLog=%s
            mappedFileSizeCommitLog=67108864
            mappedFileSizeConsumeQueue=20000
            maxHashSlotNum=10000
            maxIndexNum=200000
            brokerFastFailureEnable=false
            timerWheelEnable=false
            """.formatted(CLUSTER, name, ALL_NAME_SERVERS, port(address), store, store.resolve("commitlog")));
        jvm.start(name, "org.apache.rocketmq.broker.BrokerStartup", "-c", config);
    }

    private static String port(String address) {
        return address.substring(address.indexOf(':') + 1);
    }
}
