package lab;

import org.apache.commons.lang3.reflect.MethodUtils;
import org.apache.rocketmq.client.java.impl.consumer.PushSubscriptionSettings;

/** The parts of the lab that are specific to the 5.x client. */
final class Client {
  /** The kind of server whose address the client needs. */
  static final Text ENDPOINT = new Text("proxy", "Proxy");

  static final Text FIX = new Text(
      "Change -o false to -o true in setup.sh, as README.md shows, and run the lab again.",
      "请按 README.md 的说明，把 setup.sh 中的 -o false 改为 -o true，然后再次运行。");

  private Client() {}

  static String address(Ports ports) {
    return Ports.HOST + ":" + ports.proxy();
  }

  static void startProxy(Ports ports) throws Exception {
    Proxy.start(ports);
  }

  /** The consumer group's setting decides. The client receives it, but has no public getter. */
  static boolean isOrderly(Billing billing) throws ReflectiveOperationException {
    Object settings = MethodUtils.invokeMethod(billing.consumer, true, "getPushConsumerSettings");
    return ((PushSubscriptionSettings) settings).isFifo();
  }
}
