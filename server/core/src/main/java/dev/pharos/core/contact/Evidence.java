package dev.pharos.core.contact;

import dev.pharos.core.contact.Provider.Replica;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.ServiceName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Answers the questions of {@link RetentionRule} about the lost providers of one check. */
public final class Evidence {
    private final Provider.Directory directory;
    private final Witnesses witnesses;
    private final Returns returns;
    private final long nowMillis;
    private final Map<Endpoint, List<Provider>> atEndpoint = new LinkedHashMap<>();
    private final Map<ServiceName, Map<String, Cluster>> clusters = new LinkedHashMap<>();

    /**
     * The callable instances of one Nacos cluster of a service.
     *
     * @param unwatched the number of instances that have no provider
     */
    private record Cluster(int size, long unwatched, List<Witness> inContact) {}

    public Evidence(
            Provider.Directory directory,
            List<LostProvider> lost,
            Witnesses witnesses,
            Returns returns,
            long nowMillis) {
        this.directory = directory;
        this.witnesses = witnesses;
        this.returns = returns;
        this.nowMillis = nowMillis;
        witnesses.index();
        Map<String, SharedPath> paths = new LinkedHashMap<>();
        for (LostProvider one : lost) {
            List<Endpoint> endpoints = one.provider().endpoints();
            paths.putIfAbsent(one.provider().path(), new SharedPath(endpoints.getFirst().ip()));
            endpoints.forEach(at -> atEndpoint.putIfAbsent(at, new ArrayList<>()));
        }
        directory.providers().forEach(other -> add(other, paths));
        for (LostProvider one : lost) {
            one.absence().hasProxy |=
                    Objects.requireNonNull(paths.get(one.provider().path())).isShared();
            noteEarlierServices(one);
        }
    }

    private void add(Provider other, Map<String, SharedPath> paths) {
        List<Endpoint> endpoints = other.endpoints();
        SharedPath path = paths.get(other.path());
        if (path != null) {
            path.add(endpoints.getFirst().ip(), "");
        }
        for (Endpoint endpoint : endpoints) {
            List<Provider> there = atEndpoint.get(endpoint);
            if (there != null) {
                there.add(other);
            }
        }
    }

    /** Remembers the services that already used this address, so that they never count as new. */
    private void noteEarlierServices(LostProvider lost) {
        for (Endpoint endpoint : lost.provider().endpoints()) {
            for (Provider other : atEndpoint.getOrDefault(endpoint, List.of())) {
                if (other.toWitness().sinceMillis() <= lost.sinceMillis()) {
                    lost.absence().earlierServices.add(other.serviceName());
                }
            }
        }
    }

    /** Returns whether the connection was closed from the provider's own machine. */
    boolean hasClosedItself(LostProvider lost) {
        String path = lost.provider().path();
        CloseDetails close = lost.absence().close;
        return close.isByPeer()
                && !lost.absence().hasProxy
                && !path.isEmpty()
                && (IpAddresses.isLocalhost(path)
                        || IpAddresses.same(path, lost.provider().endpoints().getFirst().ip())
                        || IpAddresses.same(path, close.claimedIp()));
    }

    /** Returns whether no fault of a proxy or of the network can explain the loss. */
    boolean hasNoNetwork(LostProvider lost) {
        return lost.kind() == ClientInfo.Kind.SCRIPT
                || (IpAddresses.isLocalhost(lost.provider().path()) && !lost.absence().hasProxy);
    }

    /** Returns whether other services have newly registered an endpoint of the provider. */
    boolean isAddressTaken(LostProvider lost) {
        return lost.provider().endpoints().stream()
                .anyMatch(
                        at ->
                                atEndpoint.getOrDefault(at, List.of()).stream()
                                        .anyMatch(other -> isSuccessor(other, lost)));
    }

    private static boolean isSuccessor(Provider other, LostProvider lost) {
        return other.isInContact()
                && !other.serviceName().equals(lost.provider().serviceName())
                && !lost.absence().earlierServices.contains(other.serviceName());
    }

    /** Returns whether a cluster of the provider has enough other instances in contact. */
    boolean hasReplicasInContact(LostProvider lost) {
        ServiceName service = lost.provider().serviceName();
        Map<String, Cluster> all = clusters.computeIfAbsent(service, this::clustersOf);
        float threshold = directory.protectThreshold(service);
        return lost.clusters().stream()
                .anyMatch(
                        name -> all.containsKey(name) && areEnough(all.get(name), threshold, lost));
    }

    private Map<String, Cluster> clustersOf(ServiceName service) {
        return directory.replicas(service).stream()
                .collect(
                        Collectors.groupingBy(
                                Replica::cluster,
                                LinkedHashMap::new,
                                Collectors.collectingAndThen(Collectors.toList(), this::cluster)));
    }

    private Cluster cluster(List<Replica> replicas) {
        return new Cluster(
                replicas.size(),
                replicas.stream().filter(one -> !one.hasProvider()).count(),
                replicas.stream()
                        .flatMap(one -> one.provider().stream())
                        .map(one -> witnesses.find(one.client()).orElseGet(one::toWitness))
                        .toList());
    }

    /** Stops as soon as the result is known, because thousands of providers may be lost. */
    private boolean areEnough(Cluster cluster, float threshold, LostProvider lost) {
        long lastReturnMillis = returns.latest(lost.sinceMillis());
        long returnMillis = lost.kind().returnMillis();
        // Persistent instances and copies do not show a lost contact, so they count only later.
        boolean isOver = nowMillis >= Math.max(lost.sinceMillis(), lastReturnMillis) + returnMillis;
        long count = isOver ? cluster.unwatched() : 0;
        for (Witness witness : cluster.inContact()) {
            if (isEnough(count, cluster, threshold)) {
                break;
            }
            count += counts(witness, lost, lastReturnMillis) ? 1 : 0;
        }
        return isEnough(count, cluster, threshold);
    }

    private static boolean isEnough(long count, Cluster cluster, float threshold) {
        return count > 0 && (float) count / cluster.size() >= threshold;
    }

    /**
     * While providers are coming back, a contact that has begun since the loss counts only after
     * the time to return. The clients of an unreachable node have had the grace period instead.
     */
    private static boolean counts(Witness witness, LostProvider lost, long lastReturnMillis) {
        // A busy node notices a close late, when other clients have already returned.
        long marginMillis = witness.hasReturned() ? Returns.TOGETHER_MILLIS : 0;
        boolean waits =
                witness.sinceMillis() + marginMillis > lost.sinceMillis()
                        && lost.loss().cause() != LossCause.NODE_UNREACHABLE;
        long returnedMillis =
                Math.max(
                        lastReturnMillis,
                        witness.hasReturned() ? witness.sinceMillis() : Loss.NEVER);
        return witness.heardMillis() >= lost.evidenceFromMillis()
                && (!waits || witness.heardMillis() >= returnedMillis + lost.kind().returnMillis());
    }

    /** Returns whether the provider's path has worked for its whole time to return. */
    boolean hasHadWorkingPath(LostProvider lost) {
        long startMillis = Math.max(lost.loss().sinceMillis(), returns.latest(lost.sinceMillis()));
        long returnMillis = lost.kind().returnMillis();
        if (hasClosedItself(lost)) {
            return nowMillis >= startMillis + returnMillis;
        }
        return witnesses.on(lost.provider().path()).stream()
                .anyMatch(
                        one ->
                                one.heardMillis()
                                        >= Math.max(startMillis, one.sinceMillis()) + returnMillis);
    }
}
