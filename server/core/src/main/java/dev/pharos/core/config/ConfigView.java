package dev.pharos.core.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An immutable view of a configuration and its gray releases.
 *
 * @param formal the main version of the configuration, or empty if only gray releases exist
 * @param grays the gray releases, highest priority first
 * @param revision the revision of the last change
 */
public record ConfigView(
        ConfigKey key, Optional<Configuration> formal, List<GrayRelease> grays, long revision) {
    private static final Comparator<GrayRelease> FIRST_WINS =
            Comparator.comparingInt((GrayRelease gray) -> -gray.rule().priority())
                    .thenComparing(gray -> gray.rule().name());

    public ConfigView {
        grays = grays.isEmpty() ? List.of() : grays.stream().sorted(FIRST_WINS).toList();
    }

    /**
     * The version of a configuration that was selected for a reader.
     *
     * @param gray the gray release that matched, or empty if the main version was selected
     * @param revision the revision of the view that the version was selected from
     */
    public record SelectedVersion(
            ConfigContent content, Optional<GrayRelease> gray, long modifiedMillis, long revision) {
        public static SelectedVersion of(Configuration main, long revision) {
            return new SelectedVersion(
                    main.content(), Optional.empty(), main.modified().atMillis(), revision);
        }

        public static SelectedVersion of(GrayRelease gray, long revision) {
            return new SelectedVersion(
                    gray.content(), Optional.of(gray), gray.modified().atMillis(), revision);
        }

        /**
         * Returns the time for clients, whose last three digits come from the revision. The nginx
         * module for Nacos drops a content that has the same time as its current content, and a
         * database stores only whole seconds.
         */
        public long lastModified() {
            return modifiedMillis - modifiedMillis % 1_000 + revision % 1_000;
        }
    }

    /**
     * Selects the version that a reader gets. Returns empty if no version applies to the reader.
     */
    public Optional<SelectedVersion> select(ConfigReader reader) {
        for (GrayRelease gray : grays) {
            if (gray.rule().matches(reader)) {
                return Optional.of(SelectedVersion.of(gray, revision));
            }
        }
        if (reader.requiresTag() && reader.tag().isPresent()) {
            return Optional.empty();
        }
        return formal.map(main -> SelectedVersion.of(main, revision));
    }

    /** Returns the digest of a configuration that may not exist. */
    public static String digestOf(Optional<ConfigView> view) {
        return view.map(ConfigView::digest).orElse(ExpectedVersion.NONE);
    }

    /** Returns the digest for an {@link ExpectedVersion}. It covers the gray releases too. */
    public String digest() {
        return ExpectedVersion.digestOf(
                versions(),
                formal.map(one -> one.metadata().digest(one.content().type())).orElse(""));
    }

    /** Returns whether all readers get the same content as before, so that no push is needed. */
    public boolean hasSameContent(ConfigView before) {
        return versions().equals(before.versions());
    }

    /**
     * Returns the md5 of the main version, followed by the rule and the md5 of each gray release.
     */
    private List<String> versions() {
        List<String> all = new ArrayList<>();
        all.add(formal.map(found -> found.content().md5()).orElse(""));
        grays.forEach(gray -> all.add(gray.rule() + gray.content().md5()));
        return all;
    }

    /** Returns the memory that this view uses without its key, in bytes. */
    public long bytes() {
        long sum = formal.isPresent() ? formal.get().bytes() : 0;
        for (GrayRelease gray : grays) {
            sum += gray.bytes();
        }
        return sum;
    }

    /** Returns the contents of the main version and of all gray releases. */
    public List<ConfigContent> contents() {
        return Stream.concat(
                        formal.stream().map(Configuration::content),
                        grays.stream().map(GrayRelease::content))
                .toList();
    }

    /**
     * Returns a copy in which the mapping, such as decryption, has been applied to every content.
     */
    public ConfigView map(ContentMapping mapping) {
        return new ConfigView(
                key,
                formal.map(one -> one.with(mapping.apply(key, one.content()))),
                grays.stream().map(one -> one.with(mapping.apply(key, one.content()))).toList(),
                revision);
    }

    public Optional<GrayRelease> gray(String name) {
        return grays.stream().filter(gray -> gray.rule().name().equals(name)).findFirst();
    }

    /**
     * Returns the content of the gray release with this name, or of the main version if {@code
     * gray} is empty.
     */
    public Optional<ConfigContent> content(Optional<String> gray) {
        return gray.isPresent()
                ? gray(gray.get()).map(GrayRelease::content)
                : formal.map(Configuration::content);
    }

    /**
     * Returns the md5 of {@link #content}, or {@link ConfigContent#NO_MD5} if that version does not
     * exist.
     */
    String versionMd5(Optional<String> gray) {
        return content(gray).map(ConfigContent::md5).orElse(ConfigContent.NO_MD5);
    }
}
