package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import java.util.Optional;

/**
 * A row of the history, which describes one change of a configuration. Each row refers to one
 * content: the content that a rollback would restore. That content is stored separately, in a
 * {@link Body}.
 *
 * @param number the sequence number of the row, counted across all configurations
 * @param md5 the md5 of the content
 * @param type the type of the content
 * @param size the size of the body in bytes, as computed by {@link Body#size}
 * @param metadata the metadata of the content. A large schema is left out.
 * @param gray the rule of the gray release that was changed, or empty if the main version was
 *     changed
 * @param published who originally published the content, and when
 * @param changed who made the change that this row describes, and when
 */
public record HistoryRow(
        long number,
        ConfigKey key,
        Operation operation,
        String md5,
        String type,
        long size,
        ConfigMetadata metadata,
        Optional<GrayRelease.Rule> gray,
        Configuration.AuditStamp published,
        Configuration.AuditStamp changed) {

    /**
     * Identifies the main version or a gray release of a configuration.
     *
     * @param gray the name of the gray release, or an empty string for the main version
     */
    public record VersionKey(ConfigKey key, String gray) {}

    /** The kind of change that a row records. */
    public enum Operation {
        INSERT("I"),
        UPDATE("U"),
        DELETE("D");

        private final String letter;

        Operation(String letter) {
            this.letter = letter;
        }

        /** Returns the letter that represents this operation in the API. */
        public String letter() {
            return letter;
        }

        public static Optional<Operation> ofLetter(String letter) {
            for (Operation operation : values()) {
                if (operation.letter.equals(letter)) {
                    return Optional.of(operation);
                }
            }
            return Optional.empty();
        }
    }

    /**
     * The content and metadata of a history row.
     *
     * @param content the content that a rollback restores. This is the new content for an insert,
     *     and the previous content for an update or a delete.
     * @param metadata the metadata of that content
     * @param hasMetadata false if the row comes from tables older than Nacos 2.5. These tables do
     *     not record the type, the description and the tags.
     */
    public record Body(
            ConfigKey key, ConfigContent content, ConfigMetadata metadata, boolean hasMetadata) {
        private static final long OVERHEAD_BYTES = 128;

        public Body(ConfigKey key, ConfigContent content, ConfigMetadata metadata) {
            this(key, content, metadata, true);
        }

        public Body with(ConfigContent other) {
            return new Body(key, other, metadata, hasMetadata);
        }

        /**
         * Returns the approximate size on disk, in bytes. All nodes compute the same value, so they
         * trim the same rows from the history.
         */
        public long size() {
            return OVERHEAD_BYTES
                    + MemorySize.utf8(content.text())
                    + MemorySize.utf8(content.encryptedKey())
                    + metadata.bytes();
        }
    }

    /** Returns a copy with another md5. Used when the stored content is encrypted or decrypted. */
    public HistoryRow withMd5(String other) {
        return new HistoryRow(
                number, key, operation, other, type, size, metadata, gray, published, changed);
    }

    /** A history row together with its content and metadata. */
    public record RowWithBody(HistoryRow row, Body body) {
        /** Returns a row that holds a main version, for a database that assigns the number. */
        public static RowWithBody unnumbered(
                Operation operation, Configuration version, Configuration.AuditStamp by) {
            Body body = new Body(version.key(), version.content(), version.metadata());
            return unnumbered(operation, body, Optional.empty(), version.modified(), by);
        }

        /** Returns a row that holds a gray release, for a database that assigns the number. */
        public static RowWithBody unnumbered(
                Operation operation, ConfigKey key, GrayRelease gray, Configuration.AuditStamp by) {
            Body body = new Body(key, gray.content(), ConfigMetadata.NONE);
            return unnumbered(operation, body, Optional.of(gray.rule()), gray.modified(), by);
        }

        private static RowWithBody unnumbered(
                Operation operation,
                Body body,
                Optional<GrayRelease.Rule> gray,
                Configuration.AuditStamp published,
                Configuration.AuditStamp by) {
            return new RowWithBody(
                    new HistoryRow(
                            0,
                            body.key(),
                            operation,
                            body.content().md5(),
                            body.content().type(),
                            body.size(),
                            body.metadata(),
                            gray,
                            published,
                            by),
                    body);
        }
    }

    /**
     * Returns the memory that this row uses, in bytes. Values that are shared with the previous row
     * are not counted.
     */
    long bytes() {
        return 2 * MemorySize.NODE
                + MemorySize.of(md5)
                + metadata.bytes()
                + gray.map(GrayRelease.Rule::bytes).orElse(0L)
                + changed.author().bytes();
    }

    /**
     * Returns an equal row that uses less memory. If a field has equal values in this row and in
     * {@code older}, the result reuses the object from {@code older}.
     */
    public HistoryRow sharingValuesOf(HistoryRow older) {
        return new HistoryRow(
                number,
                older.key,
                operation,
                shared(md5, older.md5),
                shared(type, older.type),
                size,
                shared(metadata, older.metadata),
                gray,
                shared(published, older.changed),
                new Configuration.AuditStamp(
                        shared(changed.author(), older.changed.author()), changed.atMillis()));
    }

    private static <T> T shared(T mine, T others) {
        return mine.equals(others) ? others : mine;
    }

    public VersionKey versionKey() {
        return new VersionKey(key, grayName());
    }

    /** Returns the name of the gray release, or an empty string for the formal version. */
    public String grayName() {
        return gray.map(GrayRelease.Rule::name).orElse("");
    }
}
