package lab;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.commons.io.output.TeeOutputStream;
import org.apache.commons.lang3.reflect.FieldUtils;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.BrokerStartup;
import org.apache.rocketmq.namesrv.NamesrvController;
import org.apache.rocketmq.namesrv.NamesrvStartup;
import org.apache.rocketmq.store.ha.DefaultHAService;
import org.apache.rocketmq.tools.command.MQAdminStartup;

/** The second JVM: real RocketMQ servers that listen only on 127.0.0.1. */
public final class Servers {
  /** Appears in the home directory once clients can connect. */
  static final String READY_FILE = "ready";

  private static final String MQADMIN = "mqadmin ";

  /** On a busy machine, a command can time out. */
  private static final int MQADMIN_ATTEMPTS = 3;

  private static final Duration REGISTER_PAUSE = Duration.ofMillis(100);

  private Servers() {}

  /** The arguments are the first port and the path of setup.sh. */
  public static void main(String[] args) {
    new Thread(Servers::haltWithParent).start();

    try {
      var ports = new Ports(Integer.parseInt(args[0]));
      NamesrvController nameServer = startNameServer(ports);
      register(startBroker(ports), nameServer);
      runSetup(Path.of(args[1]), ports);
      Client.startProxy(ports);
      write(READY_FILE, "");
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
  }

  /** Writes a file to the home directory, and returns its path. */
  static String write(String name, String text) throws IOException {
    return Files.writeString(Path.of(System.getProperty("user.home"), name), text).toString();
  }

  /** Standard input is a pipe from the first JVM, and closes even if that JVM is killed. */
  private static void haltWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      e.printStackTrace();
    }
    Runtime.getRuntime().halt(0);
  }

  private static NamesrvController startNameServer(Ports ports) throws IOException {
    String config = write("namesrv.conf", """
        bindAddress=127.0.0.1
        listenPort=%s
        """.formatted(ports.nameServer()));
    return NamesrvStartup.main0(new String[] {"-c", config});
  }

  private static BrokerController startBroker(Ports ports) throws Exception {
    // The last four settings shrink files whose default sizes add up to more than 1 GB.
    String config = write("broker.conf", """
        brokerName=broker
        namesrvAddr=%s
        bindAddress=127.0.0.1
        brokerIP1=127.0.0.1
        brokerIP2=127.0.0.1
        listenPort=%s
        mappedFileSizeCommitLog=16777216
        mappedFileSizeTimerLog=1048576
        maxHashSlotNum=1000
        maxIndexNum=4000
        """.formatted(ports.nameServerAddress(), ports.broker()));
    BrokerController broker = BrokerStartup.createBrokerController(new String[] {"-c", config});

    // The replication port ignores bindAddress. There is no slave, so leave it closed.
    var noReplication = new DefaultHAService() {
      @Override
      public void start() {}
    };
    FieldUtils.writeField(broker.getMessageStore(), "haService", noReplication, true);
    return BrokerStartup.start(broker);
  }

  /** A broker that starts before it has reached the name server registers only 10 s later. */
  private static void register(BrokerController broker, NamesrvController nameServer)
      throws InterruptedException {
    while (nameServer.getRouteInfoManager().getAllClusterInfo().getBrokerAddrTable().isEmpty()) {
      Thread.sleep(REGISTER_PAUSE);
      broker.registerBrokerAll(true, false, true);
    }
  }

  /** Runs the mqadmin lines of the script without a shell, which Windows does not have. */
  private static void runSetup(Path script, Ports ports) throws IOException, LabException {
    for (String line : Files.readAllLines(script)) {
      if (line.startsWith(MQADMIN)) {
        String command = line.substring(MQADMIN.length()).strip();
        runMqadmin(command.replace("\"$1\"", ports.nameServerAddress()));
      }
    }
  }

  private static void runMqadmin(String command) throws LabException {
    for (int attempt = 1; attempt <= MQADMIN_ATTEMPTS; attempt++) {
      // mqadmin has no exit status for a failure; only its output shows the result.
      if (mqadminOutput(command).contains("success")) {
        return;
      }
    }
    throw new LabException("This command failed: " + MQADMIN + command);
  }

  private static String mqadminOutput(String command) {
    PrintStream log = System.out;
    var output = new ByteArrayOutputStream();

    System.setOut(new PrintStream(new TeeOutputStream(log, output), true));
    try {
      MQAdminStartup.main(command.split("\\s+"));
    } finally {
      System.setOut(log);
    }
    return output.toString();
  }
}
