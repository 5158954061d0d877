public class Payments {
    private static final Logger LOG = LoggerFactory.getLogger(Payments.class);
    private static final Map<String, Long> balances = new ConcurrentHashMap<>();
    private static final MessageQueueSelector BY_ACCOUNT = (queues, message, arg) -> {
        int index = Math.abs(arg.hashCode() % queues.size());
        return queues.get(index);
    };

    public static void main(String[] args) throws Exception {
        DefaultMQProducer producer = new DefaultMQProducer("bank");
        producer.start();
        Runtime.getRuntime().addShutdownHook(new Thread(producer::shutdown));
        for (String account : List.of("a", "b")) {
            for (String step : new String[] {"open", "close"}) {
                Message message = new Message("payments", step, step.getBytes(StandardCharsets.UTF_8));
                SendResult result = producer.send(message, BY_ACCOUNT, account);
                if (result.getSendStatus() != SendStatus.SEND_OK) throw new IllegalStateException();
            }
        }

        DefaultMQPushConsumer consumer = new DefaultMQPushConsumer("ledger");
        consumer.subscribe("payments", "*");
        consumer.setMaxReconsumeTimes(600);
        consumer.registerMessageListener(new MessageListenerOrderly() {
            @Override
            public ConsumeOrderlyStatus consumeMessage(List<MessageExt> all, ConsumeOrderlyContext context) {
                for (MessageExt one : all) {
                    try {
                        book(new String(one.getBody(), StandardCharsets.UTF_8));
                    } catch (Exception e) {
                        LOG.warn("failed {}", one.getMsgId(), e);
                        return ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
                    }
                }
                return ConsumeOrderlyStatus.SUCCESS;
            }
        });
        consumer.start();
        Runtime.getRuntime().addShutdownHook(new Thread(consumer::shutdown));
    }

    private static void book(String text) throws SQLException {
        balances.merge(text, 1L, Long::sum);
        try (var connection = DriverManager.getConnection(URL); var insert = connection.prepareStatement("x")) {
            insert.setString(1, text);
            insert.executeUpdate();
        }
    }
}
