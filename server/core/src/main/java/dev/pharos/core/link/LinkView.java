package dev.pharos.core.link;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;
import java.util.List;
import java.util.stream.Stream;

/** An immutable view of all links, by name. */
public record LinkView(ImmutableTreeMap<String, Entry> entries) {
    public static final LinkView EMPTY = new LinkView(ImmutableTreeMap.empty());

    /**
     * A link with its progress.
     *
     * @param takeOverTerm the last Raft term whose leader has written all copies of the link, or 0
     * @param revision the number of updates of {@code synced}
     */
    public record Entry(
            Link link,
            long takeOverTerm,
            long revision,
            ImmutableTreeMap<ConfigKey, Synced> synced) {
        public Entry(Link link, long takeOverTerm) {
            this(link, takeOverTerm, 0, ImmutableTreeMap.empty());
        }

        public Entry with(Link other) {
            return new Entry(other, takeOverTerm, revision, synced);
        }

        Entry takenOver(long term) {
            return new Entry(link, term, revision, synced);
        }

        public Entry withRevision(long other) {
            return new Entry(link, takeOverTerm, other, synced);
        }

        public Entry with(Synced config) {
            return new Entry(
                    link,
                    takeOverTerm,
                    revision,
                    config.isBlank()
                            ? synced.without(config.key())
                            : synced.with(config.key(), config));
        }

        /** Returns what the link remembers about a configuration. */
        public Synced synced(ConfigKey key) {
            return synced.get(key).orElseGet(() -> Synced.equal(key, ""));
        }
    }

    /**
     * A link's record of one configuration. When the two sides differ, it shows which side has
     * changed. A fingerprint is a hash of a content, or an empty string for a missing
     * configuration. A gray release has its own record, under a data id that no client can use.
     *
     * @param last the fingerprint of the version that the link may replace, normally the last
     *     version that both sides had
     * @param next the fingerprint of the version that the link is writing, or an empty string.
     *     Earlier attempts and the marks of replaced versions may follow, each after a space.
     */
    public record Synced(ConfigKey key, String last, Phase phase, String next) {
        /** Begins an attempt, which is a write whose outcome the link has not learned. */
        private static final String ATTEMPT = "?";

        private static final int ATTEMPTS_MAX = 32;

        /**
         * The step that the link has reached for a configuration. It is stored by name, so do not
         * rename the constants.
         */
        public enum Phase {
            IDLE,
            /** The link is writing to this cluster. */
            IMPORTING,
            /** The link is writing to the other side. */
            EXPORTING,
            /**
             * The source has lost many configurations at once, so the link keeps this copy until an
             * operator decides.
             */
            KEPT
        }

        /** Returns the record of a configuration that is equal on both sides. */
        public static Synced equal(ConfigKey key, String fingerprint) {
            return new Synced(key, fingerprint, Phase.IDLE, "");
        }

        /** Returns whether neither side is known to have had the configuration. */
        public boolean isBlank() {
            return equals(equal(key, ""));
        }

        /**
         * Returns whether the link may replace a version on the target side. The versions that the
         * link has tried to write to that side count too, because a write can succeed after its
         * response has timed out.
         *
         * @param imports whether the target side is this cluster
         */
        public boolean allowsReplacing(String fingerprint, boolean imports) {
            String attempt = attempt(imports ? Phase.IMPORTING : Phase.EXPORTING, fingerprint);
            return fingerprint.equals(last) || allAttempts().anyMatch(attempt::equals);
        }

        /**
         * Returns a newer record with the marks of this record. While the target keeps its version,
         * an attempt can still take effect there, so the result also has the attempts.
         */
        public Synced followedBy(Synced newer) {
            String current = attempt(newer.phase, newer.written());
            Stream<String> open =
                    allAttempts().filter(one -> last.equals(newer.last) && !one.equals(current));
            // The oldest attempts stay, because a write that hangs blocks the later writes.
            return newer.with(open.limit(ATTEMPTS_MAX), replaced());
        }

        /** Returns the marks of the versions that the link has replaced, the newest first. */
        public List<String> replaced() {
            return words().skip(1).filter(word -> !word.startsWith(ATTEMPT)).toList();
        }

        public Synced withReplaced(List<String> marks) {
            return with(earlierAttempts(), marks);
        }

        private Synced with(Stream<String> attempts, List<String> marks) {
            Stream<String> words =
                    Stream.concat(Stream.of(written()), Stream.concat(attempts, marks.stream()));
            return new Synced(key, last, phase, String.join(" ", words.toList()));
        }

        private Stream<String> allAttempts() {
            return phase == Phase.IMPORTING || phase == Phase.EXPORTING
                    ? Stream.concat(earlierAttempts(), Stream.of(attempt(phase, written())))
                    : earlierAttempts();
        }

        private Stream<String> earlierAttempts() {
            return words().filter(word -> word.startsWith(ATTEMPT));
        }

        private static String attempt(Phase phase, String fingerprint) {
            return ATTEMPT + phase + ":" + fingerprint;
        }

        private String written() {
            return words().findFirst().orElseThrow();
        }

        private Stream<String> words() {
            return Stream.of(next.split(" ", -1));
        }

        /** Returns whether neither side has the configuration, so that only its marks are left. */
        public boolean isRemoved() {
            return last.isEmpty() && phase == Phase.IDLE;
        }
    }

    public LinkView with(Entry entry) {
        return new LinkView(entries.with(entry.link().name(), entry));
    }
}
