@RocketMQMessageListener(topic = "orders", consumerGroup = "billing",
        consumeMode = ConsumeMode.ORDERLY, maxReconsumeTimes = 600)
class Billing implements RocketMQListener<String> {
    private final Map<String, List<String>> history = new ConcurrentHashMap<>();
    private final List<String> pending = new ArrayList<>();
    private final Consumer<String> later = text -> CompletableFuture.runAsync(() -> log.info(text));
    ExecutorService[] lanes;
    Map<String, Handler> handlers;
    AsyncEventBus bus;
    WebClient web;
    JdbcTemplate jdbc;
    TransactionTemplate transactions;
    StringRedisTemplate redis;
    ObjectMapper json;
    RateLimiter limiter;
    Rows rows;
    Step step;
    volatile String latest;
    Ledger ledger;

    public void onMessage(String text) { LISTENER }

    @Scheduled(fixedRate = 100)
    void flush() { pending.parallelStream().forEach(ledger::book); ledger.book(latest); }
}

@Mapper
interface Rows { void insert(String text); }

class Ledger {
    void book(String text) { System.out.println(text); }
    @Async public void bookLater(String text) {}
    void locked(Runnable work) { synchronized (this) { work.run(); } }
}

class Job {
    Job(String text) { new Thread(() -> log.info(text)).start(); }
}

class Eager { Future<?> work = CompletableFuture.runAsync(() -> {}); }

interface Step { void take(String text); }

class DirectStep implements Step {
    public void take(String text) {}
    @Bean @Primary Step pooled(Executor pool) { return text -> pool.execute(() -> take(text)); }
}

record Change(String orderId, Instant at) {}

@Data
class Order {
    private Long id;
    private BigDecimal total;
    private String userId;
    private String status;
    private String token = UUID.randomUUID().toString();
}

class Shop {
    RocketMQTemplate mq;
    DefaultMQProducer producer;
    TransactionTemplate transactions;
    Generator ids;
    int counter;

    public void publish(String orderId, String text, Order order, List<Change> changes) { SENDER }

    String keyOf(String id) { return "order-" + id; }
}
