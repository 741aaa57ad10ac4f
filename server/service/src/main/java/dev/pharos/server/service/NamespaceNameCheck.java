package dev.pharos.server.service;

import static java.util.Objects.requireNonNull;

import dev.pharos.core.config.NamespaceDefinition;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.state.NamingStateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reports clients that use the name of a namespace instead of its id. Such a client gets no error,
 * and only sees an empty namespace.
 *
 * <p>A client is reported as long as it has a listener, a subscription or a registered instance. A
 * client that only reads is reported for five minutes after its last read, or until a read from its
 * address uses the id.
 *
 * <p>At most {@value #CLIENTS_MAX} addresses are reported for each namespace. Checks run one at a
 * time.
 */
public final class NamespaceNameCheck {
    private static final int CLIENTS_MAX = 10;
    private static final Duration AFTER_READ = Duration.ofMinutes(5);

    /**
     * How long a client is still reported after its subscription ends. A long-polling client has no
     * subscription between two polls, and must stay reported during that pause.
     */
    private static final Duration AFTER_SUBSCRIPTION = Duration.ofSeconds(3);

    private final NodeRuntime runtime;
    private final Supplier<List<NamespaceDefinition>> namespaces;
    private final NamingStateMachine naming;
    private final PushDispatcher dispatcher;
    private final List<NamespaceReads> reads;

    /**
     * The clients to report, for each namespace name that they use instead of the id. The inner map
     * goes from a client's IP address to the time, in nanoseconds, at which its report expires.
     */
    private final Map<Namespace, Map<String, Long>> clients = new TreeMap<>();

    public NamespaceNameCheck(
            NodeRuntime runtime,
            Supplier<List<NamespaceDefinition>> namespaces,
            NamingStateMachine naming,
            PushDispatcher dispatcher,
            List<NamespaceReads> reads) {
        this.runtime = runtime;
        this.namespaces = namespaces;
        this.naming = naming;
        this.dispatcher = dispatcher;
        this.reads = List.copyOf(reads);
    }

    /** Starts running the check once a second. */
    public FindingWatch start(Findings findings) {
        return FindingWatch.start(runtime, findings, 1, this::check);
    }

    private List<Finding> check() {
        Map<Namespace, Namespace> ids = idsByName(namespaces.get());
        clients.keySet().retainAll(ids.keySet());
        addReaders(ids);
        if (!ids.isEmpty()) {
            addSubscribers(ids.keySet());
            ids.keySet().forEach(this::addProviders);
        }
        long now = runtime.nanos();
        clients.values().forEach(addresses -> addresses.values().removeIf(end -> end - now < 0));
        clients.values().removeIf(Map::isEmpty);
        List<Finding> found = new ArrayList<>();
        ids.forEach(
                (name, id) -> {
                    Map<String, Long> addresses = clients.get(name);
                    if (addresses != null) {
                        found.add(finding(name, id, List.copyOf(addresses.keySet())));
                    }
                });
        return found;
    }

    /**
     * Maps the name of each namespace to its id. Names that are also valid namespace ids are left
     * out.
     */
    static Map<Namespace, Namespace> idsByName(List<NamespaceDefinition> all) {
        Map<Namespace, Namespace> ids = new TreeMap<>();
        all.forEach(one -> ids.putIfAbsent(Namespace.of(one.name()), one.namespace()));
        all.forEach(one -> ids.remove(one.namespace()));
        ids.remove(Namespace.PUBLIC);
        return ids;
    }

    private void addReaders(Map<Namespace, Namespace> ids) {
        // Watch reads by namespace name, which are mistakes. For namespaces with reported clients,
        // also watch reads by id. Such a read shows that the client has been fixed.
        Set<Namespace> watched = new HashSet<>(ids.keySet());
        clients.keySet().forEach(name -> watched.add(requireNonNull(ids.get(name))));
        List<NamespaceReads.Reader> readers =
                reads.stream().flatMap(one -> one.drain(watched).stream()).toList();
        clients.forEach(
                (name, addresses) ->
                        readers.stream()
                                .filter(reader -> reader.namespace().equals(ids.get(name)))
                                .forEach(reader -> addresses.remove(reader.ip())));
        readers.stream()
                .filter(reader -> ids.containsKey(reader.namespace()))
                .forEach(reader -> add(reader.namespace(), reader.ip(), AFTER_READ));
    }

    private void addSubscribers(Set<Namespace> names) {
        dispatcher
                .addressesIn(names)
                .toCompletableFuture()
                .completeOnTimeout(Map.of(), 1, TimeUnit.SECONDS)
                .join()
                .forEach((name, ips) -> ips.forEach(ip -> add(name, ip, AFTER_SUBSCRIPTION)));
    }

    private void addProviders(Namespace name) {
        naming.services(name).stream()
                .flatMap(view -> view.value().instances().stream())
                .forEach(instance -> add(name, instance.ip(), AFTER_SUBSCRIPTION));
    }

    private void add(Namespace name, String ip, Duration reported) {
        Map<String, Long> addresses = clients.computeIfAbsent(name, _ -> new TreeMap<>());
        if (addresses.size() < CLIENTS_MAX || addresses.containsKey(ip)) {
            addresses.put(ip, runtime.nanos() + reported.toNanos());
        }
    }

    private static Finding finding(Namespace name, Namespace id, List<String> addresses) {
        FindingKind kind = FindingKind.NAMESPACE_NAME_USED;
        return kind.at(name.id())
                .with("clients", Phrase.list(addresses))
                .with("id", id.id())
                .naming(
                        List.of(Resource.configs(id)),
                        kind.at(Findings.HIDDEN)
                                .with("clients", Findings.HIDDEN)
                                .with("id", Findings.HIDDEN));
    }
}
