package lockstep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A broker process and its store. */
final class Broker {
    private final Jvm jvm;
    private final int number;
    /** The number of its master, or its own. */
    private final int masterNumber;
    private final String config;
    private final boolean restarts;
    private volatile Process process;
    /** The process for the next start. It is launched early, because a JVM starts slowly. */
    private volatile Process next;

    /** Starts a slave of {@code master}, or a master if that is null. */
    Broker(Jvm jvm, int number, Broker master, Map<String, String> settings, boolean restarts) throws Exception {
        this.jvm = jvm;
        this.number = number;
        this.restarts = restarts;
        masterNumber = master == null ? number : master.number;
        Path store = store();
        // Apart from addresses and file sizes, three settings differ from the defaults: MIXED topics
        // are allowed, a busy machine does not make the broker reject requests, and the timer wheel
        // is rarely flushed, because that takes much CPU time.
        config = jvm.write("conf/" + instance() + ".conf", """
            brokerClusterName=%s
            brokerName=%s
            namesrvAddr=%s
            brokerIP1=127.0.0.1
            brokerIP2=127.0.0.1
            listenPort=%d
            storePathRootDir=%s
            storePathCommitLog=%s
            mappedFileSizeCommitLog=67108864
            mappedFileSizeConsumeQueue=200000
            maxHashSlotNum=10000
            maxIndexNum=200000
            enableMixedMessageType=true
            brokerFastFailureEnable=false
            timerFlushIntervalMs=3600000
            %s
            """.formatted(cluster(), name(), Cluster.NAME_SERVER, port(), store, store.resolve("commitlog"),
                settings.entrySet().stream().map(Object::toString).collect(Collectors.joining("\n"))));
        process = launch();
        advance(process);
        advance(process);
        Cluster.awaitPort(port());
        if (restarts) {
            Path ready = readyFile();
            Files.deleteIfExists(ready);
            next = launch();
            Tasks.retry("the second process did not start", Cluster.START_TIMEOUT_MS, () -> Files.size(ready));
        }
    }

    String name() {
        return "broker-" + masterNumber;
    }

    /** Returns the name of its files. */
    private String instance() {
        return "broker-" + number;
    }

    private Path store() {
        return jvm.home().resolve(instance());
    }

    String cluster() {
        return masterNumber == 0 ? "DefaultCluster" : "cluster-" + masterNumber;
    }

    int port() {
        return 10911 + 10 * number;
    }

    String address() {
        return "127.0.0.1:" + port();
    }

    /** Sends SIGKILL, or SIGTERM for a graceful stop. */
    void stop(boolean crash) throws IOException, InterruptedException {
        (crash ? process.destroyForcibly() : terminate(process)).waitFor();
    }

    /** Lets the next process load the store, if the broker will start again. */
    void load() throws IOException {
        if (restarts) {
            if (next == null) {
                next = launch();
            }
            advance(next);
        }
    }

    /** Deletes the files of a stopped broker, apart from its topics and consumer groups. */
    void loseDisk() throws IOException {
        try (Stream<Path> files = Files.walk(store())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                boolean kept = file.equals(store()) || file.endsWith("config")
                    || file.endsWith("topics.json") || file.endsWith("subscriptionGroup.json");
                if (!kept) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Returns when the broker accepts connections. */
    void start() throws IOException, TimeoutException {
        process = next;
        next = null;
        advance(process);
        Cluster.awaitPort(port());
    }

    void kill() {
        process.destroyForcibly();
        if (next != null) {
            next.destroyForcibly();
        }
    }

    private static Process terminate(Process process) {
        process.destroy();
        return process;
    }

    private Path readyFile() {
        return jvm.home().resolve(instance() + ".ready");
    }

    private Process launch() throws IOException {
        return jvm.start(instance(), BrokerLauncher.class.getName(), config, readyFile().toString(),
            String.valueOf(process != null));
    }

    /** Lets a {@link BrokerLauncher} take its next step. */
    private static void advance(Process launcher) throws IOException {
        launcher.getOutputStream().write('\n');
        launcher.getOutputStream().flush();
    }
}
