package lab;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;

/** Plays the lesson on a cluster, and compares the processed order with Lockstep's. */
public final class Main {
  /** The folder of pom.xml. */
  static final Path FOLDER = Path.of(System.getProperty("lab.folder", "")).toAbsolutePath();

  private static final int EXIT_SAME_ORDER = 0;
  private static final int EXIT_OTHER_ORDER = 1;
  private static final int EXIT_FAILURE = 2;

  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;

  private Main() {}

  public static void main(String[] args) {
    // The clients write their logs and offsets below the home directory.
    System.setProperty("user.home", FOLDER.resolve("target").toString());

    int status = EXIT_FAILURE;
    try {
      status = run();
    } catch (LabException e) {
      System.err.println(e.getMessage());
    } catch (Exception e) {
      e.printStackTrace();
    }

    // Also stops the local cluster, through its shutdown hook.
    System.exit(status);
  }

  private static int run() throws Exception {
    String ownCluster = System.getProperty("cluster");
    if (ownCluster == null) {
      // Nothing outlives this run, so skip the clients' graceful shutdown, which can be slow.
      return report(Lesson.play(LocalCluster.start(Ports.fromOption())));
    }

    checkReachable(ownCluster);
    Lesson.Result result = Lesson.play(ownCluster);
    int status = report(result);

    System.out.println(Text.STOPPING.format());
    result.billing().stop();
    result.shop().stop();
    return status;
  }

  private static void checkReachable(String address) throws LabException {
    int colon = address.lastIndexOf(':');
    try (var socket = new Socket()) {
      String host = address.substring(0, colon);
      int port = Integer.parseInt(address.substring(colon + 1));
      socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
    } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new LabException(Text.INVALID_CLUSTER.format(address, Client.ENDPOINT.format()));
    } catch (IOException e) {
      throw new LabException(Text.UNREACHABLE.format(address, e, Client.ENDPOINT.format()));
    }
  }

  private static int report(Lesson.Result result) {
    List<String> predicted = result.orderly() ? Lesson.ORDERLY : Lesson.CONCURRENT;

    System.out.println();
    System.out.println("RocketMQ: " + String.join(" ", result.processed()));
    System.out.println("Lockstep: " + String.join(" ", predicted));
    System.out.println();

    if (!result.processed().equals(predicted)) {
      System.out.println(Text.OTHER_ORDER.format());
      return EXIT_OTHER_ORDER;
    }

    if (result.orderly()) {
      System.out.println(Text.ORDER_KEPT.format());
    } else {
      System.out.println(Text.ORDER_BROKEN.format());
      System.out.println(Client.FIX.format());
    }
    return EXIT_SAME_ORDER;
  }
}
