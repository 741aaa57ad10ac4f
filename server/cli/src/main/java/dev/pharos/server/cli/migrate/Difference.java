package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;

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
        CONTENT(new Phrase("content")),
        /**
         * The stored md5, which clients use to detect changes. It can differ although the contents
         * are equal.
         */
        MD5(new Phrase("md5")),
        UNCLEAR(new Phrase("unreadable there, or stored there in two versions")),
        DETAILS(new Phrase("type, description or tags")),
        GRAY(new Phrase("gray release")),
        /**
         * The content that clients receive. It can differ although the stored contents are equal.
         */
        SERVED(new Phrase("served content"));

        @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
        private final Phrase label;

        Part(Phrase label) {
            this.label = label;
        }
    }

    /** Returns a short description of the difference. */
    public Phrase description() {
        if (part == Part.UNCLEAR) {
            return part.label;
        }
        if (part == Part.DETAILS) {
            return new Phrase("{part} differ").with("part", part.label);
        }
        if (there.isEmpty() != here.isEmpty() && part != Part.MD5) {
            return there.isEmpty()
                    ? new Phrase("{part} only here").with("part", part.label)
                    : new Phrase("{part} only there").with("part", part.label);
        }
        return new Phrase("{part} differs").with("part", part.label);
    }

    @Override
    public int compareTo(Difference other) {
        int order = key.compareTo(other.key);
        return order == 0 ? part.compareTo(other.part) : order;
    }
}
