package dev.pharos.server.state;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.CommitStamp;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.cluster.ClusterClock;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import dev.pharos.server.spi.store.ConfigReplica;
import dev.pharos.server.spi.store.Decryption;
import dev.pharos.server.spi.store.HistoryArchive;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The single writer of configurations and namespaces. It applies committed commands, saves the
 * history, publishes new views to readers and to the push dispatcher, and then completes the
 * commands.
 *
 * <p>Commands arrive in log order. Any thread can read the views without a lock.
 */
public final class ConfigStateMachine implements ConfigReplica {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigStateMachine.class);

    /** A smaller content fits into a gRPC message, whatever its characters are. */
    private static final int LARGE_BYTES = 1 << 20;

    private final ConfigState state = new ConfigState();
    private final PushDispatcher dispatcher;
    private final ConfigHistoryStore configHistoryStore;
    private final SingleWriterQueue queue;
    private final ClusterClock clock;
    private final LateRows lateRows;
    private final Map<ConfigKey, EncodedValue<ConfigView>> views = new ConcurrentHashMap<>();

    /**
     * The same views in the order of their keys. Lookups use the faster hash map. Only the writer
     * changes the two maps, and any thread can read them without a lock.
     */
    private final NavigableMap<ConfigKey, EncodedValue<ConfigView>> ordered =
            new ConcurrentSkipListMap<>();

    private final Map<ConfigKey, List<HistoryRow>> history = new ConcurrentHashMap<>();

    /** The views of the {@code cipher-} configurations before decryption. */
    private final Map<ConfigKey, ConfigView> storedCiphers = new ConcurrentSkipListMap<>();

    /** Views of the configurations that have gray releases. */
    private final Map<ConfigKey, ConfigView> withGrays = new ConcurrentSkipListMap<>();

    /** Views of the configurations with a content of more than {@link #LARGE_BYTES}. */
    private final Map<ConfigKey, ConfigView> withLargeContents = new ConcurrentSkipListMap<>();

    private volatile Decryption decryption = (_, content) -> content;
    private volatile long revision;

    private final Map<Namespace, FormalVersions> formal = new ConcurrentHashMap<>();
    private long formalIdsRevision;

    private volatile List<NamespaceDefinition> namespaces = List.of();
    private volatile long bytes;
    private volatile long historyBytes;
    private volatile long historySize;
    private volatile Map<Capacity.Scope, Capacity> capacities = Map.of();
    private volatile boolean announcing = true;
    private volatile Consumer<ConfigView> onReplaced = _ -> {};
    private volatile CatchUpStatus catchUp = CatchUpStatus.CAUGHT_UP;

    public ConfigStateMachine(
            NodeRuntime runtime,
            StateSettings settings,
            PushDispatcher dispatcher,
            ConfigHistoryStore configHistoryStore) {
        this.dispatcher = dispatcher;
        this.clock = new ClusterClock(runtime);
        this.lateRows = new LateRows(clock);
        this.configHistoryStore = configHistoryStore;
        this.queue =
                new SingleWriterQueue(
                        "config", settings.queueCapacity(), runtime.loop("config"), this::publish);
    }

    /** Turns notifications and log lines about changes on or off. They are on by default. */
    void announceChanges(boolean isOn) {
        announcing = isOn;
        if (isOn) {
            LOG.info(
                    "loaded {} configurations, {} with a history, {} namespaces",
                    views.size(),
                    history.size(),
                    namespaces.size());
        }
    }

    /**
     * Sets the listener that gets the former view whenever a content changes or is removed. The
     * listener runs before clients are notified, and must not block.
     */
    public void setReplacedListener(Consumer<ConfigView> listener) {
        onReplaced = listener;
    }

    /** Sets the status that reports whether the local state is up to date. */
    public void setCatchUpStatus(CatchUpStatus status) {
        catchUp = status;
    }

    public CatchUpStatus catchUpStatus() {
        return catchUp;
    }

    /**
     * Throws a {@code FaultException} if this node has not caught up yet. See {@link
     * CatchUpStatus#requireCaughtUp}.
     */
    public void requireCaughtUp() {
        catchUp.requireCaughtUp();
    }

    /**
     * Sets the function that decrypts {@code cipher-} configurations. It is also applied to all
     * {@code cipher-} configurations that are already stored.
     */
    public CompletionStage<Void> decryptWith(Decryption mapping) {
        return queue.deliverVoid(
                () -> {
                    decryption = mapping;
                    List.copyOf(storedCiphers.keySet()).forEach(state::markChanged);
                });
    }

    @Override
    public Decryption decryption() {
        return decryption;
    }

    /** Returns the {@code cipher-} configurations as they are stored, without decrypting them. */
    public Map<ConfigKey, ConfigView> storedCiphers() {
        return Collections.unmodifiableMap(storedCiphers);
    }

    /** Applies a committed command. */
    public CompletionStage<ConfigOutcome> committed(ConfigCommand command) {
        return queue.deliver(() -> state.apply(command));
    }

    /**
     * Applies a committed command, using the revision and the ids that the database has assigned to
     * it.
     */
    CompletionStage<ConfigOutcome> committed(ConfigCommand command, CommitStamp stamp) {
        return queue.deliver(() -> state.apply(command, stamp));
    }

    /**
     * Runs the task {@code commits}. All commands that this task submits are applied as one batch.
     */
    void batch(Runnable commits) {
        queue.batch(commits);
    }

    @Override
    public CompletionStage<ConfigState.Snapshot> snapshot() {
        return queue.deliver(state::snapshot);
    }

    @Override
    public CompletionStage<Boolean> has(Map<ConfigKey, String> md5s) {
        Function<ConfigKey, String> stored =
                key ->
                        state.view(key)
                                .flatMap(ConfigView::formal)
                                .map(one -> one.content().md5())
                                .orElse(ConfigContent.NO_MD5);
        return queue.deliver(
                () ->
                        md5s.keySet().stream()
                                .allMatch(key -> stored.apply(key).equals(md5s.get(key))));
    }

    @Override
    public CompletionStage<Long> restore(ConfigState.Snapshot snapshot) {
        return queue.deliver(
                () -> {
                    state.restore(snapshot);
                    lateRows.forgetAfter(snapshot.counters().row());
                    return snapshot.counters().revision();
                });
    }

    /**
     * Runs a search and returns its result. Throws a {@code FaultException} if this node is too far
     * behind to trust the result. See {@link CatchUpStatus#findConclusively}.
     */
    public <T> Optional<T> findConclusively(Supplier<Optional<T>> search) {
        return catchUp.findConclusively(search);
    }

    /**
     * Returns true if this node does not have the configuration and may be behind the cluster. In
     * that case, the configuration may still exist on other nodes.
     */
    public boolean mayBeMissing(ConfigKey key) {
        return catchUp.whyNotFoundIsUnsafe().isPresent() && find(key).isEmpty();
    }

    /**
     * Returns the current view of a configuration, or empty if it has neither a main version nor a
     * gray release.
     */
    public Optional<EncodedValue<ConfigView>> find(ConfigKey key) {
        return Optional.ofNullable(views.get(key));
    }

    /** Works like {@link #find}, but returns the view without its cached encodings. */
    public Optional<ConfigView> view(ConfigKey key) {
        return find(key).map(EncodedValue::value);
    }

    /** Returns the main version of a configuration. */
    public Optional<Configuration> formal(ConfigKey key) {
        return view(key).flatMap(ConfigView::formal);
    }

    /** Returns the main version of the configuration with this id. */
    public Optional<Configuration> formal(long id) {
        return formal.values().stream()
                .flatMap(versions -> versions.byId().get(id).stream())
                .findFirst();
    }

    /** Returns the configurations of a namespace, without their gray releases. */
    public FormalVersions formal(Namespace namespace) {
        return formal.getOrDefault(namespace, FormalVersions.NONE);
    }

    /** Returns the configurations of a group, without their gray releases, ordered by data id. */
    public List<Configuration> formal(Namespace namespace, String group) {
        ConfigKey end = new ConfigKey(namespace, group + '\0', "");
        return ordered.subMap(new ConfigKey(namespace, group, ""), end).values().stream()
                .flatMap(view -> view.value().formal().stream())
                .toList();
    }

    /** Returns the configurations of a namespace, ordered by group and data id. */
    public Collection<EncodedValue<ConfigView>> configs(Namespace namespace) {
        ConfigKey end = new ConfigKey(new Namespace(namespace.id() + '\0'), "", "");
        return ordered.subMap(new ConfigKey(namespace, "", ""), end).values();
    }

    /** Returns the number of configurations. */
    public int count() {
        return views.size();
    }

    /** Returns all configurations, ordered by namespace, group and data id. */
    public Collection<EncodedValue<ConfigView>> configs() {
        return ordered.values();
    }

    /**
     * Returns the configurations that have gray releases, ordered by namespace, group and data id.
     */
    public Collection<ConfigView> withGrays() {
        return Collections.unmodifiableCollection(withGrays.values());
    }

    /** Returns the configurations that may be too large for a gRPC message, ordered by name. */
    public Collection<ConfigView> withLargeContents() {
        return Collections.unmodifiableCollection(withLargeContents.values());
    }

    /** Returns the history rows of all configurations, in no particular order. */
    public Stream<HistoryRow> historyRows() {
        return history.values().stream().flatMap(List::stream);
    }

    /** Returns the history of a configuration, newest first. */
    public List<HistoryRow> history(ConfigKey key) {
        return history.getOrDefault(key, List.of());
    }

    public ClusterClock clock() {
        return clock;
    }

    @Override
    public long changeMillis(long databaseMillis) {
        return Math.floorDiv(clock.correct(databaseMillis), 1_000) * 1_000;
    }

    public LateRows lateRows() {
        return lateRows;
    }

    /** Returns the archive, which has the rows that do not fit into memory. */
    public Optional<HistoryArchive> historyArchive() {
        return configHistoryStore.archive();
    }

    /**
     * Returns a history row with its content and metadata. This method may block or fail in the
     * same way as {@link ConfigHistoryStore#load}.
     */
    public Optional<HistoryRow.RowWithBody> historyRow(long number) {
        Optional<HistoryRow.Body> body = configHistoryStore.load(number);
        if (body.isEmpty() && historyRows().anyMatch(row -> row.number() == number)) {
            throw FaultException.unavailable(
                    new Phrase("the content of history entry {number} is lost")
                            .with("number", number),
                    new Phrase(
                            "other entries can still be read, and a backup may contain"
                                    + " the lost content"));
        }
        return body.flatMap(found -> withBody(number, found));
    }

    private Optional<HistoryRow.RowWithBody> withBody(long number, HistoryRow.Body body) {
        // Check that the history row still exists. The store may still return the content of a
        // removed row, because it deletes contents with a delay.
        return history(body.key()).stream()
                .filter(row -> row.number() == number)
                .findFirst()
                .or(() -> archived(body.key(), number))
                .map(row -> new HistoryRow.RowWithBody(row, decrypted(body)));
    }

    private Optional<HistoryRow> archived(ConfigKey key, long number) {
        List<HistoryRow> found = new ArrayList<>();
        Consumer<HistoryRow> select =
                row -> {
                    if (row.number() == number) {
                        found.add(row);
                    }
                };
        historyArchive().ifPresent(archive -> archive.scan(key, select));
        return found.stream().findFirst();
    }

    /** Decrypts the body of a history row. Throws a {@code FaultException} if that fails. */
    public HistoryRow.Body decrypted(HistoryRow.Body body) {
        ConfigContent content = decryption.apply(body.key(), body.content());
        return body.with(content.requireReadable());
    }

    /** Returns the memory that the state uses without the history, in bytes. */
    @Override
    public long bytes() {
        return bytes;
    }

    /** Returns the memory that the history rows use, in bytes. The old contents are not counted. */
    public long historyBytes() {
        return historyBytes;
    }

    /** Returns the revision of the newest change, or 0 if nothing has changed yet. */
    public long revision() {
        return revision;
    }

    /** Returns the total size of the old contents in the history, in memory or on disk. */
    public long historySize() {
        return historySize;
    }

    /** Returns the namespaces that were created explicitly, ordered by id. */
    public List<NamespaceDefinition> namespaces() {
        return namespaces;
    }

    /** Returns the capacity of a group or namespace. */
    public Capacity capacity(Capacity.Scope scope) {
        return capacities.getOrDefault(scope, Capacity.STANDARD);
    }

    private void publish() {
        HistoryChange past = state.drainHistoryChange();
        if (!past.isEmpty()) {
            configHistoryStore.save(past);
        }
        revision = state.revision();
        namespaces = state.namespaces();
        bytes = state.bytes();
        historyBytes = state.historyBytes();
        historySize = state.historySize();
        capacities = state.capacities();
        if (announcing) {
            past.added().forEach(one -> lateRows.add(one.row()));
        }
        state.drainChanged().forEach(this::publish);
        if (announcing) {
            past.added().stream()
                    .map(HistoryRow.RowWithBody::row)
                    .filter(HistoryGap::isChange)
                    .forEach(this::log);
        }
    }

    private void publish(ConfigKey key) {
        Optional<ConfigView> before = view(key);
        Optional<ConfigView> now = state.view(key);
        if (key.isCipher()) {
            index(storedCiphers, key, now);
            now = now.map(stored -> stored.map(decryption));
        }
        Optional<EncodedValue<ConfigView>> published = now.map(EncodedValue::new);
        index(views, key, published);
        index(ordered, key, published);
        index(withGrays, key, now.filter(view -> !view.grays().isEmpty()));
        index(withLargeContents, key, now.filter(ConfigStateMachine::hasLargeContent));
        index(history, key, Optional.of(state.history(key)).filter(rows -> !rows.isEmpty()));
        publishFormal(
                key.namespace(),
                before.flatMap(ConfigView::formal),
                now.flatMap(ConfigView::formal));
        boolean isSame =
                before.isPresent()
                        ? now.filter(before.get()::hasSameContent).isPresent()
                        : now.isEmpty();
        if (announcing && !isSame) {
            before.ifPresent(onReplaced);
            dispatcher.changed(key);
            boolean existed = before.flatMap(ConfigView::formal).isPresent();
            boolean exists = now.flatMap(ConfigView::formal).isPresent();
            if (existed != exists) {
                dispatcher.configPatterns().changed(key, exists);
            }
        }
    }

    private void publishFormal(
            Namespace namespace, Optional<Configuration> before, Optional<Configuration> now) {
        if (before.equals(now)) {
            return;
        }
        ImmutableTreeMap<Long, Configuration> all = formal(namespace).byId();
        if (!before.map(Configuration::id).equals(now.map(Configuration::id))) {
            formalIdsRevision++;
            if (before.isPresent()) {
                all = all.without(before.get().id());
            }
        }
        if (now.isPresent()) {
            all = all.with(now.get().id(), now.get());
        }
        if (all.isEmpty()) {
            formal.remove(namespace);
        } else {
            formal.put(namespace, new FormalVersions(all, formalIdsRevision));
        }
    }

    /**
     * Logs a change and its author. Every node logs every change. If a batch changes a
     * configuration several times, each line shows the final md5.
     */
    private void log(HistoryRow row) {
        String gray = row.gray().map(GrayRelease.Rule::name).orElse("");
        String now =
                state.view(row.key())
                        .flatMap(
                                view ->
                                        view.content(
                                                Optional.of(gray).filter(name -> !name.isEmpty())))
                        .map(ConfigContent::md5)
                        .orElse("-");
        Author author = row.changed().author();
        LOG.info(
                "{} config={}{} md5={} was={} by={}{}{}",
                row.operation() == HistoryRow.Operation.DELETE ? "removed" : "published",
                row.key(),
                gray.isEmpty() ? "" : " gray=" + gray,
                now,
                row.operation() == HistoryRow.Operation.INSERT ? "-" : row.md5(),
                author.ip(),
                author.user().isEmpty() ? "" : " user=" + author.user(),
                author.connectionIp().equals(author.ip()) ? "" : " via=" + author.connectionIp());
    }

    /** Sets the entry of a configuration, or removes it if {@code value} is empty. */
    private static <V> void index(Map<ConfigKey, V> index, ConfigKey key, Optional<V> value) {
        value.ifPresentOrElse(present -> index.put(key, present), () -> index.remove(key));
    }

    private static boolean hasLargeContent(ConfigView view) {
        // The first comparison is much cheaper, and decides nearly every case.
        return view.bytes() > LARGE_BYTES
                && view.contents().stream().anyMatch(one -> one.bytes() > LARGE_BYTES);
    }

    /** Returns the namespaces that contain configurations, even if nobody has created them. */
    public Set<Namespace> namespacesInUse() {
        return Set.copyOf(formal.keySet());
    }
}
