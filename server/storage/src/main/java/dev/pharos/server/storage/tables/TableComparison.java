package dev.pharos.server.storage.tables;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Compares the configurations in a node's memory with the tables. It sees the tables as they were
 * at the start of a transaction.
 *
 * <p>With {@link Depth#MD5}, it first compares the md5 column. If the md5 differs, it also compares
 * the content, because a manual edit often leaves a wrong md5 in the row.
 *
 * <p>Not thread-safe. The methods block the caller.
 */
public final class TableComparison {

    /** The offsets of all time zones are multiples of this time. */
    private static final long ZONE_STEP_MILLIS = Duration.ofMinutes(15).toMillis();

    /** How thoroughly contents are compared. */
    public enum Depth {
        /** Compares only the md5 column. */
        MD5,
        /**
         * Compares the md5 column and the lengths of the contents. InnoDB has to read all contents
         * for this.
         */
        LENGTH,
        /** Compares the contents themselves. */
        CONTENT
    }

    /**
     * The fields of a configuration that are compared in addition to its content.
     *
     * @param millisInZoneStep the part of the modification time that is the same in all time zones.
     *     The column stores no zone, and the node that wrote the row may have another zone.
     */
    private record Attributes(
            long id,
            long millisInZoneStep,
            String type,
            String app,
            String desc,
            String use,
            String effect,
            String schema,
            Set<String> tags) {
        static Attributes of(Configuration config) {
            ConfigMetadata metadata = config.metadata();
            return new Attributes(
                    config.id(),
                    config.modified().atMillis() % ZONE_STEP_MILLIS,
                    config.content().type(),
                    metadata.app().orElse(""),
                    metadata.desc().orElse(""),
                    metadata.use().orElse(""),
                    metadata.effect().orElse(""),
                    metadata.schema().orElse(""),
                    Set.copyOf(metadata.tags().orElse(List.of())));
        }
    }

    /**
     * Identifies a configuration, a gray release or a namespace.
     *
     * @param target the key of the configuration, or the namespace
     * @param name the name of the gray release, or empty for other items
     */
    public record Item(Object target, String name) {}

    /**
     * The result of a comparison.
     *
     * @param missing the items that the node has but that are missing in the tables
     * @param hasChanges whether the tables contain anything new or different
     */
    public record Differences(Set<Item> missing, boolean hasChanges) {}

    private final Session session;
    private final List<UnreadableRows> unreadable;
    private final Map<ConfigKey, FormalTable.Summary> rows = new HashMap<>();
    private final Map<Item, String> others = new HashMap<>();

    /** Reads the tables. The transaction stays open for {@link #with}. */
    public TableComparison(Session session, Depth depth) throws SQLException {
        this.session = session;
        TableColumns columns = TableColumns.read(session);
        this.unreadable = UnreadableRows.find(session, columns);
        Tables tables = Tables.open(session, columns);
        tables.formal.summaries(session, depth == Depth.CONTENT, depth == Depth.LENGTH, this::add);
        tables.gray.all(session).forEach((key, grays) -> put(others, key, grays));
        tables.namespaces.all(session).forEach(one -> put(others, one));
    }

    /** Returns the rows that the comparison leaves out, as a node does. */
    public List<UnreadableRows> unreadable() {
        return unreadable;
    }

    /**
     * Compares the tables with the given state.
     *
     * @param ignored the configurations and namespaces that nodes have changed since the
     *     transaction began
     */
    public Differences with(ConfigState.Snapshot state, Set<Object> ignored) throws SQLException {
        Set<Item> missing = new HashSet<>();
        boolean hasChanges = false;
        Set<ConfigKey> unknown = new HashSet<>(rows.keySet());
        Map<Item, String> ours = new HashMap<>();
        state.namespaces().forEach(one -> put(ours, one));
        for (ConfigView view : state.views()) {
            put(ours, view.key(), view.grays());
            if (view.formal().isPresent() && !ignored.contains(view.key())) {
                unknown.remove(view.key());
                FormalTable.Summary row = rows.get(view.key());
                if (row == null) {
                    missing.add(new Item(view.key(), ""));
                } else {
                    hasChanges = hasChanges || differs(row, view.formal().get());
                }
            }
        }
        ours.keySet().stream()
                .filter(item -> !others.containsKey(item) && !ignored.contains(item.target()))
                .forEach(missing::add);
        for (Map.Entry<Item, String> other : others.entrySet()) {
            boolean isIgnored = ignored.contains(other.getKey().target());
            hasChanges |= !isIgnored && !other.getValue().equals(ours.get(other.getKey()));
        }
        return new Differences(missing, hasChanges || !ignored.containsAll(unknown));
    }

    /** Returns whether two versions have the same type and the same metadata. */
    public static boolean hasSameFields(Configuration one, Configuration other) {
        var aligned =
                new Configuration(
                        one.key(),
                        one.id(),
                        other.content(),
                        other.metadata(),
                        one.created(),
                        one.modified());
        return Attributes.of(one).equals(Attributes.of(aligned));
    }

    private void add(FormalTable.Summary row) {
        var preference = Comparator.comparing(FormalTable.Summary::stored, FormalTable.PREFERENCE);
        rows.merge(row.stored().config().key(), row, BinaryOperator.maxBy(preference));
    }

    private boolean differs(FormalTable.Summary row, Configuration ours) throws SQLException {
        if (!Attributes.of(row.stored().config()).equals(Attributes.of(ours))) {
            return true;
        }
        ConfigContent content = ours.content();
        if (row.md5().equals(content.md5())
                && (row.length() < 0 || row.length() == MemorySize.utf8(content.text()))) {
            return false;
        }
        String sql = "SELECT content FROM config_info WHERE id = ?";
        List<String> stored = session.query(sql, found -> found.text(1), ours.id());
        return !stored.equals(List.of(content.text()));
    }

    private static void put(Map<Item, String> items, ConfigKey key, List<GrayRelease> grays) {
        for (GrayRelease gray : grays) {
            items.put(new Item(key, gray.rule().name()), gray.rule() + gray.content().md5());
        }
    }

    private static void put(Map<Item, String> items, NamespaceDefinition one) {
        items.put(new Item(one.namespace(), ""), one.name() + "\n" + one.desc());
    }
}
