package dev.pharos.server.service.config;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.NamespaceReads;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.edit.ConfigEditor;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.config.listen.ListenLog;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.log.CatchUpStatus;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Publishes, reads, searches and removes configurations for all client protocols. All changes go
 * through {@link ConfigEditor}.
 *
 * <p>Errors are reported as a {@code FaultException}, which fails the returned stage or is thrown
 * by methods without a stage. Reads fail until this node has caught up. The class is thread-safe
 * and never blocks.
 */
public final class ConfigService {

    private final ConfigValidator validator;
    private final ConfigEditor editor;
    private final ConfigLog log;
    private final ConfigStateMachine stateMachine;
    private final NamespaceReads reads = new NamespaceReads();
    private final ConfigListenService listeners;
    private final ConfigHistoryService history;
    private final SearchCache searches;
    private final ListenLog periods;

    public ConfigService(ConfigEditor editor, PushDispatcher dispatcher, Holds holds) {

        this.validator = editor.rules().validator();
        this.editor = editor;
        this.log = editor.log();
        this.stateMachine = editor.rules().stateMachine();
        this.listeners = new ConfigListenService(log, stateMachine, dispatcher, holds);
        this.history = new ConfigHistoryService(editor.runtime(), log, stateMachine);
        this.searches = new SearchCache(stateMachine);
        this.periods = new ListenLog(editor.runtime(), stateMachine, this::mayRead);
    }

    /** Returns the maximum size of a content, in bytes of UTF-8. */
    public int contentMaxBytes() {
        return validator.contentMaxBytes();
    }

    public ConfigListenService listeners() {
        return listeners;
    }

    public ConfigHistoryService history() {
        return history;
    }

    public ListenLog periods() {
        return periods;
    }

    public ConfigEditor editor() {
        return editor;
    }

    /** Writes an edit with the caller as its author. */
    public CompletionStage<Void> write(Caller caller, ConfigEdit edit) {
        return editor.write(caller, edit, ConfigEditor.Options.STANDARD);
    }

    /**
     * Changes the description and the tags of the main (non-gray) version. An absent argument keeps
     * the current value. Fails with {@code NotFound} if there is no main version.
     */
    public CompletionStage<Void> updateMetadata(
            Caller caller, ConfigKey key, Optional<String> desc, Optional<List<String>> tags) {
        Optional<String> none = Optional.empty();
        ConfigMetadata change = ConfigMetadata.of(none, tags, desc);
        return write(caller, new ConfigEdit.Patch(key, none, none, none, change, Optional.empty()));
    }

    /**
     * Removes the main version and keeps the gray releases, as Nacos does. It has no effect if
     * there is no main version.
     */
    public CompletionStage<Void> remove(Caller caller, ConfigKey key) {
        return write(caller, new ConfigEdit.Remove(key, Optional.empty(), true));
    }

    /**
     * Returns the removals of the configurations with these ids, and ignores unknown ids. Throws a
     * {@code Denied} fault unless the caller may remove all of them.
     *
     * @param namespace if present, the ids of other namespaces count as unknown
     */
    public List<ConfigEdit.Remove> selectForRemoval(
            Caller caller, List<Long> ids, Optional<Namespace> namespace) {
        List<Configuration> found =
                ids.stream()
                        .flatMap(id -> byId(id).stream())
                        .filter(config -> config.isIn(namespace))
                        .toList();
        for (Configuration config : found) {
            if (!log.access().permits(caller, Action.WRITE, Resource.of(config.key()))) {
                throw FaultException.denied(
                        new Phrase("change"),
                        new Phrase("configuration {id}").with("id", config.id()));
            }
            log.guard().admit(caller, config.key());
        }
        return found.stream()
                .map(Configuration::key)
                .distinct()
                .map(key -> new ConfigEdit.Remove(key, Optional.empty(), true))
                .toList();
    }

    /** Makes several removals. Each has its own write, unless the caller expects their versions. */
    public CompletionStage<Void> removeAll(Caller caller, List<ConfigEdit.Remove> edits) {
        if (!caller.expected().isAny()) {
            return editor.write(
                    caller, List.<ConfigEdit>copyOf(edits), ConfigEditor.Options.STANDARD);
        }
        CompletionStage<Void> removed = CompletableFuture.completedStage(null);
        for (ConfigEdit edit : edits) {
            removed = removed.thenCombine(write(caller, edit), (_, _) -> null);
        }
        return removed;
    }

    /**
     * Works like {@link #removeAll}, but refuses to damage a skill, a prompt, an MCP server or an
     * agent.
     */
    public CompletionStage<Void> removeWithoutDamage(Caller caller, List<ConfigEdit.Remove> edits) {
        List<ConfigKey> keys = edits.stream().map(ConfigEdit::key).toList();
        keys.forEach(key -> log.access().requireWrite(caller, key));
        Runnable check =
                () ->
                        internal()
                                .requireWhole(
                                        keys.stream()
                                                .collect(
                                                        Collectors.toMap(
                                                                key -> key,
                                                                _ -> Optional.empty())));
        return CompletableFuture.runAsync(check, editor.runtime().tasks())
                .thenCompose(_ -> removeAll(caller, edits));
    }

    /** Writes a patch, unless it would damage a skill, a prompt, an MCP server or an agent. */
    public CompletionStage<Void> patchWithoutDamage(
            Caller caller, ConfigEdit.Patch patch, ConfigEditor.Options options) {
        Optional<ConfigChange.Version> before =
                stateMachine.formal(patch.key()).map(ConfigChange.Version::of);

        if (!internal().mayBePart(patch.key())
                || before.filter(one -> !one.content().isReadable()).isPresent()) {
            return editor.write(caller, patch, options);
        }
        log.access().requireWrite(caller, patch.key());
        Runnable check =
                () ->
                        internal()
                                .requireWhole(
                                        Map.of(
                                                patch.key(),
                                                Optional.of(
                                                        editor.rules()
                                                                .apply(patch, before)
                                                                .over(before))));
        return CompletableFuture.runAsync(check, editor.runtime().tasks())
                .thenCompose(_ -> editor.write(caller, patch, options));
    }

    public InternalConfigs internal() {
        return editor.rules().internal();
    }

    public boolean mayRead(Caller caller, ConfigKey key) {
        return log.access().permits(caller, Action.READ, Resource.of(key));
    }

    /** Returns the user name to record for a write, even if the caller's API needs no login. */
    public String authorOf(Caller caller) {
        return log.access().identify(caller).user();
    }

    /**
     * Removes the gray release that selects clients by IP address, which Nacos calls a beta
     * release. Fails with {@code NotFound} if there is none.
     */
    public CompletionStage<Void> removeBeta(
            Caller caller, ConfigKey key, Optional<Expected> expected) {
        return write(caller, new ConfigEdit.StopGray(key, GrayRelease.AddressRule.NAME, expected));
    }

    /**
     * Removes the gray release for a tag. As in Nacos 2.5.1, it is not an error if that gray
     * release does not exist.
     */
    public CompletionStage<Void> removeTag(
            Caller caller, ConfigKey key, String tag, Optional<Expected> expected) {
        return write(caller, new ConfigEdit.StopGray(key, grayName(key, tag), expected))
                .exceptionallyCompose(
                        failure ->
                                StageFailures.is(Fault.NotFound.class, failure)
                                        ? CompletableFuture.completedStage(null)
                                        : CompletableFuture.failedStage(failure));
    }

    /**
     * Returns the name of the gray release for a tag. As in Nacos 2.5, the tag {@code beta} can
     * also mean the beta release, which selects clients by IP address.
     */
    private String grayName(ConfigKey key, String tag) {
        String name = GrayRelease.TagRule.nameOf(tag);
        boolean isBeta =
                tag.equals(GrayRelease.AddressRule.NAME)
                        && stateMachine.view(key).flatMap(view -> view.gray(name)).isEmpty();
        return isBeta ? tag : name;
    }

    /**
     * Returns the current configuration, or empty if it has neither a main version nor gray
     * releases.
     */
    public Optional<EncodedValue<ConfigView>> find(Caller caller, ConfigKey key) {
        log.access().requireRead(caller, key);
        return stateMachine.findConclusively(() -> stateMachine.find(key));
    }

    /** Returns the digest of a configuration for an {@link ExpectedVersion}. */
    public String digest(Caller caller, ConfigKey key) {
        return find(caller, key).map(view -> view.value().digest()).orElse(ExpectedVersion.NONE);
    }

    /** Runs a read of data that is stored as configurations. See {@link CatchUpStatus#guard}. */
    public <T> CompletionStage<T> guard(Supplier<CompletionStage<T>> read) {
        return stateMachine.catchUpStatus().guard(read);
    }

    /** Returns the current main version of a configuration. */
    public Optional<Configuration> findFormal(Caller caller, ConfigKey key) {
        return find(caller, key).flatMap(view -> view.value().formal());
    }

    /**
     * Like {@link #selectStored}, but throws {@link #held} if a hold {@linkplain Holds#protects
     * protects} the caller.
     */
    public Optional<ConfigView.SelectedVersion> select(
            Caller caller, ConfigKey key, ConfigReader reader) {
        Optional<ConfigView.SelectedVersion> found = selectStored(caller, key, reader);
        if (!reader.requiresTag()
                && !listeners.holds().isBypassedBy(found)
                && listeners.holds().protects(key, () -> Application.of(caller, reader))) {
            throw held(key);
        }
        return found;
    }

    /** Returns the refusal of a read, after which an SDK uses its snapshot. */
    public static FaultException held(ConfigKey key) {
        return new FaultException(
                new Fault.FailedPrecondition(
                        Fault.Topic.HELD,
                        new Phrase("configuration"),
                        key,
                        new Phrase(
                                "it is held, because this application may have a"
                                        + " content that the store has lost; see `pharos config"
                                        + " recover`")));
    }

    /**
     * Returns the version of a configuration that a client gets: a gray release that matches the
     * client, or else the main version. Throws an {@code Invalid} fault if the key or the tag is
     * not valid.
     */
    public Optional<ConfigView.SelectedVersion> selectStored(
            Caller caller, ConfigKey key, ConfigReader reader) {
        log.access().requireRead(caller, key);
        reads.record(key.namespace(), caller);
        FaultException.throwIfPresent(validator.key(key));
        if (reader.requiresTag()) {
            FaultException.throwIfPresent(reader.tag().flatMap(validator::tag));
        }
        return stateMachine.findConclusively(
                () -> stateMachine.view(key).flatMap(view -> view.select(reader)));
    }

    /**
     * Completes when this node has applied all writes that were acknowledged before the call. Use
     * it before a change that depends on the current content. The stage fails if this node cannot
     * catch up.
     */
    public CompletionStage<Void> catchUp() {
        return log.barrier(Deadline.CLIENT);
    }

    /** Returns the matching main (non-gray) versions, ordered by id. */
    public Page<Configuration> search(Caller caller, ConfigSearch search, Page.Request page) {
        stateMachine.requireCaughtUp();
        return Page.of(readable(caller, search.namespace(), searches.find(search)), page);
    }

    /**
     * Returns the configurations that have gray releases but no main version, and whose names match
     * the search.
     */
    public List<ConfigView> searchGrayOnly(Caller caller, ConfigSearch search) {
        return withGrays(search)
                .filter(view -> view.formal().isEmpty())
                .filter(view -> log.access().permits(caller, Action.READ, Resource.of(view.key())))
                .toList();
    }

    /** Returns the configurations that have gray releases, and whose names match the search. */
    public List<ConfigView> searchGrays(Caller caller, ConfigSearch search) {
        stateMachine.requireCaughtUp();
        List<ConfigView> found = withGrays(search).toList();
        Resource all = Resource.configs(search.namespace());
        return log.access().readable(caller, all, found, view -> Resource.of(view.key()));
    }

    private Stream<ConfigView> withGrays(ConfigSearch search) {
        Predicate<ConfigKey> names = search.nameMatcher();
        return stateMachine.withGrays().stream()
                .filter(view -> view.key().namespace().equals(search.namespace()))
                .filter(view -> names.test(view.key()));
    }

    public NamespaceReads reads() {
        return reads;
    }

    /**
     * Returns the main (non-gray) version with this id. Clients get the ids from search results.
     */
    public Optional<Configuration> findById(Caller caller, long id) {
        Optional<Configuration> found = byId(id);
        Phrase shown = new Phrase("configuration {id}").with("id", id);
        found.ifPresent(config -> log.access().requireRead(caller, config.key(), shown));
        return found;
    }

    /**
     * Returns a configuration in its stored form, which may be encrypted. The md5 values in the
     * history are computed from the stored form.
     */
    Optional<ConfigView> findStored(Caller caller, ConfigKey key) {
        return find(caller, key)
                .map(view -> stateMachine.storedCiphers().getOrDefault(key, view.value()));
    }

    /**
     * Returns the current main (non-gray) version, for a caller that is about to overwrite it.
     * Requires write permission instead of read permission.
     */
    public Optional<Configuration> findReplaced(Caller caller, ConfigKey key) {
        log.access().requireWrite(caller, key);
        return stateMachine
                .findConclusively(() -> stateMachine.view(key))
                .flatMap(ConfigView::formal);
    }

    private List<Configuration> readable(
            Caller caller, Namespace namespace, List<Configuration> found) {
        Resource all = Resource.configs(namespace);
        return log.access().readable(caller, all, found, config -> Resource.of(config.key()));
    }

    private Optional<Configuration> byId(long id) {
        return stateMachine.findConclusively(() -> stateMachine.formal(id));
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

    /** Returns whether changes in a namespace need a change request. */
    public boolean isProtected(Namespace namespace) {
        return log.guard().isProtected(namespace);
    }
}
