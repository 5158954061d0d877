package lockstep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeoutException;

/** A broker process and its store. */
final class Broker {
    private final Jvm jvm;
    private final int number;
    private final String config;
    private final boolean restarts;
    private volatile Process process;
    /** The process for the next start. It is launched early, because a JVM starts slowly. */
    private volatile Process next;

    Broker(Jvm jvm, int number, String delayLevels, boolean restarts) throws Exception {
        this.jvm = jvm;
        this.number = number;
        this.restarts = restarts;
        Path store = jvm.home().resolve(name());
        // Apart from addresses and file sizes, three settings differ from the defaults: MIXED topics
        // are allowed, a busy machine does not make the broker reject requests, and the timer wheel
        // is rarely flushed, because that takes much CPU time. Only the shared broker has a timer
        // wheel, which is slow to load.
        config = jvm.write("conf/" + name() + ".conf", """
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
            timerWheelEnable=%b
            %s
            """.formatted(cluster(), name(), Cluster.NAME_SERVER, port(), store, store.resolve("commitlog"),
                number == 0, delayLevels == null ? "" : "messageDelayLevel=" + delayLevels));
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
        return "broker-" + number;
    }

    String cluster() {
        return "cluster-" + number;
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
        if (restarts) {
            if (next == null) {
                next = launch();
            }
            advance(next);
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
        return jvm.home().resolve(name() + ".ready");
    }

    private Process launch() throws IOException {
        return jvm.start(name(), BrokerLauncher.class.getName(), config, readyFile().toString(),
            String.valueOf(process != null));
    }

    /** Lets a {@link BrokerLauncher} take its next step. */
    private static void advance(Process launcher) throws IOException {
        launcher.getOutputStream().write('\n');
        launcher.getOutputStream().flush();
    }
}
