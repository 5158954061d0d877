package lockstep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What happened in one run. {@code tests/real_broker/observe.rs} derives the same from the engine. */
final class Observations {
    /** An event of a stream, with its time in milliseconds. */
    record Event(String text, long at) {}

    /** An event before its stream is named and sorted. The topic is null unless it names a queue. */
    private record Entry(String stream, String topic, int queue, long rank, Event event) {}

    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, Integer> firstQueues = new HashMap<>();

    /** Must be called in the order of the commit log. */
    synchronized void stored(long at, String topic, int queue, long offset, String label) {
        firstQueues.putIfAbsent(topic, queue);
        entries.add(new Entry("stored in", topic, queue, 0, new Event(label + " offset " + offset, at)));
    }

    /** Concurrent listener calls start in no defined order, so they are sorted by offset. */
    synchronized void delivered(long at, String receiver, boolean orderly, String consumer, Delivery message) {
        String text = "%s offset %d attempt %d by %s".formatted(message.label(), message.offset(), message.attempt(), consumer);
        String stream = "delivered to " + receiver + (message.topic() == null ? " from its retry topic" : " from");
        entries.add(new Entry(stream, message.topic(), message.queue(), orderly ? 0 : message.offset(), new Event(text, at)));
    }

    synchronized void deadLettered(long at, String group, long offset, String label) {
        entries.add(new Entry("dead letters of " + group, null, 0, 0, new Event(label + " offset " + offset, at)));
    }

    synchronized void brokerStarted(long at) {
        entries.add(new Entry("broker restarts", null, 0, 0, new Event("accepts connections", at)));
    }

    synchronized void failed(long at, String party, String operation, String code) {
        entries.add(new Entry("errors of " + party, null, 0, 0, new Event(operation + ": " + code, at)));
    }

    /** Returns the events of each stream, in order. */
    synchronized Map<String, List<Event>> streams(Plan plan) {
        Map<String, List<Event>> streams = new TreeMap<>();
        entries.stream()
            .filter(entry -> entry.event().at() <= plan.until() + Plan.MARGIN_MS)
            .sorted(Comparator.comparing(Entry::rank))
            .forEach(entry -> streams.computeIfAbsent(name(plan, entry), name -> new ArrayList<>()).add(entry.event()));
        return streams;
    }

    private String name(Plan plan, Entry entry) {
        String topic = entry.topic();
        if (topic == null) {
            return entry.stream();
        }
        if (plan.all("round-robin").noneMatch(step -> step.text("topic").equals(topic))) {
            return entry.stream() + " " + topic + " q" + entry.queue();
        }
        int count = plan.all("topic").filter(step -> step.text("topic").equals(topic))
            .mapToInt(step -> step.number("write")).max().orElseThrow();
        return entry.stream() + " " + topic + " first+" + Math.floorMod(entry.queue() - firstQueues.getOrDefault(topic, 0), count);
    }
}
