package dev.pharos.server.service.config.search;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.LikePattern;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches configurations by substrings of their fields, ignoring case. It can also find deleted
 * configurations.
 *
 * <p>Errors are reported as in {@link ConfigService}. The class is thread-safe. Each search scans
 * all configurations of a namespace.
 */
public record ConfigListService(
        ConfigService configs, ConfigStateMachine stateMachine, AccessControl access) {

    /**
     * The substrings to search for in the fields of a configuration. A {@code *} matches any
     * characters, and an empty string matches everything.
     */
    public record Filter(
            Namespace namespace,
            String dataId,
            String group,
            String app,
            String tag,
            String type,
            String text,
            boolean grayOnly) {}

    /** Returns the main (non-gray) versions that match the filter, ordered by id. */
    public List<Configuration> find(Caller caller, Filter filter) {
        Predicate<ConfigKey> keys = keys(filter);
        String type = filter.type();
        Predicate<String> apps = containing(filter.app());
        Predicate<String> tags = containing(filter.tag());
        Predicate<String> texts = containing(filter.text());
        return configs.all(caller, filter.namespace()).stream()
                .filter(one -> keys.test(one.key()))
                .filter(one -> type.isEmpty() || type.equals(one.content().type()))
                .filter(one -> apps.test(one.metadata().app().orElse("")))
                .filter(one -> tags.test(one.metadata().joinedTags().orElse("")))
                .filter(one -> !filter.grayOnly() || grayCount(one.key()) > 0)
                .filter(one -> filter.text().isEmpty() || hasText(one, texts))
                .toList();
    }

    /**
     * Returns the last history row of each deleted configuration that matches the filter, newest
     * first.
     */
    public List<HistoryRow> findDeleted(Caller caller, Filter filter) {
        Predicate<ConfigKey> keys = keys(filter);
        List<HistoryRow> removals =
                configs.history().newestRows(caller, filter.namespace()).stream()
                        .filter(
                                row ->
                                        keys.test(row.key())
                                                && stateMachine.formal(row.key()).isEmpty())
                        .sorted(Comparator.comparingLong(HistoryRow::number).reversed())
                        .toList();
        Resource all = Resource.configs(filter.namespace());
        return access.readable(caller, all, removals, row -> Resource.of(row.key()));
    }

    /**
     * Returns the number of gray releases of a configuration. It checks no permissions, so the key
     * must come from a search result.
     */
    public int grayCount(ConfigKey key) {
        return grays(key).size();
    }

    /** Returns the digest of a search result, even if that result is no longer current. */
    public String digest(Configuration found) {
        return new ConfigView(found.key(), Optional.of(found), grays(found.key()), 0).digest();
    }

    private List<GrayRelease> grays(ConfigKey key) {
        return stateMachine.view(key).map(ConfigView::grays).orElse(List.of());
    }

    /** Searches the main version and the gray releases. Secrets are never searched. */
    private boolean hasText(Configuration config, Predicate<String> texts) {
        return Stream.concat(
                        Stream.of(config.content()),
                        grays(config.key()).stream().map(GrayRelease::content))
                .anyMatch(
                        one ->
                                TextSearchService.isPlain(config.key(), one)
                                        && texts.test(one.text()));
    }

    private static Predicate<ConfigKey> keys(Filter filter) {
        Predicate<String> dataIds = containing(filter.dataId());
        Predicate<String> groups = containing(filter.group());
        return key -> dataIds.test(key.dataId()) && groups.test(key.group());
    }

    /**
     * Returns a predicate that tests whether a text contains {@code search}, ignoring case. If
     * {@code search} contains a {@code *}, it is instead treated as a pattern that must match the
     * whole text.
     */
    static Predicate<String> containing(String search) {
        if (search.isEmpty()) {
            return _ -> true;
        }
        String part = search.toLowerCase(Locale.ROOT);
        Predicate<String> fits =
                part.contains("*") ? new LikePattern(part)::matches : text -> text.contains(part);
        return text -> fits.test(text.toLowerCase(Locale.ROOT));
    }
}
