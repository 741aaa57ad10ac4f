package dev.pharos.server.service.config;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.NamespaceReads;
import dev.pharos.server.service.Page;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Publishes, reads, removes and watches configurations for all client protocols. All changes go
 * through {@link ConfigEditor}.
 *
 * <p>Fails: every stage with {@code FaultException}; methods that only read throw it until this
 * node has caught up. Thread: any; never blocks, except for {@link #historyRow}.
 */
public final class ConfigService {
    private final NodeRuntime runtime;
    private final ConfigValidator validator;
    private final ConfigEditor editor;
    private final ConfigWriter writer;
    private final ConfigStateMachine stateMachine;
    private final NamespaceReads reads = new NamespaceReads();
    private final PushDispatcher dispatcher;
    private final SearchCache searches;

    public ConfigService(ConfigEditor editor, PushDispatcher dispatcher) {
        this.runtime = editor.runtime();
        this.validator = editor.rules().validator();
        this.editor = editor;
        this.writer = editor.writer();
        this.stateMachine = editor.rules().stateMachine();
        this.dispatcher = dispatcher;
        this.searches = new SearchCache(stateMachine);
    }

    /** Unit: bytes of UTF-8. */
    public int contentMaxBytes() {
        return validator.contentMaxBytes();
    }

    public ConfigEditor editor() {
        return editor;
    }

    /** Writes an edit in the caller's own name. */
    public CompletionStage<Void> write(Caller caller, ConfigEdit edit) {
        return editor.write(caller, edit, ConfigEditor.Options.STANDARD);
    }

    /**
     * Changes the description and the tags of the formal version; absent ones keep their value.
     * Fails: {@code NotFound}.
     */
    public CompletionStage<Void> updateMetadata(
            Caller caller, ConfigKey key, Optional<String> desc, Optional<List<String>> tags) {
        Optional<String> none = Optional.empty();
        ConfigMetadata change = new ConfigMetadata(none, tags, desc, none, none, none);
        return write(caller, new ConfigEdit.Patch(key, none, none, none, change, Optional.empty()));
    }

    /**
     * Removes the formal version and keeps the gray releases, as Nacos does. It has no effect if
     * there is no formal version.
     */
    public CompletionStage<Void> remove(Caller caller, ConfigKey key) {
        return write(caller, new ConfigEdit.Remove(key, Optional.empty(), true));
    }

    /**
     * Removes the formal versions with these ids; one that does not exist is no error. Removes none
     * unless the caller may remove all.
     */
    public CompletionStage<Void> removeAll(Caller caller, List<Long> ids) {
        List<Configuration> found = ids.stream().flatMap(id -> byId(id).stream()).toList();
        for (Configuration config : found) {
            if (!writer.access().permits(caller, Action.WRITE, Resource.of(config.key()))) {
                throw new FaultException(
                        new Fault.Denied("change", "configuration " + config.id()));
            }
            writer.guard().admit(caller, config.key());
        }
        CompletionStage<Void> removed = CompletableFuture.completedStage(null);
        for (Configuration config : found) {
            removed = removed.thenCombine(remove(caller, config.key()), (_, _) -> null);
        }
        return removed;
    }

    /** Removes the gray release by address. Fails: {@code NotFound}. */
    public CompletionStage<Void> removeBeta(Caller caller, ConfigKey key) {
        return write(caller, new ConfigEdit.StopGray(key, GrayRelease.AddressRule.NAME));
    }

    /**
     * Removes the gray release for a tag; no effect if there is none. Source: Nacos 2.5.1, which
     * refuses only the removal of an absent beta version (golden 20-config-v1-basic).
     */
    public CompletionStage<Void> removeTag(Caller caller, ConfigKey key, String tag) {
        return write(caller, new ConfigEdit.StopGray(key, grayName(key, tag)))
                .exceptionallyCompose(
                        failure ->
                                StageFailures.is(Fault.NotFound.class, failure)
                                        ? CompletableFuture.completedStage(null)
                                        : CompletableFuture.failedStage(failure));
    }

    /**
     * Nacos 2.5 looks gray releases up by name, so the name of the release by address is a valid
     * tag too.
     */
    private String grayName(ConfigKey key, String tag) {
        String name = GrayRelease.TagRule.nameOf(tag);
        boolean isBeta =
                tag.equals(GrayRelease.AddressRule.NAME)
                        && stateMachine
                                .find(key)
                                .flatMap(view -> view.value().gray(name))
                                .isEmpty();
        return isBeta ? tag : name;
    }

    /**
     * Returns the current configuration; empty if it has neither a formal version nor gray
     * releases.
     */
    public Optional<EncodedValue<ConfigView>> find(Caller caller, ConfigKey key) {
        writer.access().requireRead(caller, key);
        return stateMachine.findConclusively(() -> stateMachine.find(key));
    }

    /**
     * Returns the version that a reader gets. Fails: throws {@code Invalid} for an impossible name.
     */
    public Optional<ConfigView.SelectedVersion> select(
            Caller caller, ConfigKey key, ConfigReader reader) {
        writer.access().requireRead(caller, key);
        reads.record(key.namespace(), caller);
        Optional<Fault> fault =
                validator
                        .key(key)
                        .or(
                                () ->
                                        reader.tag()
                                                .filter(_ -> reader.requiresTag())
                                                .flatMap(validator::tag));
        if (fault.isPresent()) {
            throw new FaultException(fault.get());
        }
        return stateMachine.findConclusively(
                () -> stateMachine.find(key).flatMap(view -> view.value().select(reader)));
    }

    /**
     * Configuration that a client listens to, spelt as in its request. Responses must use the same
     * spelling, or the client does not find its listener.
     *
     * @param tenant the namespace; absent if the client did not send it
     * @param md5 of the content that the client has; empty if it has none
     */
    public record ListenedConfig(String dataId, String group, Optional<String> tenant, String md5) {
        /** Exceeds the length of all valid names with an md5. */
        public static final int LENGTH_MAX = 640;

        /** Interns the texts, because thousands of clients listen to the same configurations. */
        public static ListenedConfig of(
                String dataId, String group, Optional<String> tenant, String md5) {
            return new ListenedConfig(
                    dataId.intern(), group.intern(), tenant.map(String::intern), md5.intern());
        }

        public ConfigKey key() {
            return new ConfigKey(Namespace.of(tenant.orElse("")), group, dataId);
        }

        /** Unit: characters. */
        public int length() {
            return dataId.length() + group.length() + tenant.orElse("").length() + md5.length();
        }
    }

    /**
     * Returns the configurations of which this reader would now get a different content, or none.
     *
     * <p>A client that comes from another node may have a newer version than this node. So if the
     * client's md5 is not in the history here, this node first catches up; otherwise the client
     * would go back to an older version. Fails: as the log's barrier, if it cannot catch up; not
     * for a client without content, which gets what is known here.
     */
    public CompletionStage<List<ListenedConfig>> findChanged(
            Caller caller, List<ListenedConfig> requested, ConfigReader reader) {
        stateMachine.requireCaughtUp();
        List<ListenedConfig> held = readable(caller, requested);
        List<ListenedConfig> changed = findDiffering(held, reader);
        return changed.stream().allMatch(this::isFormerVersion)
                ? CompletableFuture.completedStage(changed)
                : writer.barrier()
                        .exceptionallyCompose(
                                failure ->
                                        ignoreBarrierFailure(failure, findDiffering(held, reader)))
                        .thenApply(_ -> findDiffering(held, reader));
    }

    /** Leaves out what the caller may not read. Fails: {@code Denied} if that is all. */
    private List<ListenedConfig> readable(Caller caller, List<ListenedConfig> requested) {
        List<ListenedConfig> readable =
                requested.stream().filter(one -> isReadable(caller, one.key())).toList();
        if (readable.isEmpty() && !requested.isEmpty()) {
            writer.access().requireRead(caller, requested.getFirst().key());
        }
        return readable;
    }

    private boolean isReadable(Caller caller, ConfigKey key) {
        return writer.access().permits(caller, Action.READ, Resource.of(key));
    }

    /**
     * Handles the failure of the barrier: it only matters for a client whose version is unknown
     * here.
     */
    private CompletionStage<Void> ignoreBarrierFailure(
            Throwable failure, List<ListenedConfig> changed) {
        return changed.stream().allMatch(one -> one.md5().isEmpty() || isFormerVersion(one))
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(failure);
    }

    private List<ListenedConfig> findDiffering(List<ListenedConfig> held, ConfigReader reader) {
        return held.stream().filter(one -> differs(one, reader)).toList();
    }

    /**
     * A client that was told of a content which cannot be decrypted would ask for it without a
     * pause.
     */
    private boolean differs(ListenedConfig held, ConfigReader reader) {
        return stateMachine
                .find(held.key())
                .flatMap(view -> view.value().select(reader))
                .map(ConfigView.SelectedVersion::content)
                .map(content -> content.isReadable() && !content.md5().equals(held.md5()))
                .orElseGet(() -> !held.md5().equals(ConfigContent.NO_MD5));
    }

    /**
     * Returns whether a content that is not the current one is in the history. Unknown as long as
     * the configuration itself may only be missing here.
     */
    private boolean isFormerVersion(ListenedConfig held) {
        return !stateMachine.mayBeMissing(held.key())
                && stateMachine.history(held.key()).stream()
                        .anyMatch(row -> row.md5().equals(held.md5()));
    }

    /**
     * Notifies {@code channel} of changes from now on. Call {@link #findChanged} before and after
     * this: before, so that a notification is newer than what the client has; after, so that no
     * change in between is missed. Has no effect for a configuration that the caller may not read.
     */
    public void watch(Caller caller, ConfigKey key, PushChannel channel) {
        stateMachine.requireCaughtUp();
        if (isReadable(caller, key)) {
            dispatcher.watch(key, channel);
        }
    }

    /**
     * Notes that a polling client is told of changes, so that it is missed until it polls again.
     */
    public void told(Subscriber client, List<ListenedConfig> changed) {
        changed.forEach(one -> dispatcher.answeredPolls().told(one.key(), client, one.md5()));
    }

    /** Notes that a client polls, and returns the configurations for which it has been missed. */
    public Set<ConfigKey> returned(Subscriber client, List<ListenedConfig> lines) {
        return lines.stream()
                .map(ListenedConfig::key)
                .filter(key -> dispatcher.answeredPolls().returned(key, client))
                .collect(Collectors.toUnmodifiableSet());
    }

    public void unwatch(ConfigKey key, PushChannel channel) {
        dispatcher.unwatch(key, channel);
    }

    /** Removes a listener with all that it watches. */
    public void removeChannel(PushChannel channel) {
        dispatcher.removeChannel(channel);
    }

    /**
     * Completes once this node has applied everything that was acknowledged before, so that a
     * change that depends on the current content can be made here. Fails: as the log.
     */
    public CompletionStage<Void> catchUp() {
        return writer.barrier();
    }

    /** Returns the matching formal versions, ordered by id. */
    public Page<Configuration> search(Caller caller, ConfigSearch search, Page.Request page) {
        stateMachine.requireCaughtUp();
        return Page.of(readable(caller, search.namespace(), searches.find(search)), page);
    }

    /** Returns the configurations with matching names that have only gray releases. */
    public List<ConfigView> searchGrayOnly(Caller caller, ConfigSearch search) {
        Predicate<ConfigKey> names = search.nameMatcher();
        return stateMachine.configs(search.namespace()).stream()
                .map(EncodedValue::value)
                .filter(view -> view.formal().isEmpty())
                .filter(view -> names.test(view.key()) && isReadable(caller, view.key()))
                .toList();
    }

    public NamespaceReads reads() {
        return reads;
    }

    /** Returns the formal version with an id from a search result. */
    public Optional<Configuration> findById(Caller caller, long id) {
        Optional<Configuration> found = byId(id);
        found.ifPresent(config -> requireRead(caller, config.key(), "configuration " + id));
        return found;
    }

    /** Refuses in the caller's own words, since it may not learn the name behind a number. */
    private void requireRead(Caller caller, ConfigKey key, String requested) {
        if (!isReadable(caller, key)) {
            throw new FaultException(new Fault.Denied("read", requested));
        }
    }

    /** Returns a configuration in the form that is stored, whose md5 the history has. */
    Optional<ConfigView> findStored(Caller caller, ConfigKey key) {
        return find(caller, key)
                .map(view -> stateMachine.storedCiphers().getOrDefault(key, view.value()));
    }

    /** Returns the formal version that a publish would replace. Needs the right to change it. */
    Optional<Configuration> findReplaced(Caller caller, ConfigKey key) {
        writer.access().requireWrite(caller, key);
        return stateMachine
                .findConclusively(() -> stateMachine.find(key))
                .flatMap(view -> view.value().formal());
    }

    private List<Configuration> readable(
            Caller caller, Namespace namespace, List<Configuration> found) {
        return writer.access()
                .readable(
                        caller,
                        Resource.configs(namespace),
                        found,
                        config -> Resource.of(config.key()));
    }

    private Optional<Configuration> byId(long id) {
        return stateMachine.findConclusively(() -> stateMachine.formal(id));
    }

    /** Returns the history of a configuration, newest first. */
    public List<HistoryRow> history(Caller caller, ConfigKey key) {
        writer.access().requireRead(caller, key);
        return history(key);
    }

    private List<HistoryRow> history(ConfigKey key) {
        stateMachine.requireCaughtUp();
        return stateMachine.history(key);
    }

    /**
     * Returns a history row with its body. Blocks.
     *
     * <p>Fails: throws {@code Unavailable} if the content cannot be read.
     */
    public Optional<HistoryRow.RowWithBody> historyRow(Caller caller, long number) {
        Optional<HistoryRow.RowWithBody> found = historyRow(number);
        found.ifPresent(row -> requireRead(caller, row.body().key(), "history row " + number));
        return found;
    }

    private Optional<HistoryRow.RowWithBody> historyRow(long number) {
        return stateMachine.findConclusively(() -> stateMachine.historyRow(number));
    }

    /**
     * Returns a history row with its body. Blocks.
     *
     * <p>Fails: {@code FailedPrecondition}, thrown, for a row of another configuration; the message
     * does not name that one, since the caller may have no right to know it.
     */
    public Optional<HistoryRow.RowWithBody> historyRow(Caller caller, ConfigKey key, long number) {
        writer.access().requireRead(caller, key);
        Optional<HistoryRow.RowWithBody> past = historyRow(number);
        if (past.isPresent() && !past.get().body().key().equals(key)) {
            throw foreign("history row " + number, key);
        }
        return past;
    }

    /**
     * Returns the content before the last change of the configuration with this id. Blocks. Fails:
     * like {@link #historyRow(Caller, ConfigKey, long)}.
     */
    public Optional<HistoryRow.RowWithBody> previous(Caller caller, ConfigKey key, long id) {
        writer.access().requireRead(caller, key);
        Optional<Configuration> config = byId(id);
        if (config.isPresent() && !config.get().key().equals(key)) {
            throw foreign("configuration " + id, key);
        }
        return config.flatMap(
                _ ->
                        history(key).stream()
                                .filter(row -> row.gray().isEmpty())
                                .filter(row -> row.operation() == HistoryRow.Operation.UPDATE)
                                .findFirst()
                                .flatMap(row -> historyRow(row.number())));
    }

    private static FaultException foreign(String subject, ConfigKey requested) {
        return new FaultException(
                new Fault.Denied("read", subject + ": it is not of " + requested));
    }

    /** Returns all configurations of a namespace, in the order of their ids. */
    public List<Configuration> all(Caller caller, Namespace namespace) {
        stateMachine.requireCaughtUp();
        return readable(
                caller,
                namespace,
                searches.find(
                        new ConfigSearch(namespace, "", "", "", List.of(), List.of(), false)));
    }

    /**
     * Removes history rows that are older than {@code kept}, and all but the newest {@code keepMax}
     * of each configuration.
     */
    public CompletionStage<Void> purgeHistory(Duration kept, int keepMax) {
        long now = runtime.millis();
        return writer.append(new PurgeHistory(now - kept.toMillis(), keepMax, now));
    }
}
