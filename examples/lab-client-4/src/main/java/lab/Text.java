package lab;

/** A message in English and Chinese. The JVM's language selects one. */
record Text(String english, String chinese) {
  static final Text STARTING = new Text(
      "Starting RocketMQ on 127.0.0.1, ports %s to %s...",
      "正在 127.0.0.1 的端口 %s 至 %s 上启动 RocketMQ……");
  static final Text STOPPING = new Text("Stopping the clients...", "正在停止客户端……");
  static final Text SENT = new Text("%s sent", "%s 已发送");
  static final Text STARTED = new Text("%s started", "%s 开始处理");
  static final Text PROCESSED = new Text("%s processed", "%s 处理完毕");
  static final Text CONCURRENT_CONSUMER = new Text("The consumer is concurrent", "消费者为并发消费");
  static final Text ORDERLY_CONSUMER = new Text("The consumer is orderly", "消费者为顺序消费");

  static final Text ORDER_BROKEN = new Text(
      "As predicted, the order was shipped (A3) before it was paid (A2).",
      "与预测一致：订单尚未支付（A2）就已发货（A3）。");
  static final Text ORDER_KEPT = new Text(
      "As predicted, the order was paid (A2) before it was shipped (A3).",
      "与预测一致：订单先支付（A2）、后发货（A3）。");
  static final Text OTHER_ORDER = new Text(
      "The orders differ. Compare the times above with the lesson: A1 takes 1 s, A2 5 s, A3 3 s.",
      "两者的顺序不同。请把上面的时间与课程对照：A1 耗时 1 秒，A2 耗时 5 秒，A3 耗时 3 秒。");

  static final Text INVALID_PORT = new Text(
      "-Dport=%s is not valid. Give a number from %s to %s.",
      "-Dport=%s 无效。请给出 %s 到 %s 之间的数字。");
  static final Text BUSY_PORT = new Text(
      "Cannot listen on port %s of 127.0.0.1 (%s).%n"
          + "Stop the program that uses it, such as another run of a lab, or add -Dport=%s.",
      "无法监听 127.0.0.1 的端口 %s（%s）。%n"
          + "请停止占用它的程序（例如另一个正在运行的实验），或加上 -Dport=%s。");
  static final Text NOT_STARTED = new Text(
      "RocketMQ did not start. If you edited setup.sh, check its commands. The end of %s:%n%s",
      "RocketMQ 未能启动。如果你修改过 setup.sh，请检查其中的命令。%s 的末尾：%n%s");
  static final Text INVALID_CLUSTER = new Text(
      "-Dcluster=%s is not valid. Give the address of one %s as HOST:PORT.",
      "-Dcluster=%s 无效。请以 HOST:PORT 的形式给出一个 %s 的地址。");
  static final Text UNREACHABLE = new Text(
      "Cannot reach %s (%s).%n"
          + "Check that a %s runs at this address, or omit -Dcluster to start RocketMQ here.",
      "无法连接 %s（%s）。%n"
          + "请确认该地址上运行着 %s，或去掉 -Dcluster，在本机启动 RocketMQ。");
  static final Text NO_ROUTE = new Text(
      "The producer got no route for the topic lockstep-orders from %s.%n"
          + "Check that this is a %s without ACL or TLS, and that setup.sh creates the topic.%n%s",
      "生产者未能从 %s 获得主题 lockstep-orders 的路由。%n"
          + "请确认它是未启用 ACL 和 TLS 的 %s，并且已用 setup.sh 创建该主题。%n%s");
  static final Text UNPROCESSED = new Text(
      "After %s s, the consumer has processed only %s.%n"
          + "Check that Billing.java starts it and calls process.",
      "%s 秒后，消费者只处理了 %s。%n"
          + "请确认 Billing.java 启动了消费者并调用了 process。");

  String format(Object... arguments) {
    boolean isChinese = "zh".equals(System.getProperty("user.language"));
    return (isChinese ? chinese : english).formatted(arguments);
  }
}
