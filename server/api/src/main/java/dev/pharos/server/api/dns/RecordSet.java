package dev.pharos.server.api.dns;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The encoded records for one name and one type. Thread-safe.
 *
 * @param additional the address records for the names that the records point to
 * @param turn counts the responses with these records
 */
record RecordSet(List<byte[]> records, List<byte[]> additional, AtomicInteger turn) {
    static final RecordSet EMPTY = new RecordSet(List.of(), List.of());

    RecordSet(List<byte[]> records, List<byte[]> additional) {
        this(List.copyOf(records), List.copyOf(additional), new AtomicInteger());
    }

    static RecordSet of(byte[] record) {
        return new RecordSet(List.of(record), List.of());
    }

    boolean isEmpty() {
        return records.isEmpty();
    }

    /**
     * Returns the index of the record that comes first in the next response. The index rotates,
     * because many clients use only the first record.
     */
    int nextFirst() {
        return records.size() < 2 ? 0 : Math.floorMod(turn.getAndIncrement(), records.size());
    }
}
