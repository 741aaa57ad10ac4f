package dev.pharos.core.config;

import dev.pharos.core.config.ConfigCommand.CancelPublication;
import dev.pharos.core.config.ConfigCommand.ChangeSet;
import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.LimitCapacity;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigCommand.Remove;
import dev.pharos.core.config.ConfigCommand.RemoveGray;
import dev.pharos.core.config.ConfigCommand.RemoveNamespace;
import dev.pharos.core.config.ConfigCommand.TrimHistory;
import dev.pharos.core.config.ConfigCommand.UpdateNamespace;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.HistoryRow.Operation;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.memory.MemoryTotal;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of all configurations, their history and the namespaces. A state machine with a single
 * writer applies committed commands to this state, and then makes the changed configurations
 * visible to readers.
 *
 * <p>The state keeps at most {@value ConfigHistory#ROWS_MAX} history rows per configuration. {@link
 * PurgeHistory} and {@link TrimHistory} can reduce that number.
 */
public final class ConfigState {
    private final MemoryTotal total = new MemoryTotal();
    private final SizedMap<ConfigKey, ConfigView> views =
            new SizedMap<>(
                    total,
                    (key, view) -> MemorySize.NODE + MemorySize.of(key.toString()) + view.bytes());
    private final SizedMap<Namespace, NamespaceDefinition> namespaces =
            new SizedMap<>(total, (_, definition) -> definition.bytes());
    private final ConfigHistory configHistory = new ConfigHistory();
    private SequencedSet<ConfigKey> changed = new LinkedHashSet<>();
    private SortedMap<Capacity.Scope, Capacity> capacities = Collections.emptySortedMap();
    private long revision;
    private long lastId;
    private PublicationReceipt receipt = PublicationReceipt.NONE;

    /**
     * The complete state, as a snapshot stores it.
     *
     * @param history the history rows without their contents. They are sorted by configuration key,
     *     and then newest first.
     */
    public record Snapshot(
            Counters counters,
            List<ConfigView> views,
            List<HistoryRow> history,
            List<NamespaceDefinition> namespaces,
            SortedMap<Capacity.Scope, Capacity> capacities,
            PublicationReceipt receipt) {

        /** Creates a snapshot without a record of a published change request. */
        public Snapshot(
                Counters counters,
                List<ConfigView> views,
                List<HistoryRow> history,
                List<NamespaceDefinition> namespaces,
                SortedMap<Capacity.Scope, Capacity> capacities) {
            this(counters, views, history, namespaces, capacities, PublicationReceipt.NONE);
        }

        /**
         * Counters that only increase, so that no value is used twice.
         *
         * @param revision the number of changes so far
         * @param id the last id given to a configuration or gray release
         * @param row the number of the last history row
         */
        public record Counters(long revision, long id, long row) {}

        public Snapshot {
            views = List.copyOf(views);
            history = List.copyOf(history);
            namespaces = List.copyOf(namespaces);
            capacities = Collections.unmodifiableSortedMap(new TreeMap<>(capacities));
        }
    }

    /**
     * The changes to the configuration history during a batch of commands. If the batch added and
     * removed the same row, that row is in both lists.
     *
     * @param added the new rows with their contents, oldest first. {@link ConfigState} does not
     *     keep these contents.
     * @param removed the removed rows
     * @param replaced the new contents of existing rows, by row number
     */
    public record HistoryChange(
            List<HistoryRow.RowWithBody> added,
            List<HistoryRow> removed,
            SortedMap<Long, String> replaced) {
        public HistoryChange {
            added = List.copyOf(added);
            removed = List.copyOf(removed);
        }

        public HistoryChange(List<HistoryRow.RowWithBody> added, List<HistoryRow> removed) {
            this(added, removed, Collections.emptySortedMap());
        }

        public boolean isEmpty() {
            return added.isEmpty() && removed.isEmpty() && replaced.isEmpty();
        }
    }

    public ConfigOutcome apply(ConfigCommand command) {
        return switch (command) {
            case Publish publish -> publish(publish);
            case Remove remove -> remove(remove);
            case RemoveGray remove -> removeGray(remove);
            case ChangeSet set -> change(set);
            case CancelPublication cancel -> cancel(cancel.publication());
            case ConfigCommand.ReplaceContents replace -> replace(replace.replacements());
            case PurgeHistory purge -> {
                changed.addAll(configHistory.purge(purge.beforeMillis(), purge.keepMax()));
                yield done();
            }
            case TrimHistory trim -> {
                changed.addAll(configHistory.trim(trim.keepBytes(), trim.keepSize()));
                yield done();
            }
            case LimitCapacity limit -> limit(limit);
            case CreateNamespace create -> create(create);
            case UpdateNamespace update -> update(update);
            case RemoveNamespace remove -> {
                namespaces.remove(remove.namespace());
                yield done();
            }
        };
    }

    /**
     * Applies a command that the database has committed. {@code stamp} has the revision, the ids
     * and the time that the database assigned.
     */
    public ConfigOutcome apply(ConfigCommand command, CommitStamp stamp) {
        revision = stamp.revision() - 1;
        lastId = stamp.id() - 1;
        configHistory.continueAt(stamp.row());
        return apply(command.at(stamp.atMillis()));
    }

    public Snapshot snapshot() {
        return new Snapshot(
                new Snapshot.Counters(revision, lastId, configHistory.lastNumber()),
                List.copyOf(views.values()),
                configHistory.all(),
                namespaces(),
                new TreeMap<>(capacities),
                receipt);
    }

    /** Replaces the state with a snapshot. All old and new configurations are marked as changed. */
    public void restore(Snapshot snapshot) {
        changed.addAll(views.keySet());
        changed.addAll(configHistory.keys());
        views.clear();
        namespaces.clear();
        capacities.keySet().forEach(scope -> total.add(-scope.bytes()));
        snapshot.views().forEach(view -> views.put(view.key(), view));
        configHistory.restore(snapshot.history(), snapshot.counters().row());
        snapshot.namespaces()
                .forEach(definition -> namespaces.put(definition.namespace(), definition));
        capacities = snapshot.capacities();
        capacities.keySet().forEach(scope -> total.add(scope.bytes()));
        revision = snapshot.counters().revision();
        lastId = snapshot.counters().id();
        receipt = snapshot.receipt();
        changed.addAll(views.keySet());
        changed.addAll(configHistory.keys());
    }

    /** Marks a configuration as changed, so that {@link #drainChanged} returns it. */
    public void markChanged(ConfigKey key) {
        changed.addLast(key);
    }

    /**
     * Returns the configurations that changed since the last call, in the order of their last
     * writes. Readers see the changes in this order, so a writer can put files before their index.
     */
    public List<ConfigKey> drainChanged() {
        List<ConfigKey> keys = List.copyOf(changed);
        // clear() would take time in proportion to the capacity, which is large after a restore.
        changed = new LinkedHashSet<>();
        return keys;
    }

    /**
     * Returns the changes to the configuration history since the last call. This state does not
     * keep the contents of the returned rows, so the caller must store them.
     */
    public HistoryChange drainHistoryChange() {
        return configHistory.drain();
    }

    /**
     * Returns the current state of a configuration, or empty if it has neither a main version nor a
     * gray release.
     */
    public Optional<ConfigView> view(ConfigKey key) {
        return Optional.ofNullable(views.get(key));
    }

    /** Returns the history of a configuration, newest first. */
    public List<HistoryRow> history(ConfigKey key) {
        return configHistory.of(key);
    }

    /** Returns the memory that the state uses without the history, in bytes. */
    public long bytes() {
        return total.bytes();
    }

    /** Returns the memory that the history rows use, in bytes. */
    public long historyBytes() {
        return configHistory.bytes();
    }

    /** Returns the revision of the newest change, or 0 if nothing has changed yet. */
    public long revision() {
        return revision;
    }

    /**
     * Returns the total size of the old contents in the history, in bytes. These contents are
     * stored outside this object.
     */
    public long historySize() {
        return configHistory.size();
    }

    /** Returns the namespaces that were created explicitly, sorted by id. */
    public List<NamespaceDefinition> namespaces() {
        return List.copyOf(namespaces.values());
    }

    /** Returns the capacities that were set explicitly. */
    public Map<Capacity.Scope, Capacity> capacities() {
        return capacities;
    }

    /** Returns the reason why a change set cannot be applied now, or empty if it can be applied. */
    public Optional<Fault> refusal(ChangeSet set) {
        if (set.publication() != 0 && set.publication() <= receipt.number()) {
            return Optional.of(
                    ofPublication(
                            set.publication(),
                            new Phrase("the publication took too long, so it was cancelled")));
        }
        for (Map.Entry<ConfigKey, String> expected : set.expected().entrySet()) {
            String found = viewOf(expected.getKey()).versionMd5(Optional.empty());
            if (!found.equals(expected.getValue())) {
                return Optional.of(
                        new Fault.Conflict(expected.getKey(), expected.getValue(), found));
            }
        }
        return set.steps().stream()
                .filter(Publish.class::isInstance)
                .flatMap(step -> conflict((Publish) step).stream())
                .findFirst();
    }

    /**
     * Returns a {@code Conflict} fault if the compare-and-set condition of a publish command is not
     * met.
     */
    private Optional<Fault> conflict(Publish publish) {
        Optional<String> gray = publish.gray().map(GrayRelease.Rule::name);
        return publish.expected().flatMap(one -> one.conflict(viewOf(publish.key()), gray));
    }

    public PublicationReceipt receipt() {
        return receipt;
    }

    private ConfigOutcome change(ChangeSet set) {
        Optional<Fault> refusal = refusal(set);
        if (refusal.isPresent()) {
            return refused(refusal.get());
        }
        set.steps().forEach(this::apply);
        if (set.publication() != 0) {
            receipt = new PublicationReceipt(set.publication(), true);
        }
        return new ConfigOutcome.Done(revision);
    }

    private ConfigOutcome replace(Replacements replacements) {
        for (ConfigKey key : replacements.keys()) {
            ConfigView view = viewOf(key).map(replacements);
            set(key, view.formal(), view.grays());
            configHistory.replace(key, replacements);
        }
        return done();
    }

    private ConfigOutcome cancel(long publication) {
        if (receipt.equals(new PublicationReceipt(publication, true))) {
            return refused(ofPublication(publication, new Phrase("it has already been applied")));
        }
        if (publication > receipt.number()) {
            receipt = new PublicationReceipt(publication, false);
        }
        return done();
    }

    private static Fault ofPublication(long number, Phrase reason) {
        return new Fault.FailedPrecondition(
                Topic.REQUEST, new Phrase("publication"), Phrase.of(number), reason);
    }

    private ConfigOutcome limit(LimitCapacity limit) {
        SortedMap<Capacity.Scope, Capacity> now = new TreeMap<>(capacities);
        if (!now.containsKey(limit.scope())) {
            total.add(limit.bytes());
        }
        Capacity before = now.getOrDefault(limit.scope(), Capacity.STANDARD);
        now.put(limit.scope(), limit.update().of(before));
        capacities = Collections.unmodifiableSortedMap(now);
        return done();
    }

    private ConfigOutcome publish(Publish publish) {
        Optional<Fault> conflict = conflict(publish);
        if (conflict.isPresent()) {
            return refused(conflict.get());
        }
        ConfigView before = viewOf(publish.key());
        if (publish.gray().isPresent()) {
            publishGray(before, publish, publish.gray().get());
        } else {
            publishFormal(before, publish);
        }
        return done();
    }

    private void publishFormal(ConfigView before, Publish publish) {
        AuditStamp stamp = new AuditStamp(publish.author(), publish.atMillis());
        Optional<Configuration> old = before.formal();
        ConfigMetadata metadata =
                publish.metadata()
                        .mergedOver(old.map(Configuration::metadata).orElse(ConfigMetadata.NONE));
        Configuration fresh =
                new Configuration(
                        publish.key(),
                        old.map(Configuration::id).orElseGet(() -> ++lastId),
                        publish.content(),
                        metadata,
                        old.map(Configuration::created).orElse(stamp),
                        stamp);
        set(publish.key(), Optional.of(fresh), before.grays());
        record(old.isPresent() ? Operation.UPDATE : Operation.INSERT, old.orElse(fresh), stamp);
    }

    private void publishGray(ConfigView before, Publish publish, GrayRelease.Rule rule) {
        AuditStamp stamp = new AuditStamp(publish.author(), publish.atMillis());
        Optional<GrayRelease> old = before.gray(rule.name());
        GrayRelease fresh =
                new GrayRelease(
                        rule,
                        old.map(GrayRelease::id).orElseGet(() -> ++lastId),
                        publish.content(),
                        publish.metadata().app().orElse(old.map(GrayRelease::app).orElse("")),
                        old.map(GrayRelease::created).orElse(stamp),
                        stamp);
        List<GrayRelease> grays = without(before.grays(), rule.name());
        grays.add(fresh);
        set(publish.key(), before.formal(), grays);
        Operation operation = old.isPresent() ? Operation.UPDATE : Operation.INSERT;
        record(operation, publish.key(), old.orElse(fresh), stamp);
    }

    private ConfigOutcome remove(Remove remove) {
        ConfigView before = viewOf(remove.key());
        if (before.formal().isPresent()) {
            set(remove.key(), Optional.empty(), before.grays());
            AuditStamp stamp = new AuditStamp(remove.author(), remove.atMillis());
            record(Operation.DELETE, before.formal().get(), stamp);
        }
        return done();
    }

    private ConfigOutcome removeGray(RemoveGray remove) {
        ConfigView before = viewOf(remove.key());
        Optional<GrayRelease> old = before.gray(remove.name());
        if (old.isEmpty()) {
            return refused(
                    new Fault.NotFound(
                            new Phrase("gray version {name} of").with("name", remove.name()),
                            remove.key().toString()));
        }
        Optional<Fault> conflict =
                remove.expected().flatMap(one -> one.conflict(before, Optional.of(remove.name())));
        if (conflict.isPresent()) {
            return refused(conflict.get());
        }
        set(remove.key(), before.formal(), without(before.grays(), remove.name()));
        AuditStamp stamp = new AuditStamp(remove.author(), remove.atMillis());
        record(Operation.DELETE, remove.key(), old.get(), stamp);
        return done();
    }

    private ConfigOutcome create(CreateNamespace create) {
        Namespace namespace = create.namespace();
        if (namespace.isPublic() || namespaces.containsKey(namespace)) {
            return refused(
                    new Fault.FailedPrecondition(
                            Topic.NAMESPACE, namespace.id(), new Phrase("it exists already")));
        }
        long at = create.atMillis();
        namespaces.put(
                namespace,
                new NamespaceDefinition(namespace, create.name(), create.desc(), at, at));
        return done();
    }

    private ConfigOutcome update(UpdateNamespace update) {
        NamespaceDefinition old = namespaces.get(update.namespace());
        if (old == null) {
            return refused(new Fault.NotFound(Topic.NAMESPACE, update.namespace().id()));
        }
        namespaces.put(
                update.namespace(),
                new NamespaceDefinition(
                        update.namespace(),
                        update.name(),
                        update.desc(),
                        update.removed(),
                        old.createdMillis(),
                        update.atMillis()));
        return done();
    }

    private ConfigView viewOf(ConfigKey key) {
        return views.orElse(key, new ConfigView(key, Optional.empty(), List.of(), revision));
    }

    private void set(ConfigKey key, Optional<Configuration> formal, List<GrayRelease> grays) {
        changed.addLast(key);
        if (formal.isEmpty() && grays.isEmpty()) {
            views.remove(key);
        } else {
            views.put(key, new ConfigView(key, formal, grays, revision + 1));
        }
    }

    private void record(Operation operation, Configuration recorded, AuditStamp by) {
        HistoryRow.Body body =
                new HistoryRow.Body(recorded.key(), recorded.content(), recorded.metadata());
        record(operation, body, Optional.empty(), recorded.modified(), by);
    }

    private void record(Operation operation, ConfigKey key, GrayRelease recorded, AuditStamp by) {
        HistoryRow.Body body = new HistoryRow.Body(key, recorded.content(), ConfigMetadata.NONE);
        record(operation, body, Optional.of(recorded.rule()), recorded.modified(), by);
    }

    private void record(
            Operation operation,
            HistoryRow.Body body,
            Optional<GrayRelease.Rule> gray,
            AuditStamp published,
            AuditStamp by) {
        long number = configHistory.nextNumber();
        if (number == CommitStamp.NO_ROW) {
            return;
        }
        HistoryRow row =
                new HistoryRow(
                        number,
                        body.key(),
                        operation,
                        body.content().md5(),
                        body.content().type(),
                        body.size(),
                        body.metadata().withoutLargeSchema(),
                        gray,
                        published,
                        by);
        configHistory.record(new HistoryRow.RowWithBody(row, body));
    }

    private static List<GrayRelease> without(List<GrayRelease> grays, String name) {
        List<GrayRelease> others = new ArrayList<>(grays);
        others.removeIf(gray -> gray.rule().name().equals(name));
        return others;
    }

    private ConfigOutcome done() {
        return new ConfigOutcome.Done(++revision);
    }

    private static ConfigOutcome refused(Fault fault) {
        return new ConfigOutcome.Refused(fault);
    }
}
