package dev.pharos.server.cli.migrate;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts the results of an import, and lists the objects that were not imported. Thread-safe. */
public final class ImportReport {
    /** The kinds of objects, in the order in which they are imported. */
    public enum Kind {
        NAMESPACES("namespaces"),
        CONFIGURATIONS("configurations"),
        GRAY_RELEASES("gray releases"),
        SERVICES("services"),
        INSTANCES("instances");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    private final Map<Count, Integer> counts = new HashMap<>();
    private final SortedMap<String, String> open = new TreeMap<>();

    private record Count(Kind kind, ImportResult result) {}

    ImportReport() {}

    synchronized void add(Kind kind, ImportResult result) {
        counts.merge(new Count(kind, result), 1, Integer::sum);
    }

    synchronized void add(Kind kind, ImportResult result, String name, String reason) {
        add(kind, result);
        open.put(name, reason);
    }

    /**
     * Records an object that was skipped, but does not count as a failure. Use it for objects that
     * the source server does not serve to its clients.
     */
    synchronized void leaveOut(String name, String reason) {
        open.put(name, reason);
    }

    public synchronized int count(Kind kind, ImportResult result) {
        return counts.getOrDefault(new Count(kind, result), 0);
    }

    /** Returns the number of objects, of any kind, that have the given result. */
    public int count(ImportResult result) {
        int sum = 0;
        for (Kind kind : Kind.values()) {
            sum += count(kind, result);
        }
        return sum;
    }

    /** Returns the objects that were not imported, each with the reason. */
    public synchronized SortedMap<String, String> open() {
        return new TreeMap<>(open);
    }
}
