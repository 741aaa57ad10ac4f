package dev.pharos.core.naming;

import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.RollCall;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Answers {@link RollCall}s, and keeps the answers to this node's own roll call. */
public final class Witnesses {
    /** One witness proves that a path works. Some more are asked, because a few may be frozen. */
    private static final int PER_PATH_MAX = 8;

    private static final Comparator<Witness> BY_AGE =
            Comparator.comparingLong(Witness::sinceMillis);

    private final SizedMap<ServiceName, ServiceState> services;
    private List<Witness> own = List.of();
    private final Map<NodeId, List<Witness>> ofPeers = new TreeMap<>();

    /** Whether a reachable peer runs a release that cannot answer a roll call. */
    private boolean hasOlderPeer;

    private final Map<ClientId, Witness> byClient = new LinkedHashMap<>();
    private final Map<String, List<Witness>> byPath = new LinkedHashMap<>();
    private final Set<ClientId> ownClients = new LinkedHashSet<>();

    Witnesses(SizedMap<ServiceName, ServiceState> services) {
        this.services = services;
    }

    /**
     * Returns this node's witnesses. A witness with a connection has not been heard yet, because
     * only a ping can show that the connection still works.
     */
    public List<Witness> answer(RollCall call, long nowMillis) {
        Set<ServiceName> asked = new LinkedHashSet<>(call.services());
        Set<String> paths = new LinkedHashSet<>(call.paths());
        Map<ClientId, Witness> chosen = new LinkedHashMap<>();
        Map<ClientId, Witness> onPaths = new LinkedHashMap<>();
        for (ServiceState service : services.values()) {
            boolean isAsked = asked.contains(service.name);
            service.ephemeral.forEach(
                    (client, one) -> {
                        boolean isOnPath =
                                paths.contains(one.contact.path)
                                        || (one.sendsHeartbeats
                                                && paths.contains(RollCall.ALL_HEARTBEATS));
                        if ((isAsked || isOnPath)
                                && one.owned
                                && one.isInContact(service, nowMillis)) {
                            (isAsked ? chosen : onPaths)
                                    .merge(client, one.toWitness(client), Witnesses::older);
                        }
                    });
        }
        oldestByPath(onPaths.values().stream())
                .values()
                .forEach(
                        all ->
                                all.forEach(
                                        one -> chosen.merge(one.client(), one, Witnesses::older)));
        return List.copyOf(chosen.values());
    }

    private static Witness older(Witness one, Witness other) {
        return other.sinceMillis() < one.sinceMillis() ? other : one;
    }

    /** Keeps the witnesses with the longest contact, for each path and for each protocol. */
    private static Map<String, List<Witness>> oldestByPath(Stream<Witness> witnesses) {
        Map<String, List<Witness>> oldest = new LinkedHashMap<>();
        witnesses
                .filter(one -> !one.path().isEmpty())
                .sorted(BY_AGE)
                .forEach(
                        one ->
                                addIfNeeded(
                                        oldest.computeIfAbsent(one.path(), _ -> new ArrayList<>()),
                                        one));
        return oldest;
    }

    private static void addIfNeeded(List<Witness> onPath, Witness next) {
        long alike =
                onPath.stream()
                        .filter(one -> one.sendsHeartbeats() == next.sendsHeartbeats())
                        .count();
        if (alike < PER_PATH_MAX) {
            onPath.add(next);
        }
    }

    /** Stores this node's answer to its own roll call. */
    public void acceptOwn(List<Witness> witnesses) {
        own = witnesses;
    }

    /** Stores the answer of a peer. An old answer is harmless, because its times stay true. */
    public void accept(NodeId peer, List<Witness> witnesses) {
        ofPeers.put(peer, witnesses);
    }

    public void setHasOlderPeer(boolean isOlder) {
        hasOlderPeer = isOlder;
    }

    /** Forgets all answers. */
    void clear() {
        own = List.of();
        ofPeers.clear();
        hasOlderPeer = false;
    }

    /** Prepares the answers for the queries of one expiry check. */
    void index(long nowMillis) {
        byClient.clear();
        byPath.clear();
        ownClients.clear();
        ofPeers.values().forEach(all -> all.forEach(one -> byClient.put(one.client(), one)));
        for (Witness one : own) {
            byClient.put(one.client(), one);
            ownClients.add(one.client());
        }
        byPath.put(
                RollCall.ALL_HEARTBEATS,
                byClient.values().stream()
                        .filter(Witness::sendsHeartbeats)
                        .sorted(BY_AGE)
                        .limit(PER_PATH_MAX)
                        .toList());
        if (hasOlderPeer) {
            presumeRemoteWitnesses(nowMillis);
        }
        // A path's witnesses are chosen for each side, so that one side cannot displace the other.
        for (boolean isOwn : List.of(true, false)) {
            oldestByPath(byClient.values().stream().filter(one -> isOwn(one) == isOwn))
                    .forEach(
                            (path, all) ->
                                    byPath.computeIfAbsent(path, _ -> new ArrayList<>())
                                            .addAll(all));
        }
    }

    /**
     * Older nodes report only their lost clients. So every remote client without a report counts as
     * heard.
     */
    private void presumeRemoteWitnesses(long nowMillis) {
        long heardMillis = nowMillis - RetentionRule.ANSWER_MILLIS;
        for (ServiceState service : services.values()) {
            service.ephemeral.forEach(
                    (client, one) -> {
                        if (!one.owned && one.isInContact(service, nowMillis)) {
                            byClient.putIfAbsent(
                                    client, one.toWitness(client).heardAt(heardMillis));
                        }
                    });
        }
    }

    List<Witness> on(String path) {
        return byPath.getOrDefault(path, List.of());
    }

    boolean isOwn(Witness witness) {
        return ownClients.contains(witness.client());
    }

    Optional<Witness> find(ClientId client) {
        return Optional.ofNullable(byClient.get(client));
    }

    /**
     * Returns whether a client has answered since the given time. The clients of older nodes cannot
     * answer.
     */
    boolean hasAnswered(ClientId client, long sinceMillis) {
        return hasOlderPeer
                || find(client).filter(one -> one.heardMillis() > sinceMillis).isPresent();
    }
}
