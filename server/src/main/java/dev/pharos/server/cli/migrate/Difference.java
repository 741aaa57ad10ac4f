package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.ConfigKey;

/**
 * Difference of a configuration between two servers.
 *
 * @param part the part that differs
 * @param there md5 on the other server; empty if it is absent there
 * @param here md5 on this node; empty if it is absent here
 */
public record Difference(ConfigKey key, Part part, String there, String here)
        implements Comparable<Difference> {
    /** Parts that are compared. */
    public enum Part {
        CONTENT("content"),
        /** The stored md5 of equal contents, by which clients find changes. */
        MD5("md5"),
        GRAY("gray release"),
        /** The content that clients get, although the stored contents are equal. */
        SERVED("served content");

        private final String label;

        Part(String label) {
            this.label = label;
        }
    }

    /** Returns the difference in words. */
    public String description() {
        if (there.isEmpty() != here.isEmpty() && part != Part.MD5) {
            return part.label + " only " + (there.isEmpty() ? "here" : "there");
        }
        return part.label + " differs";
    }

    @Override
    public int compareTo(Difference other) {
        int order = key.compareTo(other.key);
        return order == 0 ? part.compareTo(other.part) : order;
    }
}
