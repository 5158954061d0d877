package lockstep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The current network faults of a run, which its relays apply. */
final class Network {
    static final String BROKER = "broker";

    private final List<Step> latencies = new ArrayList<>();
    private final List<Step> partitions = new ArrayList<>();
    private final List<Step> losses = new ArrayList<>();
    private final Map<Step, Integer> lost = new HashMap<>();

    static boolean applies(Step fault, String from, String to) {
        return fault.allows("from", from) && fault.allows("to", to);
    }

    private static boolean separates(Step cut, String a, String b) {
        return applies(cut, a, b) || applies(cut, b, a);
    }

    synchronized void apply(Step step) {
        switch (step.verb()) {
            case "latency" -> latencies.add(0, step);
            case "cut" -> partitions.add(step);
            case "heal" -> partitions.removeIf(cut -> separates(cut, step.text("from"), step.text("to")));
            case "lose-send" -> losses.add(step);
            default -> throw new IllegalArgumentException(step.verb());
        }
        notifyAll();
    }

    synchronized void healAll() {
        partitions.clear();
        notifyAll();
    }

    synchronized long latency(String from, String to) {
        return latencies.stream().filter(step -> applies(step, from, to))
            .mapToLong(step -> step.millis("ms")).findFirst().orElse(0);
    }

    synchronized boolean isCut(String client, String broker) {
        return partitions.stream().anyMatch(cut -> separates(cut, client, broker));
    }

    synchronized void awaitHealed(String client, String broker) throws InterruptedException {
        while (isCut(client, broker)) {
            wait();
        }
    }

    /** Returns the step that drops this client's next send request, or null. */
    synchronized Step takeLoss(String client) {
        for (Step loss : losses) {
            if (applies(loss, client, BROKER) && lost.getOrDefault(loss, 0) < loss.number("count")) {
                lost.merge(loss, 1, Integer::sum);
                return loss;
            }
        }
        return null;
    }
}
