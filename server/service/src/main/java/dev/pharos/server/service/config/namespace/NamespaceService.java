package dev.pharos.server.service.config.namespace;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.RemoveNamespace;
import dev.pharos.core.config.ConfigCommand.UpdateNamespace;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Manages namespaces. Clients can write to a namespace even if it was never created.
 *
 * <p>Asynchronous methods report an error by failing their stage with a {@code FaultException}.
 * Synchronous methods throw that exception. Reads fail until this node has caught up with the
 * cluster. The class is thread-safe and never blocks.
 */
public record NamespaceService(
        NodeRuntime runtime,
        ConfigLog log,
        ConfigStateMachine stateMachine,
        NamingStateMachine naming) {
    private static final NamespaceDefinition PUBLIC =
            new NamespaceDefinition(Namespace.PUBLIC, "public", "Default Namespace", 0, 0);
    private static final int NAME_MAX = 256;
    private static final int DESC_MAX = 256;

    /** Returns the created namespaces, ordered by id. The public namespace is not included. */
    public List<NamespaceDefinition> namespaces() {
        stateMachine.requireCaughtUp();
        return listed().toList();
    }

    public Optional<NamespaceDefinition> find(Namespace namespace) {
        return stateMachine.findConclusively(
                () ->
                        listed().filter(definition -> definition.namespace().equals(namespace))
                                .findFirst());
    }

    /**
     * Returns the public namespace, followed by the created namespaces in the order of their ids.
     */
    public List<NamespaceDefinition> all() {
        return Stream.concat(Stream.of(PUBLIC), namespaces().stream()).toList();
    }

    /** Finds a namespace. Unlike {@link #find}, this method also finds the public namespace. */
    public Optional<NamespaceDefinition> findAny(Namespace namespace) {
        return namespace.isPublic() ? Optional.of(PUBLIC) : find(namespace);
    }

    /**
     * Works like {@link #all}, but leaves out the namespaces in which the caller may read nothing.
     */
    public List<NamespaceDefinition> readable(Caller caller) {
        return all().stream().filter(one -> isVisible(caller, one.namespace())).toList();
    }

    /** Returns whether the caller may learn that a namespace exists. */
    public boolean isVisible(Caller caller, Namespace namespace) {
        return log.access().mayReadPartOf(caller, namespace);
    }

    /** Works like {@link #get(String)}, but first throws {@code Denied} unless it is visible. */
    public NamespaceDefinition get(Caller caller, String id) {
        Namespace namespace = Namespace.of(id);
        if (!isVisible(caller, namespace)) {
            log.access().require(caller, Action.READ, Resource.configs(namespace));
        }
        return get(id);
    }

    /** Returns the number of configurations in a namespace. */
    public int configCount(Namespace namespace) {
        stateMachine.requireCaughtUp();
        return stateMachine.formal(namespace).byId().size();
    }

    /**
     * Creates a namespace. If a namespace with this id is marked for removal but still exists, it
     * is updated and kept instead.
     *
     * <p>A blank or invalid id is not an error: the namespace gets a random id. Nacos 1.1.3 gave
     * every namespace a random id.
     */
    public CompletionStage<Void> create(Caller caller, String id, String name, String desc) {
        log.access().requireAdmin(caller, new Phrase("namespaces"));
        Namespace requested = Namespace.of(id);
        if (definition(requested).filter(NamespaceDefinition::removed).isPresent()) {
            return update(caller, requested, name, desc);
        }
        var create = new CreateNamespace(validOrRandom(id), name, desc, runtime.millis());
        return appendIfValid(caller, name, desc, create);
    }

    public CompletionStage<Void> update(
            Caller caller, Namespace namespace, String name, String desc) {
        log.access().requireAdmin(caller, new Phrase("namespaces"));
        var update = new UpdateNamespace(namespace, name, desc, runtime.millis());
        return unlessChanged(caller, namespace, () -> appendIfValid(caller, name, desc, update));
    }

    /** Returns the digest for an {@link ExpectedVersion}. */
    public String digest(NamespaceDefinition definition) {
        return ExpectedVersion.digestOf(
                definition.name(), definition.desc(), isEmpty(definition.namespace()));
    }

    private CompletionStage<Void> unlessChanged(
            Caller caller, Namespace namespace, Supplier<CompletionStage<Void>> write) {
        if (caller.expected().isAny()) {
            return write.get();
        }
        return log.barrier(caller.deadline())
                .thenRun(
                        () ->
                                caller.expected()
                                        .require(
                                                find(namespace)
                                                        .map(this::digest)
                                                        .orElse(ExpectedVersion.NONE),
                                                namespace.id()))
                .thenCompose(_ -> write.get());
    }

    /**
     * Removes a namespace, and succeeds if it does not exist. A namespace that still has
     * configurations or services stays listed, and is removed when it becomes empty.
     */
    public CompletionStage<Void> remove(Caller caller, Namespace namespace) {
        log.access().requireAdmin(caller, new Phrase("namespaces"));
        stateMachine.requireCaughtUp();
        return log.guard()
                .ready()
                .thenCompose(
                        _ ->
                                unlessChanged(
                                        caller,
                                        namespace,
                                        () -> removeUnlessProtected(caller, namespace)));
    }

    private CompletionStage<Void> removeUnlessProtected(Caller caller, Namespace namespace) {
        if (log.guard().isProtected(namespace)) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            Fault.Topic.NAMESPACE,
                            namespace.id(),
                            new Phrase("it is protected; turn off its protection first")));
        }
        RemoveNamespace remove = new RemoveNamespace(namespace, runtime.millis());
        Optional<NamespaceDefinition> definition = definition(namespace);
        if (definition.isEmpty() || isEmpty(namespace)) {
            return log.append(caller, remove);
        }
        log.logPostponed(caller, remove, "the namespace still contains configurations or services");
        NamespaceDefinition known = definition.get();
        return log.append(
                caller,
                new UpdateNamespace(namespace, known.name(), known.desc(), true, runtime.millis()));
    }

    private Optional<NamespaceDefinition> definition(Namespace namespace) {
        return stateMachine.namespaces().stream()
                .filter(one -> one.namespace().equals(namespace))
                .findFirst();
    }

    /** Removes the namespaces that have become empty since their removal was requested. */
    public void removeEmptied() {
        for (NamespaceDefinition one : stateMachine.namespaces()) {
            if (one.removed() && isEmpty(one.namespace())) {
                var _ = log.append(new RemoveNamespace(one.namespace(), runtime.millis()));
            }
        }
    }

    /**
     * Returns the namespaces that users have created. A namespace is left out if it is empty and
     * its removal has been requested.
     */
    private Stream<NamespaceDefinition> listed() {
        return stateMachine.namespaces().stream()
                .filter(one -> !one.removed() || !isEmpty(one.namespace()));
    }

    private boolean isEmpty(Namespace namespace) {
        return stateMachine.configs(namespace).isEmpty() && naming.services(namespace).isEmpty();
    }

    private Namespace validOrRandom(String id) {
        Namespace requested = Namespace.of(id);
        return !id.isBlank() && ConfigValidator.allows(requested)
                ? requested
                : new Namespace(
                        new UUID(runtime.random().nextLong(), runtime.random().nextLong())
                                .toString());
    }

    private CompletionStage<Void> appendIfValid(
            Caller caller, String name, String desc, ConfigCommand command) {
        if (name.isBlank() || name.length() > NAME_MAX) {
            Phrase expected = new Phrase("1 to {max} characters").with("max", NAME_MAX);
            return OutcomeStages.refused(new Fault.Invalid("namespaceName", name, expected));
        }
        return desc.length() <= DESC_MAX
                ? log.append(caller, command)
                : OutcomeStages.refused(
                        new Fault.TooLarge("namespaceDesc", desc.length(), DESC_MAX));
    }

    /** Returns whether a namespace was created, or has configurations or services. */
    public boolean isKnown(Namespace namespace) {
        return !isEmpty(namespace) || findAny(namespace).isPresent();
    }

    /**
     * Detects a mistyped namespace id. Throws a {@code NotFound} fault if the namespace was never
     * created and has no configurations or services.
     */
    public void requireKnown(Namespace namespace) {
        if (isEmpty(namespace)) {
            get(namespace.id());
        }
    }

    /**
     * Works like {@link #requireKnown}, but first throws a {@code Denied} fault if the caller may
     * read no configuration in the namespace.
     */
    public void requireReadable(Caller caller, Namespace namespace) {
        Resource all = Resource.configs(namespace);
        List<Resource> _ = log.access().readable(caller, all, List.of(), Function.identity());
        requireKnown(namespace);
    }

    /**
     * Returns the namespace with this id, which may be the public namespace. Throws a {@code
     * NotFound} fault if it does not exist.
     */
    public NamespaceDefinition get(String id) {
        return findAny(Namespace.of(id))
                .orElseThrow(() -> FaultException.notFound(Fault.Topic.NAMESPACE, id));
    }
}
