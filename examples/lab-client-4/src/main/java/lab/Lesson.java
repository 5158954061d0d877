package lab;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Core lesson 1, "Why order matters". A1 is "created", A2 is "paid" and A3 is "shipped". */
final class Lesson {
  /** The order in which processing finishes in Lockstep, with a concurrent consumer. */
  static final List<String> CONCURRENT = List.of("A1", "A3", "A2");

  /** The order in which processing finishes in Lockstep, with an orderly consumer. */
  static final List<String> ORDERLY = List.of("A1", "A2", "A3");

  private static final Map<String, Integer> PROCESSING_MILLIS =
      Map.of("A1", 1_000, "A2", 5_000, "A3", 3_000);

  private static final String ORDER_ID = "order-1001";

  /** Ends each body, so that messages from an earlier run on your own cluster are skipped. */
  private static final String RUN_SUFFIX = " of run " + UUID.randomUUID();

  private static final int CONNECT_ATTEMPTS = 5;
  private static final int CONNECT_PAUSE_MILLIS = 1_000;

  /** Longer than the lesson, because a real consumer may have to wait for a rebalance or a lock. */
  private static final int TIMEOUT_SECONDS = 90;

  private static final List<String> processed = new CopyOnWriteArrayList<>();
  private static final CountDownLatch unprocessed = new CountDownLatch(PROCESSING_MILLIS.size());
  private static volatile long startNanos;

  /** The messages in the order in which they finished, and the clients, which are still running. */
  record Result(List<String> processed, boolean orderly, Shop shop, Billing billing) {}

  private Lesson() {}

  static Result play(String address) throws Exception {
    Shop shop = connect(address);
    startNanos = System.nanoTime();

    sendAt(1_000, shop, "A1");
    sendAt(2_000, shop, "A2");
    sendAt(2_500, shop, "A3");

    sleepUntil(4_000);
    var billing = new Billing(address);
    boolean orderly = Client.isOrderly(billing);
    log(orderly ? Text.ORDERLY_CONSUMER.format() : Text.CONCURRENT_CONSUMER.format());

    if (!unprocessed.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new LabException(Text.UNPROCESSED.format(TIMEOUT_SECONDS, processed));
    }
    return new Result(List.copyOf(processed), orderly, shop, billing);
  }

  /** Stands in for the application's work on one message. */
  static void process(String body) throws InterruptedException {
    if (!body.endsWith(RUN_SUFFIX)) {
      return;
    }

    String label = body.substring(0, body.length() - RUN_SUFFIX.length());
    log(Text.STARTED.format(label));
    Thread.sleep(PROCESSING_MILLIS.get(label));

    processed.add(label);
    log(Text.PROCESSED.format(label));
    unprocessed.countDown();
  }

  /** On a busy machine, the first request of a new JVM can exceed the client's timeout. */
  private static Shop connect(String address) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        return new Shop(address);
      } catch (Exception e) {
        if (attempt == CONNECT_ATTEMPTS) {
          throw new LabException(Text.NO_ROUTE.format(address, Client.ENDPOINT.format(), e));
        }
        Thread.sleep(CONNECT_PAUSE_MILLIS);
      }
    }
  }

  private static void sendAt(long millis, Shop shop, String label) throws Exception {
    sleepUntil(millis);
    shop.send(ORDER_ID, label + RUN_SUFFIX);
    log(Text.SENT.format(label));
  }

  private static void sleepUntil(long millis) throws InterruptedException {
    Thread.sleep(Math.max(0, millis - elapsedMillis()));
  }

  private static long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  private static void log(String text) {
    System.out.println("%5.1f s  %s".formatted(elapsedMillis() / 1000.0, text));
  }
}
