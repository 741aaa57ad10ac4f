package dev.pharos.server.service.account;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds out which settings of a skill, a prompt, an MCP server or an agent a history row has
 * changed. It compares the contents before and after the row, so it also sees a change through
 * Nacos' API for configurations.
 *
 * <p>The class is thread-safe, and blocks while it reads the history.
 */
public final class SettingChanges {
    /** Only this many of the newest rows are described, because each row costs two reads. */
    private static final int ROWS_MAX = 1_000;

    private static final int NAMED_MAX = 6;
    private static final String UNKNOWN = " values=unavailable";

    private final ConfigStateMachine configs;
    private final Layouts layouts;

    /** The results so far. Reading a content from a database is slow, and a row never changes. */
    private final Map<HistoryRow, String> known = new ConcurrentHashMap<>();

    public SettingChanges(ConfigStateMachine configs, Layouts layouts) {
        this.configs = configs;
        this.layouts = layouts;
    }

    /**
     * Returns a text such as {@code scope=PUBLIC} for the newest rows. Stops reading after the
     * first failure, so that the audit trail stays available while the database is down.
     */
    Map<HistoryRow, String> recent() {
        List<HistoryRow> rows =
                configs.historyRows()
                        .filter(this::isChange)
                        .sorted(Comparator.comparingLong(HistoryRow::number).reversed())
                        .limit(ROWS_MAX)
                        .toList();
        known.keySet().retainAll(Set.copyOf(rows));
        Map<HistoryRow, String> texts = new HashMap<>();
        try {
            for (HistoryRow row : rows) {
                if (!known.containsKey(row)) {
                    known.put(row, describe(row).orElse(""));
                }
            }
        } catch (FaultException _) {
            rows.forEach(row -> texts.put(row, UNKNOWN));
        }
        texts.putAll(known);
        return texts;
    }

    private boolean isChange(HistoryRow row) {
        return row.operation() != HistoryRow.Operation.DELETE
                && row.gray().isEmpty()
                && layouts.storesSettings(row.key());
    }

    private Optional<String> describe(HistoryRow row) {
        Function<ConfigContent, Optional<Map<String, String>>> parse =
                content -> layouts.settings(row.key(), content.text());
        if (row.operation() == HistoryRow.Operation.INSERT) {
            // The files of a new skill already name its version. Its first state matters only
            // if that state is public, which can happen to a skill from Nacos.
            return contentOf(row)
                    .filter(
                            first ->
                                    !Layouts.hasScope(row.key())
                                            || layouts.makesPublic(
                                                    row.key(), first.text(), Optional.empty()))
                    .flatMap(parse)
                    .map(first -> difference(Map.of(), first));
        }
        var after = contentAfter(row).flatMap(parse);
        return contentOf(row)
                .flatMap(parse)
                .flatMap(before -> after.map(now -> difference(before, now)));
    }

    /**
     * A row stores the content that it has replaced. So the new content is in the next row, or it
     * is the current content.
     */
    private Optional<ConfigContent> contentAfter(HistoryRow row) {
        Optional<ConfigContent> current = configs.formal(row.key()).map(Configuration::content);
        return configs.history(row.key()).reversed().stream()
                .filter(next -> next.number() > row.number() && next.gray().isEmpty())
                .findFirst()
                .map(this::contentOf)
                .orElse(current);
    }

    private Optional<ConfigContent> contentOf(HistoryRow row) {
        return configs.historyRow(row.number()).map(found -> found.body().content());
    }

    private static String difference(Map<String, String> before, Map<String, String> after) {
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
        // The scope comes first, so that many changed labels cannot hide it.
        return names.stream()
                .sorted(Comparator.comparing(name -> name.contains(":")))
                .limit(NAMED_MAX)
                .map(name -> " " + name + "=" + after.getOrDefault(name, "-"))
                .collect(Collectors.joining("", "", names.size() > NAMED_MAX ? " …" : ""));
    }
}
