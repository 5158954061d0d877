package lab;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** The consecutive ports of the local cluster. */
record Ports(int first) {
  static final String HOST = "127.0.0.1";

  private static final int COUNT = 4;
  private static final int DEFAULT_FIRST = 19_876;
  private static final int MIN_FIRST = 1_024;
  private static final int MAX_FIRST = 65_536 - COUNT;

  /** Reads the option -Dport. */
  static Ports fromOption() throws LabException {
    String option = System.getProperty("port", String.valueOf(DEFAULT_FIRST));
    if (option.matches("\\d{1,5}")) {
      int first = Integer.parseInt(option);
      if (first >= MIN_FIRST && first <= MAX_FIRST) {
        return new Ports(first);
      }
    }
    throw new LabException(Text.INVALID_PORT.format(option, MIN_FIRST, MAX_FIRST));
  }

  int nameServer() {
    return first;
  }

  int proxy() {
    return first + 2;
  }

  /** The broker also listens two ports below this one, for its VIP channel. */
  int broker() {
    return first + 3;
  }

  int last() {
    return first + COUNT - 1;
  }

  String nameServerAddress() {
    return HOST + ":" + nameServer();
  }

  void checkFree() throws LabException {
    for (int port = first; port <= last(); port++) {
      try (var socket = new ServerSocket()) {
        socket.bind(new InetSocketAddress(HOST, port));
      } catch (IOException e) {
        int alternative = first + COUNT <= MAX_FIRST ? first + COUNT : DEFAULT_FIRST;
        throw new LabException(Text.BUSY_PORT.format(port, e.getMessage(), alternative));
      }
    }
  }
}
