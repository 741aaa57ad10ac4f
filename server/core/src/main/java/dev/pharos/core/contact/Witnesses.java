package dev.pharos.core.contact;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Answers {@link RollCall}s, and keeps the answers to this node's own roll call. */
public final class Witnesses {
    /** One witness proves that a path works. Some more are asked, because a few may be frozen. */
    private static final int PER_PATH_MAX = 8;

    private List<Witness> own = List.of();
    private final Map<NodeId, List<Witness>> ofPeers = new TreeMap<>();
    private final Map<ClientId, Witness> byClient = new LinkedHashMap<>();
    private Map<String, List<Witness>> byPath = new LinkedHashMap<>();

    /**
     * Returns this node's witnesses. Only a ping can show that the connection of a witness still
     * works.
     */
    public static List<Witness> answer(RollCall call, Provider.Directory directory) {
        Set<ServiceName> services = new LinkedHashSet<>(call.services());
        Set<String> paths = new LinkedHashSet<>(call.paths());
        Map<ClientId, Witness> chosen = new LinkedHashMap<>();
        Map<ClientId, Witness> onPaths = new LinkedHashMap<>();
        for (Provider one : directory.providers()) {
            boolean isAsked = services.contains(one.serviceName());
            if ((isAsked || paths.contains(one.path())) && one.isOwned() && one.isInContact()) {
                (isAsked ? chosen : onPaths).merge(one.client(), one.toWitness(), Witnesses::older);
            }
        }
        for (List<Witness> oldest : oldestByPath(onPaths.values()).values()) {
            oldest.forEach(one -> chosen.merge(one.client(), one, Witnesses::older));
        }
        return List.copyOf(chosen.values());
    }

    private static Witness older(Witness one, Witness other) {
        return other.sinceMillis() < one.sinceMillis() ? other : one;
    }

    /** Keeps the witnesses with the longest contact on each path. */
    private static Map<String, List<Witness>> oldestByPath(Collection<Witness> witnesses) {
        Map<String, List<Witness>> oldest = new LinkedHashMap<>();
        for (Witness one :
                witnesses.stream()
                        .sorted(Comparator.comparingLong(Witness::sinceMillis))
                        .toList()) {
            List<Witness> onPath = oldest.computeIfAbsent(one.path(), _ -> new ArrayList<>());
            if (onPath.size() < PER_PATH_MAX) {
                onPath.add(one);
            }
        }
        oldest.remove("");
        return oldest;
    }

    /** Stores this node's answer to its own roll call. */
    public void acceptOwn(List<Witness> witnesses) {
        own = witnesses;
    }

    /** Stores the answer of a peer. An old answer is harmless, because it has its own times. */
    public void accept(NodeId peer, List<Witness> witnesses) {
        ofPeers.put(peer, witnesses);
    }

    /** Forgets all answers. */
    public void clear() {
        own = List.of();
        ofPeers.clear();
    }

    /** Prepares the answers for the queries of one check. */
    void index() {
        byClient.clear();
        ofPeers.values().forEach(all -> all.forEach(one -> byClient.put(one.client(), one)));
        own.forEach(one -> byClient.put(one.client(), one));
        byPath = oldestByPath(byClient.values());
    }

    List<Witness> on(String path) {
        return byPath.getOrDefault(path, List.of());
    }

    public Optional<Witness> find(ClientId client) {
        return Optional.ofNullable(byClient.get(client));
    }
}
