package lab;

import org.apache.commons.lang3.reflect.MethodUtils;
import org.apache.rocketmq.client.java.impl.consumer.PushSubscriptionSettings;

/** The parts of the lab that are specific to the 5.x client. */
final class Client {
  /** The kind of server whose address the client needs. */
  static final Text ENDPOINT = new Text("proxy", "Proxy");

  static final Text FIX = new Text(
      "Change -o false to -o true in setup.sh, as README.md shows, and run the lab again.%n"
          + "With -Dcluster, run setup.sh first. If you have done both, run the lab once more:%n"
          + "your proxy may have answered from its cache of the group's settings.",
      "请按 README.md 的说明，把 setup.sh 中的 -o false 改为 -o true，然后再次运行。%n"
          + "使用 -Dcluster 时，请先执行 setup.sh。如果这两步都已完成，请再运行一次：%n"
          + "你的 Proxy 可能返回了缓存中的消费者组设置。");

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
