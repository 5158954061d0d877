package lockstep;

import java.util.List;
import java.util.regex.Pattern;

/** Runs a shell section and checks its promise. {@code tests/data/real_broker/advice/promises.txt} describes them. */
final class Promises {
    private static final int QUEUES = 2;
    private static final int MESSAGES = 3;

    private Promises() {}

    static void check(Job job, Servers servers) throws Exception {
        Script script = Script.of(job.code());
        List<String> words = List.of(job.promise().split(" +"));
        String kind = words.get(0);
        List<String> values = words.subList(3, words.size());
        try (Fixture fixture = new Fixture(servers, words.get(1), words.get(2))) {
            switch (kind) {
                case "prints" -> prints(fixture, script, values);
                case "prints-dead-letters" -> printsDeadLetters(fixture, script);
                case "runs" -> {
                    fixture.createTopic(QUEUES);
                    fixture.createGroup("");
                    fixture.send(MESSAGES);
                    fixture.listener.start();
                    Resets.awaitOffsets(fixture, queue -> MESSAGES);
                    fixture.run(script.pasted());
                }
                case "creates-topic" -> Topics.creates(fixture, script, Integer.parseInt(values.get(0)), values.get(1));
                case "resizes" -> Topics.resizes(fixture, script, Integer.parseInt(values.get(0)), Integer.parseInt(values.get(1)));
                case "pins" -> Topics.pins(fixture, script, Integer.parseInt(values.get(0)), job.nameServerSettings());
                case "configures-group" -> Groups.configures(fixture, script, values);
                case "starts-at-end" -> Groups.startsAtEnd(fixture, script, values);
                default -> {
                    try (Fixture second = new Fixture(servers, words.get(1), words.get(2))) {
                        Resets.check(fixture, second, script, Resets.Kind.named(kind));
                    }
                }
            }
        }
    }

    /** The consumer has processed the first message of each queue and is blocked by the second. */
    private static void prints(Fixture fixture, Script script, List<String> facts) throws Exception {
        fixture.createTopic(QUEUES);
        fixture.createGroup("");
        fixture.send(MESSAGES);
        fixture.queues().forEach(queue -> fixture.listener.block(queue, 1));
        fixture.listener.start();
        Resets.awaitOffsets(fixture, queue -> 1);
        String output = fixture.run(script.pasted());
        for (String fact : facts) {
            String pattern = switch (fact) {
                case "lag" -> "Diff Total: " + (MESSAGES - 1) * fixture.queues().size() + "\\b";
                case "broker-versions" -> "broker-a .*%s(?s:.*)broker-b .*%1$s".formatted(Fixture.VERSION);
                case "client" -> Pattern.quote(fixture.listener.clientId());
                case "client-version" -> Pattern.quote(fixture.listener.clientId()) + " .*" + Fixture.VERSION;
                default -> throw new IllegalArgumentException("unknown fact " + fact);
            };
            Job.require(Pattern.compile(pattern).matcher(output).find(), "the output lacks the %s: %s", fact, output);
        }
    }

    private static void printsDeadLetters(Fixture fixture, Script script) throws Exception {
        fixture.createTopic(1);
        fixture.createGroup("");
        fixture.send(MESSAGES);
        fixture.listener.startRejecting();
        Fixture.await("the messages did not become dead letters",
            () -> fixture.admin.examineTopicStats("%DLQ%" + fixture.group).getOffsetTable().values().stream()
                .filter(queue -> queue.getMaxOffset() == MESSAGES).count() == Servers.BROKERS.size());
        String output = fixture.run(script.pasted());
        for (String broker : Servers.BROKERS.keySet()) {
            Job.require(Pattern.compile(broker + " +0 +0 +" + MESSAGES + " ").matcher(output).find(),
                "the output lacks the dead letters of %s: %s", broker, output);
        }
    }
}
