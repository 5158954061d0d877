package lockstep;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/** The configuration and the listener behaviour that a scenario gives its consumers. */
final class Application {
    /** The result of a listener call and its duration. */
    record Result(String outcome, long millis) {}

    private static final Map<String, String> DEFAULTS = Map.of("autocommit", "true", "min-time", "0", "max-time", "0");

    private final Map<String, Step> groups = new ConcurrentHashMap<>();
    private final Map<String, String> subscriptions = new ConcurrentHashMap<>();
    private final Map<String, Step> ownKeys = new ConcurrentHashMap<>();
    /** The latest rule first. */
    private final List<Step> rules = new CopyOnWriteArrayList<>();

    void apply(Step step) {
        switch (step.verb()) {
            case "subscribe" -> subscriptions.put(step.text("consumer"), step.text("reads"));
            case "own-key" -> ownKeys.put(step.text("consumer"), step);
            case "rule" -> rules.add(0, step);
            default -> groups.compute(step.text("group"), (name, old) -> {
                Map<String, String> fields = new HashMap<>(old == null ? DEFAULTS : old.fields());
                fields.putAll(step.fields());
                return new Step(step.at(), "group", fields);
            });
        }
    }

    /** Returns the current settings of a consumer group. */
    Step group(String name) {
        return groups.get(name);
    }

    /** Returns the tag expression of each topic that a consumer reads. */
    Map<String, String> subscriptions(String consumer, String group) {
        Map<String, String> expressions = new LinkedHashMap<>();
        for (String entry : subscriptions.getOrDefault(consumer, group(group).text("reads")).split(",")) {
            if (!entry.isEmpty()) {
                String[] parts = entry.split(":", 2);
                expressions.put(parts[0], parts[1]);
            }
        }
        return expressions;
    }

    Result result(String consumer, String group, Delivery message) {
        Step own = ownKeys.get(consumer);
        if (own != null && !own.text("key").equals(message.key())) {
            return new Result(own.text("others"), 0);
        }
        List<Step> matching = rules.stream()
            .filter(rule -> rule.allows("group", group) && rule.allows("consumer", consumer)
                && rule.allows("label", message.label())
                && (!rule.has("first-attempt") || message.attempt() >= rule.number("first-attempt"))
                && (!rule.has("last-attempt") || message.attempt() <= rule.number("last-attempt")))
            .toList();
        Step settings = group(group);
        long usual = ThreadLocalRandom.current().nextLong(settings.millis("min-time"), settings.millis("max-time") + 1);
        return new Result(
            matching.stream().filter(rule -> rule.has("outcome")).map(rule -> rule.text("outcome"))
                .findFirst().orElse("success"),
            matching.stream().filter(rule -> rule.has("time")).map(rule -> rule.millis("time"))
                .findFirst().orElse(usual));
    }
}
