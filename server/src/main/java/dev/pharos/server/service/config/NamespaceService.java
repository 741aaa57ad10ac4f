package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.RemoveNamespace;
import dev.pharos.core.config.ConfigCommand.UpdateNamespace;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Manages namespaces. Writes to a namespace work even if it was never created.
 *
 * <p>Fails: every stage with {@code FaultException}; methods that only read throw it until this
 * node has caught up. Thread: any; never blocks.
 */
public record NamespaceService(
        NodeRuntime runtime,
        ConfigWriter writer,
        ConfigStateMachine stateMachine,
        NamingStateMachine naming) {
    private static final NamespaceDefinition PUBLIC =
            new NamespaceDefinition(Namespace.PUBLIC, "public", "Default Namespace", 0, 0);
    private static final int NAME_MAX = 256;
    private static final int DESC_MAX = 256;

    /** Returns the created namespaces, ordered by id; without the public one. */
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

    /** Returns the public namespace, and then the created ones by id. */
    public List<NamespaceDefinition> all() {
        return Stream.concat(Stream.of(PUBLIC), namespaces().stream()).toList();
    }

    /** Finds a created namespace or the public one. */
    public Optional<NamespaceDefinition> findAny(Namespace namespace) {
        return namespace.isPublic() ? Optional.of(PUBLIC) : find(namespace);
    }

    /** Returns the number of configurations in a namespace. */
    public int configCount(Namespace namespace) {
        stateMachine.requireCaughtUp();
        return stateMachine.formal(namespace).byId().size();
    }

    /**
     * Creates a namespace. A random id replaces one that is blank or invalid in configuration keys.
     * Source: Nacos 1.1.3, which always generated the id (golden 30-console-v1/create-long-id-129).
     * If the namespace is waiting for its removal, it stays.
     */
    public CompletionStage<Void> create(Caller caller, String id, String name, String desc) {
        writer.access().requireAdmin(caller, "namespaces");
        Namespace requested = Namespace.of(id);
        if (definition(requested).filter(NamespaceDefinition::removed).isPresent()) {
            return update(caller, requested, name, desc);
        }
        Optional<Fault> fault = checkName(name).or(() -> checkDesc(desc));
        return fault.isPresent()
                ? OutcomeStages.refused(fault.get())
                : writer.append(
                        caller,
                        new CreateNamespace(validOrRandom(id), name, desc, runtime.millis()));
    }

    public CompletionStage<Void> update(
            Caller caller, Namespace namespace, String name, String desc) {
        writer.access().requireAdmin(caller, "namespaces");
        Optional<Fault> fault = checkName(name).or(() -> checkDesc(desc));
        return fault.isPresent()
                ? OutcomeStages.refused(fault.get())
                : writer.append(
                        caller, new UpdateNamespace(namespace, name, desc, runtime.millis()));
    }

    /**
     * Removes a namespace; no effect if there is none. A namespace that still has configurations or
     * services stays listed, and is removed once the last of them is gone.
     */
    public CompletionStage<Void> remove(Caller caller, Namespace namespace) {
        writer.access().requireAdmin(caller, "namespaces");
        stateMachine.requireCaughtUp();
        if (writer.guard().isProtected(namespace)) {
            return OutcomeStages.refused(
                    new Fault.FailedPrecondition(
                            Fault.Topic.NAMESPACE,
                            namespace.id(),
                            "it is protected; end its protection first"));
        }
        RemoveNamespace remove = new RemoveNamespace(namespace, runtime.millis());
        Optional<NamespaceDefinition> definition = definition(namespace);
        if (definition.isEmpty() || isEmpty(namespace)) {
            return writer.append(caller, remove);
        }
        writer.logPostponed(caller, remove, "it still holds configurations or services");
        NamespaceDefinition known = definition.get();
        return known.removed()
                ? CompletableFuture.completedStage(null)
                : writer.append(
                        new UpdateNamespace(
                                namespace, known.name(), known.desc(), true, runtime.millis()));
    }

    private Optional<NamespaceDefinition> definition(Namespace namespace) {
        return stateMachine.namespaces().stream()
                .filter(one -> one.namespace().equals(namespace))
                .findFirst();
    }

    /** Removes the namespaces that have become empty since their removal was requested. */
    public void removeEmptied() {
        stateMachine.namespaces().stream()
                .filter(NamespaceDefinition::removed)
                .map(NamespaceDefinition::namespace)
                .filter(this::isEmpty)
                .forEach(
                        namespace -> {
                            var _ = writer.append(new RemoveNamespace(namespace, runtime.millis()));
                        });
    }

    /** Returns the created namespaces without those that are removed and empty. */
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

    private static Optional<Fault> checkDesc(String desc) {
        return desc.length() <= DESC_MAX
                ? Optional.empty()
                : Optional.of(new Fault.TooLarge("namespaceDesc", desc.length(), DESC_MAX));
    }

    private static Optional<Fault> checkName(String name) {
        return name.isBlank() || name.length() > NAME_MAX
                ? Optional.of(
                        new Fault.Invalid(
                                "namespaceName", name, "1 to " + NAME_MAX + " characters"))
                : Optional.empty();
    }

    /**
     * Refuses an id that may be mistyped. Fails: {@code NotFound} if it is neither created nor in
     * use.
     */
    public void requireKnown(Namespace namespace) {
        if (isEmpty(namespace)) {
            get(namespace.id());
        }
    }

    /** Returns the namespace with an id, also the public one. Fails: {@code NotFound}. */
    public NamespaceDefinition get(String id) {
        return findAny(Namespace.of(id))
                .orElseThrow(
                        () -> new FaultException(new Fault.NotFound(Fault.Topic.NAMESPACE, id)));
    }
}
