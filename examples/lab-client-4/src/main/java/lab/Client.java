package lab;

import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;

/** The parts of the lab that are specific to the 4.x client. */
final class Client {
  /** The kind of server whose address the client needs. */
  static final Text ENDPOINT = new Text("name server", "NameServer");

  static final Text FIX = new Text(
      "Make the listener in Billing.java orderly, as README.md shows, and run the lab again.",
      "请按 README.md 的说明，把 Billing.java 中的监听器改为顺序监听器，然后再次运行。");

  private Client() {}

  static String address(Ports ports) {
    return ports.nameServerAddress();
  }

  /** The 4.x client needs no proxy: it connects to the name server and the broker. */
  static void startProxy(Ports ports) {}

  /** The type of the listener decides. */
  static boolean isOrderly(Billing billing) {
    return billing.consumer.getMessageListener() instanceof MessageListenerOrderly;
  }
}
