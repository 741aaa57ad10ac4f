package dev.pharos.server.api.review;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.List;
import java.util.Optional;

/**
 * An edit has exactly one action. It sets fields of the configuration, or it has from, historyId,
 * remove or keep. Unknown fields are refused.
 *
 * <p>The node reads an edit with {@link EditsJson}, which names the wrong field in each error.
 *
 * @param groupName the default is DEFAULT_GROUP
 * @param remove removes the configuration
 * @param keep leaves the configuration unchanged
 * @param baseMd5 the md5 that the configuration must have now, or empty if the configuration must
 *     not exist
 * @param baseDigest the digest that the configuration must have now. It also covers the metadata
 *     and the gray releases.
 * @param fromDigest the digest that the copied configuration must have now
 */
public record Edit(
        String dataId,
        Optional<String> groupName,
        @JsonUnwrapped Values values,
        @JsonUnwrapped Source source,
        @JsonInclude(Include.NON_DEFAULT) boolean remove,
        @JsonInclude(Include.NON_DEFAULT) boolean keep,
        Optional<String> baseMd5,
        Optional<String> baseDigest,
        Optional<String> fromDigest) {
    private static final Optional<String> NONE = Optional.empty();
    private static final Values NO_VALUES = new Values(NONE, NONE, NONE, NONE, NONE, NONE);
    private static final Source NO_SOURCE = new Source(NONE, NONE, NONE);

    /**
     * The fields to set.
     *
     * @param configTags the tags, separated by commas
     */
    public record Values(
            Optional<String> content,
            Optional<String> type,
            Optional<String> desc,
            Optional<String> appName,
            Optional<String> configTags,
            Optional<String> encryptedDataKey) {}

    /**
     * The configuration to copy, or the version to restore.
     *
     * @param from copies the configuration from the namespace with this id
     * @param historyId restores the version that the history row with this id holds
     * @param fromMd5 the md5 that the copied or restored content must have
     */
    public record Source(
            Optional<String> from, Optional<String> historyId, Optional<String> fromMd5) {}

    /**
     * The body that creates or revises a change request.
     *
     * @param note if it is absent, a revised change request keeps its note
     * @param changes required for a new change request
     */
    public record Edits(Optional<String> note, @JsonInclude List<Edit> changes) {}

    /** Sets the content. The description, the application and the tags do not change. */
    public static Edit put(ConfigKey key, String content, Optional<String> type) {
        Values values = new Values(Optional.of(content), type, NONE, NONE, NONE, NONE);
        return of(key, values, NO_SOURCE, false, false);
    }

    /** Copies the configuration from another namespace, if the source still has this md5. */
    public static Edit copy(ConfigKey key, Namespace from, String md5) {
        Source source = new Source(Optional.of(from.id()), NONE, Optional.of(md5));
        return of(key, NO_VALUES, source, false, false);
    }

    /** Restores the version in a history row, if that version has this md5. */
    static Edit restoring(ConfigKey key, long row, String md5) {
        Source source = new Source(NONE, Optional.of(Long.toString(row)), Optional.of(md5));
        return of(key, NO_VALUES, source, false, false);
    }

    public static Edit removal(ConfigKey key) {
        return of(key, NO_VALUES, NO_SOURCE, true, false);
    }

    /** Takes a configuration out of a change request. */
    public static Edit dropping(ConfigKey key) {
        return of(key, NO_VALUES, NO_SOURCE, false, true);
    }

    private static Edit of(
            ConfigKey key, Values values, Source source, boolean remove, boolean keep) {
        return new Edit(
                key.dataId(),
                Optional.of(key.group()),
                values,
                source,
                remove,
                keep,
                NONE,
                NONE,
                NONE);
    }

    /** Makes the node refuse the edit if the configuration no longer has this md5. */
    public Edit basedOn(String md5) {
        return new Edit(
                dataId,
                groupName,
                values,
                source,
                remove,
                keep,
                Optional.of(md5),
                baseDigest,
                fromDigest);
    }

    /** Makes the node refuse the edit if the configuration or its source has another digest. */
    public Edit expecting(Optional<String> base, Optional<String> from) {
        return new Edit(dataId, groupName, values, source, remove, keep, baseMd5, base, from);
    }
}
