package dev.pharos.server.service.config;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The criteria for a search in the configurations of a namespace. Empty criteria match everything.
 *
 * @param dataId the exact data id, or a pattern if {@code wildcards} is true
 * @param tags the tags, of which a configuration must have at least one
 * @param types the accepted content types
 * @param text the exact content, or a pattern if {@code wildcards} is true
 * @param wildcards whether {@code *}, {@code %} and {@code _} are wildcards. {@code %} and {@code
 *     _} work as in SQL.
 */
public record ConfigSearch(
        Namespace namespace,
        String dataId,
        String group,
        String app,
        List<String> tags,
        List<String> types,
        String text,
        boolean wildcards) {
    public ConfigSearch {
        dataId = wildcards && matchesAll(dataId) ? "" : dataId;
        group = wildcards && matchesAll(group) ? "" : group;
        tags = List.copyOf(tags);
        types = List.copyOf(types);
    }

    /** Creates a search that ignores contents. */
    public ConfigSearch(
            Namespace namespace,
            String dataId,
            String group,
            String app,
            List<String> tags,
            List<String> types,
            boolean wildcards) {
        this(namespace, dataId, group, app, tags, types, "", wildcards);
    }

    private static boolean matchesAll(String pattern) {
        return pattern.chars().allMatch(c -> c == '*' || c == '%');
    }

    /** Returns whether all configurations of the namespace match. */
    boolean isUnrestricted() {
        return dataId.isBlank()
                && group.isBlank()
                && app.isEmpty()
                && tags.isEmpty()
                && types.isEmpty()
                && text.isEmpty();
    }

    /** Returns the only group that can match, or empty if several groups can match. */
    Optional<String> onlyGroup() {
        boolean isExact =
                !wildcards || group.chars().noneMatch(c -> c == '*' || c == '%' || c == '_');
        return isExact && !group.isBlank() ? Optional.of(group) : Optional.empty();
    }

    Predicate<String> dataIdMatcher() {
        return matcher(dataId);
    }

    /**
     * Returns the longest run of literal characters in the data id pattern. The result may be an
     * empty string.
     */
    String dataIdLiteral() {
        return wildcards
                ? CommaList.split(dataId, "[*%_]").stream()
                        .max(Comparator.comparingInt(String::length))
                        .orElse("")
                : dataId;
    }

    /** Returns a copy of this search without the condition on the data id. */
    ConfigSearch forAnyDataId() {
        return new ConfigSearch(namespace, "", group, app, tags, types, text, wildcards);
    }

    /** Returns a reusable predicate that tests all criteria. */
    Predicate<Configuration> matcher() {
        Predicate<ConfigKey> names = nameMatcher();
        Predicate<String> texts = matcher(text);
        return config ->
                names.test(config.key())
                        && (app.isEmpty() || app.equals(config.metadata().app().orElse("")))
                        && (types.isEmpty() || types.contains(config.content().type()))
                        && (tags.isEmpty()
                                || config.metadata().tags().orElse(List.of()).stream()
                                        .anyMatch(tag -> tags.contains(tag.strip())))
                        && (text.isEmpty()
                                || (!config.key().isCipher()
                                        && texts.test(config.content().text())));
    }

    /** Returns a predicate that tests only the data id and the group. */
    Predicate<ConfigKey> nameMatcher() {
        Predicate<String> dataIds = matcher(dataId);
        Predicate<String> groups = matcher(group);
        return key -> dataIds.test(key.dataId()) && groups.test(key.group());
    }

    private Predicate<String> matcher(String pattern) {
        if (pattern.isBlank()) {
            return _ -> true;
        }
        return wildcards ? new LikePattern(pattern)::matches : pattern::equals;
    }
}
