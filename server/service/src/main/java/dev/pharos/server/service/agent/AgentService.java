package dev.pharos.server.service.agent;

import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.agent.AgentCard.Registration;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.layout.InternalTag;
import dev.pharos.server.service.versioned.VersionEndpoints;
import dev.pharos.server.service.versioned.VersionEndpoints.Connection;
import dev.pharos.server.service.versioned.VersionStore;
import dev.pharos.server.service.versioned.VersionStore.Document;
import dev.pharos.server.service.versioned.Versions;
import dev.pharos.server.spi.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The registry of A2A agents, which are stored as configurations.
 *
 * <p>Only the content of a configuration shows which agent it belongs to. Its key is ambiguous:
 * agent {@code a-b} in version {@code 1} has the same key as agent {@code a} in version {@code
 * b-1}. Users may also publish unrelated configurations in the groups that hold the agents.
 *
 * <p>Errors are reported as a {@code FaultException}, which is either thrown or fails the returned
 * stage. The class is thread-safe and never blocks.
 */
public record AgentService(VersionStore store, VersionEndpoints endpoints, AgentFormat format) {
    private static final List<String> INDEX_TAGS = List.of(InternalTag.AGENT.text());
    private static final List<String> CARD_TAGS = List.of(InternalTag.AGENT_CARD.text());

    /**
     * A version of an agent, as it is returned to clients.
     *
     * @param endpoints the registered endpoints, which replace the addresses in the card
     */
    public record Detail(AgentCard card, boolean isLatest, List<AgentEndpoint> endpoints) {}

    /** Returns the agents of a namespace whose names match, in the order of their creation. */
    public List<Agent> agents(Caller caller, Namespace namespace, Predicate<String> names) {
        return store.readAll(caller, namespace, AgentName.INDEXES).stream()
                .flatMap(index -> index.text().flatMap(format::agent).stream())
                .filter(agent -> names.test(agent.name()))
                .toList();
    }

    /** Returns an agent. Fails with {@code NotFound} if it does not exist. */
    public Agent agent(Caller caller, AgentName name) {
        return agent(store.read(caller, name.index()), name).orElseThrow(() -> missing(name));
    }

    /**
     * Returns a version of an agent, or the latest version if {@code version} is empty. Fails with
     * {@code NotFound} if the agent or the version does not exist.
     *
     * @param registration the source of the addresses, or empty to use the card's own setting
     */
    public Detail detail(
            Caller caller,
            AgentName name,
            Optional<String> version,
            Optional<Registration> registration) {
        Versions<Agent.Version> versions = agent(caller, name).versions();
        String number = version.orElse(versions.latest());
        AgentCard card =
                versions.find(number)
                        .flatMap(_ -> card(caller, name, number))
                        .orElseThrow(() -> missing(name, number));
        boolean usesEndpoints =
                registration.orElse(card.registration()) == Registration.SERVICE
                        && name.fits(number);
        List<Instance> offered =
                usesEndpoints ? endpoints.usable(caller, name.service(number)) : List.of();
        return new Detail(
                card,
                number.equals(versions.latest()),
                offered.stream().map(AgentEndpoint::of).toList());
    }

    /** Returns the digest for an {@link ExpectedVersion}. */
    public String digest(AgentCard card) {
        return ExpectedVersion.digestOf(format.text(card));
    }

    /** Returns the digest of an agent with all its versions, which a removal can expect. */
    public String wholeDigest(Caller caller, AgentName name) {
        Document index = store.read(caller, name.index());
        Stream<Document> cards =
                agent(index, name).stream()
                        .flatMap(known -> known.versions().numbers().stream())
                        .map(number -> store.read(caller, name.card(number)));
        return VersionStore.digest(
                Stream.concat(Stream.of(index), cards).flatMap(one -> one.config().stream()));
    }

    /**
     * Creates an agent with its first version. Fails with {@code FailedPrecondition} if the agent
     * already exists.
     */
    public CompletionStage<Void> create(Caller caller, Namespace namespace, AgentCard card) {
        AgentName name = new AgentName(namespace, card.name());
        return change(
                caller,
                name,
                index -> {
                    if (agent(index, name).isPresent()) {
                        throw refusal(name, new Phrase("it already exists; update it instead"));
                    }
                    return publication(caller, index, card, true);
                });
    }

    /**
     * Adds a version, and creates the agent if necessary. An existing version is left unchanged.
     */
    public CompletionStage<Void> release(
            Caller caller, Namespace namespace, AgentCard card, boolean isLatest) {
        AgentName name = new AgentName(namespace, card.name());
        return change(
                caller,
                name,
                index ->
                        agent(index, name)
                                        .flatMap(known -> known.versions().find(card.version()))
                                        .flatMap(_ -> card(caller, name, card.version()))
                                        .isPresent()
                                ? List.of()
                                : publication(caller, index, card, isLatest));
    }

    /**
     * Changes or adds a version. Fails with {@code NotFound} if the agent does not exist.
     *
     * @param keepsRegistration whether to keep the stored registration type and ignore the type in
     *     {@code card}. A new version then gets the type of the latest version.
     */
    public CompletionStage<Void> update(
            Caller caller,
            Namespace namespace,
            AgentCard card,
            boolean isLatest,
            boolean keepsRegistration) {
        AgentName name = new AgentName(namespace, card.name());
        return change(
                caller,
                name,
                index -> {
                    Agent known = agent(index, name).orElseThrow(() -> missing(name));
                    Registration former =
                            card(caller, name, card.version())
                                    .orElse(known.summary())
                                    .registration();
                    List<ConfigEdit> edits =
                            publication(
                                    caller,
                                    index,
                                    keepsRegistration ? card.with(former) : card,
                                    isLatest);
                    // This check comes last, because the edits detect only later changes.
                    if (!caller.expected().isAny()) {
                        Optional<AgentCard> stored =
                                known.versions()
                                        .find(card.version())
                                        .flatMap(_ -> card(caller, name, card.version()));
                        caller.expected()
                                .require(
                                        stored.map(this::digest).orElse(ExpectedVersion.NONE),
                                        name.name());
                    }
                    return edits;
                });
    }

    private List<ConfigEdit> publication(
            Caller caller, Document index, AgentCard card, boolean isLatest) {
        AgentName name = new AgentName(index.key().namespace(), card.name());
        name.requireFit(card.version());
        Optional<Agent> known = agent(index, name);
        if (known.isEmpty() && index.config().isPresent()) {
            throw refusal(
                    name,
                    new Phrase(
                                    "the configuration {key} already exists and is not the index of"
                                            + " this agent (its list of versions); choose another"
                                            + " agent name")
                            .with("key", index.key()));
        }
        Document before = store.read(caller, name.card(card.version()));
        if (before.config().isPresent() && card(before, name).isEmpty()) {
            throw refusal(
                    name,
                    new Phrase(
                                    "the configuration {key} already exists and is not a card of"
                                            + " this agent; choose another name or version")
                            .with("key", before.key()));
        }
        Agent now =
                known.map(agent -> agent.with(card, isLatest, store.now()))
                        .orElseGet(() -> Agent.of(card, store.now()));
        return List.of(before.put(format.text(card), card.name(), CARD_TAGS), put(index, now));
    }

    /**
     * Removes a version, or all versions if {@code version} is empty. As in Nacos, it succeeds if
     * there is nothing to remove.
     */
    public CompletionStage<Void> remove(Caller caller, AgentName name, Optional<String> version) {
        return change(
                caller,
                name,
                index -> {
                    List<ConfigEdit> listed =
                            agent(index, name)
                                    .map(known -> removal(caller, index, known, version))
                                    .orElse(List.of());
                    if (!caller.expected().isAny()) {
                        caller.expected().require(wholeDigest(caller, name), name.name());
                    }
                    return version.isPresent() ? listed : withUnlisted(caller, name, listed);
                });
    }

    /** Also removes a damaged index, and the cards that an import has left behind. */
    private List<ConfigEdit> withUnlisted(Caller caller, AgentName name, List<ConfigEdit> listed) {
        var owner = new InternalConfig(InternalConfig.Kind.AGENT, name.name());
        Stream<ConfigEdit> unlisted =
                store
                        .configs()
                        .internal()
                        .in(name.namespace())
                        .getOrDefault(owner, List.of())
                        .stream()
                        .map(Configuration::key)
                        .sorted()
                        .filter(key -> listed.stream().map(ConfigEdit::key).noneMatch(key::equals))
                        .map(key -> store.read(caller, key).remove());
        return Stream.concat(listed.stream(), unlisted).toList();
    }

    private List<ConfigEdit> removal(
            Caller caller, Document index, Agent agent, Optional<String> version) {
        AgentName name = new AgentName(index.key().namespace(), agent.name());
        List<String> numbers = new ArrayList<>(agent.versions().numbers());
        version.ifPresent(only -> numbers.retainAll(List.of(only)));
        if (numbers.isEmpty() && version.isPresent()) {
            return List.of();
        }
        List<ConfigEdit> edits = new ArrayList<>();
        Optional<Versions<Agent.Version>> left = agent.versions().without(numbers);
        if (left.isPresent()) {
            AgentCard latest = card(caller, name, left.get().latest()).orElse(agent.summary());
            edits.add(put(index, new Agent(latest, left.get())));
        } else {
            edits.add(index.remove());
        }
        numbers.stream()
                .map(number -> store.read(caller, name.card(number)))
                .filter(stored -> card(stored, name).isPresent())
                .forEach(stored -> edits.add(stored.remove()));
        return edits;
    }

    /**
     * Registers the endpoints of a client, replacing its earlier endpoints. This works even before
     * the agent card is published.
     */
    public CompletionStage<Void> register(
            Connection connection, AgentName name, String version, List<AgentEndpoint> offered) {
        ServiceName service = name.service(version);
        return endpoints.register(connection, service, AgentEndpoint.instances(service, offered));
    }

    /**
     * Removes a client's endpoints for a version. Does nothing if the given endpoint is not
     * registered.
     */
    public CompletionStage<Void> deregister(
            Connection connection, AgentName name, String version, AgentEndpoint endpoint) {
        return endpoints.deregister(
                connection,
                name.service(version),
                new Instance.Address(
                        endpoint.address(), endpoint.port(), Instance.DEFAULT_CLUSTER));
    }

    /**
     * Changes an agent, after this node has caught up.
     *
     * @param plan gets the configuration that lists the agent's versions, and returns the edits to
     *     write
     */
    private CompletionStage<Void> change(
            Caller caller, AgentName name, Function<Document, List<ConfigEdit>> plan) {
        return store.afterCatchUp(
                () -> store.change(caller, () -> plan.apply(store.read(caller, name.index()))));
    }

    private ConfigEdit put(Document index, Agent agent) {
        return index.put(format.text(agent), agent.name(), INDEX_TAGS);
    }

    private Optional<Agent> agent(Document index, AgentName name) {
        return index.text().flatMap(format::agent).filter(one -> one.name().equals(name.name()));
    }

    private Optional<AgentCard> card(Caller caller, AgentName name, String version) {
        return card(store.read(caller, name.card(version)), name);
    }

    private Optional<AgentCard> card(Document stored, AgentName name) {
        return stored.text().flatMap(format::card).filter(one -> one.name().equals(name.name()));
    }

    private static FaultException refusal(AgentName name, Phrase reason) {
        return FaultException.failedPrecondition(Topic.AGENT, name.name(), reason);
    }

    private static FaultException missing(AgentName name) {
        return FaultException.notFound(Topic.AGENT, name.name());
    }

    /**
     * Creates the error for a missing version of an agent. {@code version} is empty if the agent
     * has no latest version. Nacos leaves an agent in that state when its latest version is
     * removed.
     */
    private static FaultException missing(AgentName name, String version) {
        Phrase shown = version.isEmpty() ? new Phrase("marked as latest") : Phrase.of(version);
        return FaultException.notFound(
                Topic.AGENT_VERSION,
                new Phrase("{shown} of {name}").with("shown", shown).with("name", name.name()));
    }
}
