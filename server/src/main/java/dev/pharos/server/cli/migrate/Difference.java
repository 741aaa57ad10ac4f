package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.ConfigKey;

/**
 * A difference in one configuration between two servers.
 *
 * @param part the part that differs
 * @param there the md5 on the other server, or empty if that server does not have the part
 * @param here the md5 on this node, or empty if this node does not have the part
 */
public record Difference(ConfigKey key, Part part, String there, String here)
        implements Comparable<Difference> {
    /** The parts of a configuration that are compared. */
    public enum Part {
        CONTENT("content"),
        /**
         * The stored md5, which clients use to detect changes. It can differ although the contents
         * are equal.
         */
        MD5("md5"),
        GRAY("gray release"),
        /**
         * The content that clients receive. It can differ although the stored contents are equal.
         */
        SERVED("served content");

        private final String label;

        Part(String label) {
            this.label = label;
        }
    }

    /** Returns a short description of the difference. */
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
