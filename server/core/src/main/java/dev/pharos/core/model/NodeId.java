package dev.pharos.core.model;

/**
 * Identifies a node independently of its address. The id is generated randomly at the first start,
 * and is stored in the data folder.
 */
public record NodeId(String value) implements Comparable<NodeId> {
    @Override
    public int compareTo(NodeId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
