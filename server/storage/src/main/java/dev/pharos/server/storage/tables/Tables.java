package dev.pharos.server.storage.tables;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.CancelPublication;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.LimitCapacity;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigCommand.RemoveGray;
import dev.pharos.core.config.ConfigCommand.RemoveNamespace;
import dev.pharos.core.config.ConfigCommand.Step;
import dev.pharos.core.config.ConfigCommand.TrimHistory;
import dev.pharos.core.config.ConfigCommand.UpdateNamespace;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigState.Snapshot;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.HistoryRow.VersionKey;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.config.PublicationReceipt;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.changelog.ReceiptRow;
import dev.pharos.server.storage.changelog.WrittenChange;
import dev.pharos.server.storage.connection.RowId;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Loads and changes the configurations in Nacos' tables.
 *
 * <p>To apply a command, this class loads only the affected rows into a temporary {@link
 * ConfigState}, applies the command there, and writes the difference back. So a command has the
 * same effect as on a node that stores its configurations in the Raft log.
 */
public final class Tables {
    private static final SortedMap<Capacity.Scope, Capacity> NO_CAPACITIES =
            Collections.emptySortedMap();

    private final PublicTenant tenants;
    final FormalTable formal;
    final GrayTables gray;
    private final HistoryTable history;
    final NamespaceTable namespaces;
    private final CapacityTables capacities;
    private final List<ContentTable> contents;
    private boolean areSequencesChecked;

    private Tables(TableColumns columns, PublicTenant tenants, IndexHints hints) {
        this.tenants = tenants;
        this.formal = new FormalTable(columns, tenants, hints.of(FormalTable.NAME));
        this.gray = new GrayTables(columns, tenants, hints);
        this.history = new HistoryTable(columns);
        this.namespaces = new NamespaceTable(columns);
        this.contents = ContentTable.ofCurrent(columns);
        this.capacities = new CapacityTables(columns);
    }

    /** Creates access to the tables, and detects how they store the public namespace. */
    public static Tables open(Session session, TableColumns columns) throws SQLException {
        columns.requireKeys();
        boolean hasNamedPublic = false;
        for (String table : List.of(FormalTable.NAME, GrayTables.GRAY)) {
            String query = "SELECT id FROM " + table + " WHERE tenant_id = 'public' LIMIT 1";
            hasNamedPublic = hasNamedPublic || (columns.has(table) && session.hasRows(query));
        }
        return new Tables(columns, new PublicTenant(hasNamedPublic), IndexHints.read(session));
    }

    public static boolean isEmpty(Session session, String table) throws SQLException {
        return !session.hasRows("SELECT 1 FROM " + table + " LIMIT 1");
    }

    /**
     * Reads all tables, as they were at the start of the transaction.
     *
     * @param pool is applied to each loaded configuration, to save memory. If the node already has
     *     the same content in memory, the returned configuration reuses that content.
     */
    public Snapshot load(Session session, long revision, UnaryOperator<Configuration> pool)
            throws SQLException {
        Map<ConfigKey, FormalTable.Stored> chosen = new HashMap<>();
        formal.all(
                session,
                row ->
                        chosen.merge(
                                row.config().key(),
                                new FormalTable.Stored(
                                        row.tenant(), pool.apply(row.config()), true),
                                BinaryOperator.maxBy(FormalTable.PREFERENCE)));
        Map<ConfigKey, List<GrayRelease>> grays = gray.all(session);
        List<ConfigView> views = new ArrayList<>();
        for (FormalTable.Stored row : chosen.values()) {
            Configuration config = row.config();
            List<GrayRelease> own = typed(grays.remove(config.key()), config.content().type());
            views.add(new ConfigView(config.key(), Optional.of(config), own, revision));
        }

        grays.forEach(
                (key, own) -> views.add(new ConfigView(key, Optional.empty(), own, revision)));
        List<HistoryRow> rows = history.newest(session);
        long lastRow = rows.isEmpty() ? 0 : rows.getFirst().number();
        return new Snapshot(
                new Snapshot.Counters(revision, 0, lastRow),
                views,
                rows,
                namespaces.all(session),
                capacities.all(session));
    }

    /**
     * Sets the content type of gray releases to the type of the configuration's main version. The
     * tables of gray releases have no type column.
     */
    private static List<GrayRelease> typed(@Nullable List<GrayRelease> all, String type) {
        return all == null ? List.of() : all.stream().map(one -> typed(one, type)).toList();
    }

    private static GrayRelease typed(GrayRelease one, String type) {
        return one.with(ConfigContent.of(one.content().text(), type, one.content().encryptedKey()));
    }

    /**
     * A transaction that writes several commands, each of which changes a different object.
     *
     * @param head the newest revision of the change log, which this transaction has locked
     * @param rows the locked rows of the affected configurations
     */
    public record Transaction(
            Session session,
            WriteBatch batch,
            ChangeLog.Head head,
            Map<ConfigKey, List<FormalTable.Stored>> rows) {

        public Optional<Configuration> formal(ConfigKey key) {
            return rows.getOrDefault(key, List.of()).stream()
                    .filter(FormalTable.Stored::isServable)
                    .findFirst()
                    .map(FormalTable.Stored::config);
        }
    }

    /** Begins a transaction, and locks the change log and the rows of these configurations. */
    public Transaction begin(Session session, Set<ConfigKey> keys) throws SQLException {
        return begin(session, keys, List.of());
    }

    /**
     * Like {@link #begin}, but the transaction waits only for the change log. It fails on any other
     * locked row, because all nodes would wait with it.
     */
    public Transaction beginImpatiently(Session session, Set<ConfigKey> keys) throws SQLException {
        return begin(session, keys, List.of(session.stopWaitingForRows()));
    }

    /**
     * Locks the change log, and waits for the tables that every publication needs. After that, only
     * single rows can block the transaction.
     */
    public static void awaitSharedLocks(Session session) throws SQLException {
        ChangeLog.lock(
                session,
                Stream.of(FormalTable.NAME, "his_config_info", "pharos_change")
                        .map(
                                table ->
                                        new Session.Query(
                                                session.dialect().awaitTable(table),
                                                List.of(),
                                                _ -> {}))
                        .toList());
    }

    private Transaction begin(Session session, Set<ConfigKey> keys, List<Session.Query> first)
            throws SQLException {
        Map<ConfigKey, List<FormalTable.Stored>> rows = new HashMap<>();
        List<Session.Query> queries = new ArrayList<>(first);
        if (!keys.isEmpty()) {
            queries.addAll(formal.lock(session.forUpdate(), keys, rows));
        }
        ChangeLog.Head head = ChangeLog.lock(session, queries);
        formal.admitMirrors(session, rows);
        if (!areSequencesChecked) {
            Sequences.advance(session);
            areSequencesChecked = true;
        }
        return new Transaction(session, new WriteBatch(session.dialect()), head, rows);
    }

    /**
     * Makes the next transaction check the {@link Sequences}. Otherwise only the first transaction
     * checks them.
     */
    public void recheckSequences() {
        areSequencesChecked = false;
    }

    /**
     * Applies a command to the rows that it affects.
     *
     * @param revision the revision number for this change, if the command succeeds
     */
    public WrittenChange write(Transaction to, ConfigCommand command, long revision)
            throws SQLException {
        return switch (command) {
            case Step step -> change(to, step.key(), step, revision);
            case ChangeSet _ ->
                    throw new IllegalArgumentException("a change set must be written step by step");
            case CancelPublication cancel -> cancel(to, cancel, revision);
            case ConfigCommand.ReplaceContents replace -> {
                for (ContentTable table : contents) {
                    table.replace(to.session(), to.batch(), replace.replacements());
                }
                yield done(revision, RowId.of(0), RowId.of(0), command);
            }
            case CreateNamespace create -> change(to, create.namespace(), create, revision);
            case UpdateNamespace update -> change(to, update.namespace(), update, revision);
            case RemoveNamespace remove -> change(to, remove.namespace(), remove, revision);
            case LimitCapacity limit -> limit(to, limit, revision);
            // HistoryPurger deletes old history rows separately.
            case PurgeHistory _, TrimHistory _ -> done(revision, RowId.of(0), RowId.of(0), command);
        };
    }

    /**
     * Checks the preconditions of a change set against the locked rows. Returns the reason for a
     * refusal, or empty if the set is accepted.
     *
     * <p>If an accepted set comes from a change request, the transaction also records that request
     * as published.
     */
    public Optional<Fault> admit(Transaction to, ChangeSet set) throws SQLException {
        Set<ConfigKey> withGrays =
                set.steps().stream()
                        .filter(Tables::isGray)
                        .map(Step::key)
                        .collect(Collectors.toSet());
        List<ConfigView> views = new ArrayList<>();
        for (ConfigKey key : set.keys()) {
            views.add(
                    new ConfigView(
                            key,
                            to.formal(key),
                            withGrays.contains(key) ? gray.lock(to.session(), key) : List.of(),
                            0));
        }
        boolean isOfRequest = set.publication() != 0;
        PublicationReceipt last =
                isOfRequest ? ReceiptRow.read(to.session()) : PublicationReceipt.NONE;
        Optional<Fault> refusal = state(1, views, List.of(), last).refusal(set);
        if (refusal.isEmpty() && isOfRequest) {
            ReceiptRow.write(to.batch(), new PublicationReceipt(set.publication(), true));
        }
        return refusal;
    }

    private static WrittenChange cancel(Transaction to, CancelPublication cancel, long revision)
            throws SQLException {
        PublicationReceipt last = ReceiptRow.read(to.session());
        ConfigState state = state(1, List.of(), List.of(), last);
        ConfigOutcome outcome = state.apply(cancel);
        if (outcome instanceof ConfigOutcome.Refused) {
            return WrittenChange.refused(outcome);
        }
        ReceiptRow.write(to.batch(), state.receipt());
        return done(revision, RowId.of(0), RowId.of(0), cancel);
    }

    /**
     * Inserts a configuration into empty tables. It keeps its original id and times, and gets no
     * history row.
     */
    public void insert(Transaction to, ConfigView view) throws SQLException {
        view.formal().ifPresent(config -> formal.insert(to.batch(), config));
        for (GrayRelease release : view.grays()) {
            gray.write(to.session(), to.batch(), view.key(), release);
        }
    }

    /** Writes history rows that belong to no command. The change log must be locked. */
    public void record(Session session, List<HistoryRow.RowWithBody> rows) throws SQLException {
        Sequences.advance(session);
        history.writeAll(session, rows, tenants);
    }

    /** Returns false for tables from before Nacos 2.5, whose history has no gray releases. */
    public boolean recordsGrays() {
        return history.recordsGrays();
    }

    /** Returns the versions that have a history row with a higher number. */
    public Set<VersionKey> changedAfter(Session session, long row) throws SQLException {
        return history.changedAfter(session, row);
    }

    private static WrittenChange done(long revision, RowId id, RowId row, ConfigCommand command) {
        return new WrittenChange(
                new ConfigOutcome.Done(revision), revision, id, row, command.atMillis());
    }

    /** Creates a state that has only the given rows, and whose next change gets this revision. */
    private static ConfigState state(
            long revision,
            List<ConfigView> views,
            List<NamespaceDefinition> namespaces,
            PublicationReceipt receipt) {
        ConfigState state = new ConfigState();
        Snapshot.Counters counters = new Snapshot.Counters(revision - 1, 0, 0);
        state.restore(new Snapshot(counters, views, List.of(), namespaces, NO_CAPACITIES, receipt));
        return state;
    }

    private static boolean isGray(ConfigCommand command) {
        return command instanceof RemoveGray
                || (command instanceof Publish publish && publish.gray().isPresent());
    }

    private WrittenChange change(
            Transaction to, ConfigKey key, ConfigCommand command, long revision)
            throws SQLException {
        List<FormalTable.Stored> rows = to.rows().getOrDefault(key, List.of());
        boolean isGray = isGray(command);
        ConfigView before =
                new ConfigView(
                        key,
                        to.formal(key),
                        isGray ? gray.lock(to.session(), key) : List.of(),
                        revision - 1);
        ConfigState state = state(revision, List.of(before), List.of(), PublicationReceipt.NONE);
        ConfigOutcome outcome = state.apply(command);
        if (outcome instanceof ConfigOutcome.Refused) {
            return WrittenChange.refused(outcome);
        }
        Optional<ConfigView> after = state.view(key);
        RowId id =
                isGray
                        ? writeGray(to, before, after)
                        : writeFormal(to.batch(), rows, after.flatMap(ConfigView::formal));
        RowId row = RowId.of(CommitStamp.NO_ROW);
        for (HistoryRow.RowWithBody change : state.drainHistoryChange().added()) {
            long former = before.formal().map(Configuration::id).orElse(0L);
            String tenant = tenants.written(key.namespace()).getFirst();
            row = history.write(to.batch(), change, tenant, former);
        }
        return done(revision, id, row, command);
    }

    private RowId writeFormal(
            WriteBatch batch, List<FormalTable.Stored> rows, Optional<Configuration> now) {
        if (now.isPresent()) {
            return formal.write(batch, now.get(), rows);
        }
        formal.remove(batch, rows);
        return RowId.of(0);
    }

    private RowId writeGray(Transaction to, ConfigView before, Optional<ConfigView> after)
            throws SQLException {
        List<GrayRelease> now = after.map(ConfigView::grays).orElse(List.of());
        for (GrayRelease old : before.grays()) {
            if (now.stream().noneMatch(one -> one.rule().name().equals(old.rule().name()))) {
                gray.remove(to.session(), to.batch(), before.key(), old.rule());
            }
        }
        for (GrayRelease one : now) {
            if (!before.grays().contains(one)) {
                return gray.write(to.session(), to.batch(), before.key(), one);
            }
        }
        return RowId.of(0);
    }

    private WrittenChange change(
            Transaction to, Namespace namespace, ConfigCommand command, long revision)
            throws SQLException {
        List<NamespaceDefinition> before = namespaces.lock(to.session(), namespace);
        ConfigState state = state(revision, List.of(), before, PublicationReceipt.NONE);
        ConfigOutcome outcome = state.apply(command);
        if (outcome instanceof ConfigOutcome.Refused) {
            return WrittenChange.refused(outcome);
        }
        List<NamespaceDefinition> after = state.namespaces();
        if (after.isEmpty()) {
            namespaces.remove(to.batch(), namespace);
        } else if (before.isEmpty()) {
            namespaces.insert(to.batch(), after.getFirst());
        } else {
            namespaces.update(to.batch(), after.getFirst());
        }
        return done(revision, RowId.of(0), RowId.of(0), command);
    }

    /** Writes the new capacity. This is never refused, so it needs no {@link ConfigState}. */
    private WrittenChange limit(Transaction to, LimitCapacity command, long revision)
            throws SQLException {
        SortedMap<Capacity.Scope, Capacity> before = capacities.lock(to.session(), command.scope());
        Capacity now = command.update().of(before.getOrDefault(command.scope(), Capacity.STANDARD));
        capacities.write(to.batch(), command.scope(), now, before.isEmpty(), command.atMillis());
        return done(revision, RowId.of(0), RowId.of(0), command);
    }
}
