package lockstep;

import java.util.HashMap;
import java.util.Map;

/** One line of a plan: a time in milliseconds, a verb and named fields. */
record Step(long at, String verb, Map<String, String> fields) {
    static Step parse(String line) {
        String[] parts = line.split("\t");
        Map<String, String> fields = new HashMap<>();
        for (int i = 2; i < parts.length; i++) {
            String[] field = parts[i].split("=", 2);
            fields.put(field[0], field[1]);
        }
        return new Step(Long.parseLong(parts[0]), parts[1], fields);
    }

    boolean is(String name) {
        return verb.equals(name);
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    /** Returns a field, or null if the step does not have it. */
    String text(String name) {
        return fields.get(name);
    }

    int number(String name) {
        return Integer.parseInt(text(name));
    }

    long millis(String name) {
        return Long.parseLong(text(name));
    }

    boolean flag(String name) {
        return Boolean.parseBoolean(text(name));
    }

    /** Whether a field is absent or has this value. */
    boolean allows(String name, String value) {
        return !has(name) || text(name).equals(value);
    }
}
