package dev.pharos.server.service.config;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.memory.ImmutableTreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Holds all data ids of a namespace in one string, so that a search reads memory sequentially.
 * Searching the configuration objects directly takes ten times as long, because those objects are
 * scattered over the heap.
 */
final class DataIdIndex {
    private final String text;

    /**
     * The offset of each data id in {@code text}. The last element is the length of {@code text}.
     */
    private final int[] starts;

    private final long[] ids;

    DataIdIndex(ImmutableTreeMap<Long, Configuration> byId) {
        StringBuilder all = new StringBuilder();
        this.starts = new int[byId.size() + 1];
        this.ids = new long[byId.size()];
        int entry = 0;
        for (Configuration config : byId.values()) {
            ids[entry] = config.id();
            all.append(config.key().dataId());
            entry++;
            starts[entry] = all.length();
        }
        this.text = all.toString();
    }

    /**
     * Returns the ids of the configurations whose data id matches, in ascending order.
     *
     * @param literal a text that every matching data id contains
     */
    long[] find(String literal, Predicate<String> matcher) {
        LongStream.Builder found = LongStream.builder();
        int entry = 0;
        int at = text.indexOf(literal);
        while (at >= 0 && entry < ids.length) {
            while (starts[entry + 1] <= at) {
                entry++;
            }
            int end = starts[entry + 1];
            if (at + literal.length() <= end && matcher.test(text.substring(starts[entry], end))) {
                found.add(ids[entry]);
            }
            entry++;
            at = text.indexOf(literal, end);
        }
        return found.build().toArray();
    }
}
