package lockstep;

import java.net.InetAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;

/** The name server, the broker and the proxy that all runs share. */
final class Cluster {
    static final int NAME_SERVER_PORT = 9876;
    static final int GRPC_PORT = 8081;
    static final String NAME_SERVER = "127.0.0.1:" + NAME_SERVER_PORT;
    static final String PROXY_REMOTING = "127.0.0.1:8080";
    static final long START_TIMEOUT_MS = 180_000;
    private static final int PROBES = 6;
    private static final long PROBE_INTERVAL_MS = 100;
    private static final long PROMPT_MS = 60;

    private final Jvm jvm;
    private final DefaultMQAdminExt admin;
    private final StoreReader reader;
    private final Broker shared;
    private final AtomicInteger brokers = new AtomicInteger();
    private Process proxyProcess;

    Cluster(Jvm jvm, boolean proxy) throws Exception {
        this.jvm = jvm;
        // The setting only concerns brokers that have enableSlaveActingMaster.
        String config = jvm.write("conf/namesrv.conf", "supportActingMaster=true\n");
        jvm.start("namesrv", "org.apache.rocketmq.namesrv.NamesrvStartup", "-c", config);
        awaitPort(NAME_SERVER_PORT);
        admin = new DefaultMQAdminExt(20_000);
        admin.setNamesrvAddr(NAME_SERVER);
        admin.start();
        reader = new StoreReader();
        shared = startBroker(null, Map.of(), false);
        if (proxy) {
            startProxy();
        }
    }

    DefaultMQAdminExt admin() {
        return admin;
    }

    StoreReader reader() {
        return reader;
    }

    /** Waits until the broker answers promptly, so that new runs do not overload the machine. */
    synchronized void awaitResponsive() throws Exception {
        MessageQueue queue = new MessageQueue(shared.name(), shared.name(), 0);
        for (int prompt = 0; prompt < PROBES; ) {
            long began = System.currentTimeMillis();
            Tasks.sleep(PROBE_INTERVAL_MS);
            admin.maxOffset(queue);
            prompt = System.currentTimeMillis() - began <= PROBE_INTERVAL_MS + PROMPT_MS ? prompt + 1 : 0;
        }
    }

    Broker sharedBroker() {
        return shared;
    }

    /** Starts a slave of {@code master}, or if that is null a master in a cluster of its own. */
    Broker startBroker(Broker master, Map<String, String> settings, boolean restarts) throws Exception {
        Broker broker = new Broker(jvm, brokers.getAndIncrement(), master, settings, restarts);
        Tasks.retry("the broker did not register", START_TIMEOUT_MS, () -> {
            if (!admin.examineTopicRouteInfo(broker.name()).getBrokerDatas().get(0).getBrokerAddrs()
                .containsValue(broker.address())) {
                throw new IllegalStateException(broker.address() + " is not in the route");
            }
        });
        return broker;
    }

    void stopProxy() throws InterruptedException {
        proxyProcess.destroy();
        proxyProcess.waitFor();
    }

    void startProxy() throws Exception {
        // With useEndpointPortFromRequest, a client that connects through a relay keeps using it.
        String config = jvm.write("conf/proxy.json", """
            {
              "rocketMQClusterName": "%s",
              "namesrvAddr": "%s",
              "localServeAddr": "127.0.0.1",
              "remotingAccessAddr": "127.0.0.1",
              "useEndpointPortFromRequest": true,
              "enablePrintJstack": false
            }
            """.formatted(shared.cluster(), NAME_SERVER));
        proxyProcess = jvm.start("proxy", "org.apache.rocketmq.proxy.ProxyStartup", "-pc", config, "-pm", "cluster");
        awaitPort(GRPC_PORT);
        awaitPort(8080);
    }

    static void awaitPort(int port) throws TimeoutException {
        Tasks.retry("no server started on port " + port, START_TIMEOUT_MS,
            () -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    }
}
