package dev.pharos.server.service.config;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.Operation;
import dev.pharos.core.model.ConfigKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts the history rows of a configuration into a list of versions.
 *
 * <p>A history row holds the old content. For example, if a change replaces A with B, its row holds
 * A. B is in the row of the next change, or is the current content. The main version and each gray
 * release have separate sequences of rows.
 */
public final class ConfigVersions {
    /** The placeholder author and time for a version that is older than the history. */
    private static final AuditStamp UNKNOWN = new AuditStamp(new Author("", ""), 0);

    /** The tolerance for comparing times, because the database stores only whole seconds. */
    private static final long PRECISION_MILLIS = 2_000;

    private static final String FORMAL = "";

    private final ConfigKey key;
    private final List<Version> versions = new ArrayList<>();

    /**
     * The contents whose author and publication time are still unknown. The history is read
     * backwards, so these facts come from an older row that is read later. The key is the name of a
     * gray release, or an empty string for the main version.
     */
    private final Map<String, Content> unexplained = new LinkedHashMap<>();

    /**
     * A publication with its content, or a removal with the content that it removed.
     *
     * @param made the author and the time. The time is 0 if the version is older than the history.
     * @param row the history row that has the content. Absent for the current content.
     * @param gray present if the version belongs to a gray release
     * @param md5 absent for a configuration named cipher-*, whose stored md5 may belong to the
     *     encrypted form
     */
    public record Version(
            Operation operation,
            @JsonUnwrapped AuditStamp made,
            Optional<String> row,
            Optional<GrayRule> gray,
            Optional<String> md5) {}

    private record Content(
            String md5, AuditStamp published, Optional<Long> row, Optional<GrayRelease.Rule> gray) {
        static Content of(HistoryRow row) {
            // A database does not store who published the content of a history row, or when. Its
            // rows just repeat changed() in published(). So equal values mean "unknown".
            AuditStamp published =
                    row.published().equals(row.changed()) ? UNKNOWN : row.published();
            return new Content(row.md5(), published, Optional.of(row.number()), row.gray());
        }
    }

    private ConfigVersions(ConfigKey key) {
        this.key = key;
    }

    /** Returns the versions, newest first. {@code rows} must also be sorted newest first. */
    public static List<Version> of(
            ConfigKey key, Optional<ConfigView> current, List<HistoryRow> rows) {
        ConfigVersions reader = new ConfigVersions(key);
        current.ifPresent(reader::read);
        rows.forEach(reader::read);
        reader.unexplained.values().forEach(reader::addWithoutRow);
        return List.copyOf(reader.versions);
    }

    private void read(ConfigView view) {
        for (GrayRelease gray : view.grays()) {
            addCurrent(gray.content().md5(), gray.modified(), Optional.of(gray.rule()));
        }
        view.formal()
                .ifPresent(
                        one -> addCurrent(one.content().md5(), one.modified(), Optional.empty()));
    }

    private void addCurrent(String md5, AuditStamp published, Optional<GrayRelease.Rule> gray) {
        String release = gray.map(GrayRelease.Rule::name).orElse(FORMAL);
        unexplained.put(release, new Content(md5, published, Optional.empty(), gray));
    }

    private void read(HistoryRow row) {
        String release = row.gray().map(GrayRelease.Rule::name).orElse(FORMAL);
        Optional<Content> after = Optional.ofNullable(unexplained.remove(release));
        Optional<Content> published = after.filter(content -> hasPublished(row, content));
        if (published.isEmpty()) {
            after.ifPresent(this::addWithoutRow);
        }
        Content own = Content.of(row);
        if (row.operation() == Operation.UPDATE) {
            published.ifPresent(content -> add(row.operation(), row.changed(), content));
        } else {
            add(row.operation(), row.changed(), published.orElse(own));
        }
        if (row.operation() != Operation.INSERT) {
            unexplained.put(release, own);
        }
    }

    /**
     * Returns whether this history row was written when the given content was published. The result
     * is false if somebody wrote the content directly to the database, without a history row.
     */
    private static boolean hasPublished(HistoryRow row, Content after) {
        return switch (row.operation()) {
            case INSERT -> after.md5().equals(row.md5());
            case UPDATE ->
                    after.published().atMillis() < row.changed().atMillis() + PRECISION_MILLIS;
            case DELETE -> false;
        };
    }

    private void addWithoutRow(Content content) {
        add(Operation.UPDATE, content.published(), content);
    }

    private void add(Operation operation, AuditStamp made, Content content) {
        Optional<String> row = content.row().map(String::valueOf);
        Optional<String> md5 = Optional.of(content.md5()).filter(_ -> !key.isCipher());
        versions.add(new Version(operation, made, row, content.gray().map(GrayRule::of), md5));
    }
}
