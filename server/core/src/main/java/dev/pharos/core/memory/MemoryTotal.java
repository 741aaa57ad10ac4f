package dev.pharos.core.memory;

/** A running total of the memory that a group of values uses. Not thread-safe. */
public final class MemoryTotal {
    private long bytes;

    public void add(long more) {
        bytes += more;
    }

    public long bytes() {
        return bytes;
    }
}
