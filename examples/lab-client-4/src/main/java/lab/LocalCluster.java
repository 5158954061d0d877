package lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.FileUtils;

/** Runs {@link Servers} in a second JVM, which ends with this one. */
final class LocalCluster {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
  private static final int POLL_MILLIS = 200;
  private static final int LOG_LINES_SHOWN = 10;

  private LocalCluster() {}

  /** Starts an empty cluster, runs the commands of setup.sh and returns the address for clients. */
  static String start(Ports ports) throws Exception {
    ports.checkFree();
    System.out.println(Text.STARTING.format(ports.first(), ports.last()));

    Path home = Main.FOLDER.resolve("target/rocketmq-" + ports.first());
    FileUtils.deleteDirectory(home.toFile());
    Files.createDirectories(home);

    Path log = home.resolve("servers.log");
    Process servers = command(home, ports).redirectOutput(log.toFile()).start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(servers)));

    Instant deadline = Instant.now().plus(START_TIMEOUT);
    while (!Files.exists(home.resolve(Servers.READY_FILE))) {
      if (!servers.isAlive() || Instant.now().isAfter(deadline)) {
        throw new LabException(Text.NOT_STARTED.format(log, lastLines(log)));
      }
      Thread.sleep(POLL_MILLIS);
    }
    return Client.address(ports);
  }

  /** The next run discards the stored messages, so the servers need no graceful shutdown. */
  private static void stop(Process servers) {
    servers.destroyForcibly().onExit().join();
  }

  private static ProcessBuilder command(Path home, Ports ports) throws URISyntaxException {
    var command = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx1g",
        "-XX:TieredStopAtLevel=1",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow",
        "-Duser.home=" + home,
        "lab.Servers",
        String.valueOf(ports.first()),
        Main.FOLDER.resolve("setup.sh").toString());

    command.environment().put("CLASSPATH", serverClassPath());
    command.environment().put("ROCKETMQ_HOME", home.toString());
    // Without an address, RocketMQ asks an outside host for one.
    command.environment().put("NAMESRV_ADDR", ports.nameServerAddress());
    return command.redirectErrorStream(true);
  }

  private static String serverClassPath() throws URISyntaxException {
    var entries = new ArrayList<String>();
    // Maven loads the project with a class loader of its own; an IDE uses the JVM's class path.
    if (LocalCluster.class.getClassLoader() instanceof URLClassLoader loader) {
      for (URL url : loader.getURLs()) {
        entries.add(Path.of(url.toURI()).toString());
      }
    } else {
      entries.addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
    }

    // The 5.x client and the proxy contain different classes of the same names.
    entries.removeIf(entry -> new File(entry).getName().startsWith("rocketmq-client-java"));
    return String.join(File.pathSeparator, entries);
  }

  /** Returns the end of a log, without the frames of its stack traces. */
  private static String lastLines(Path log) throws IOException {
    String text = new String(Files.readAllBytes(log), UTF_8);
    List<String> lines = text.lines().filter(line -> !line.startsWith("\t")).toList();
    int first = Math.max(0, lines.size() - LOG_LINES_SHOWN);
    return String.join(System.lineSeparator(), lines.subList(first, lines.size()));
  }
}
