package dev.pharos.core.link;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.NodeId;
import java.util.List;
import java.util.Optional;

/** An immutable view of all links, by name. */
public record LinkView(ImmutableTreeMap<String, Entry> entries) {
    public static final LinkView EMPTY = new LinkView(ImmutableTreeMap.empty());

    /**
     * A link with its progress.
     *
     * @param runner the last node that has written all copies of the link
     */
    public record Entry(
            Link link, Optional<NodeId> runner, ImmutableTreeMap<ConfigKey, Synced> synced) {
        public Entry(Link link, Optional<NodeId> runner) {
            this(link, runner, ImmutableTreeMap.empty());
        }

        public Entry with(Link other) {
            return new Entry(other, runner, synced);
        }

        public Entry with(Synced config) {
            return new Entry(
                    link,
                    runner,
                    config.fingerprints().equals(Synced.ABSENT)
                            ? synced.without(config.key())
                            : synced.with(config.key(), config));
        }

        /**
         * Returns the fingerprints of the versions of a configuration that the link may replace.
         */
        public List<String> fingerprints(ConfigKey key) {
            return synced.get(key).map(Synced::fingerprints).orElse(Synced.ABSENT);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Entry entry
                    && link.equals(entry.link)
                    && runner.equals(entry.runner)
                    && synced.values().equals(entry.synced.values());
        }

        @Override
        public int hashCode() {
            return link.hashCode();
        }
    }

    /**
     * The versions of a configuration that the link may replace on the following side. Normally
     * this is only the last version that both sides had. Before the link writes a new version, it
     * adds that version, because it may never learn whether the write has succeeded.
     *
     * @param fingerprints a hash of each content. An empty string stands for a missing
     *     configuration.
     */
    public record Synced(ConfigKey key, List<String> fingerprints) {
        /** The fingerprints of a configuration that neither side has had. */
        public static final List<String> ABSENT = List.of("");

        public Synced {
            fingerprints = List.copyOf(fingerprints);
        }
    }

    public LinkView with(Entry entry) {
        return new LinkView(entries.with(entry.link().name(), entry));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LinkView view && entries.values().equals(view.entries.values());
    }

    @Override
    public int hashCode() {
        return entries.size();
    }
}
