package lockstep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A compiled scenario, as written by {@code tests/real_broker/plan.rs}. */
record Plan(String name, Step header, List<Step> steps) {
    /** Time for which a run continues after the scenario ends, so that late events are seen. */
    static final long MARGIN_MS = 5_000;

    static Plan read(Path file) throws IOException {
        List<Step> lines = Files.readAllLines(file).stream()
            .filter(line -> !line.isEmpty())
            .map(Step::parse)
            .toList();
        List<Step> steps = lines.stream().skip(1).sorted(Comparator.comparing(Step::at)).toList();
        return new Plan(file.getFileName().toString().replaceFirst("\\.plan$", ""), lines.get(0), steps);
    }

    long until() {
        return header.millis("until");
    }

    Stream<Step> all(String... verbs) {
        return steps.stream().filter(step -> List.of(verbs).contains(step.verb()));
    }

    boolean has(String... verbs) {
        return all(verbs).findAny().isPresent();
    }

    boolean usesProxy() {
        return has("use-proxy")
            || all("producer").anyMatch(step -> step.text("selector").equals("message-group"))
            || all("start").anyMatch(step -> !step.text("kind").equals("classic"));
    }

    /** Whether the scenario configures or stops its broker, and so cannot share it. */
    boolean needsOwnBroker() {
        return has("delay-levels", "stop-broker", "crash-broker", "slave", "broker-setting");
    }

    /** Whether two consumers of a group may read one queue at the same time. */
    boolean separatesConsumers() {
        return has("client-id", "allocation", "message-model", "slave");
    }

    /** Returns the value that the last step with this verb gives an owner, or null. */
    String value(String verb, String field, String owner) {
        return all(verb).filter(step -> step.text(field).equals(owner))
            .map(step -> step.text("value")).reduce((a, b) -> b).orElse(null);
    }

    /** Whether a client's connections must pass through a {@link Relay}. */
    boolean needsRelay(String client) {
        return all("crash").anyMatch(step -> step.text("consumer").equals(client))
            || all("cut", "latency", "lose-send")
                .anyMatch(step -> Network.applies(step, client, Network.BROKER)
                    || Network.applies(step, Network.BROKER, client));
    }
}
