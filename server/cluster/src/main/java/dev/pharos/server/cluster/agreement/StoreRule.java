package dev.pharos.server.cluster.agreement;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.cluster.report.StoreMark.Standing;
import dev.pharos.server.cluster.report.StoreReport;
import dev.pharos.server.spi.NodeAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether this node is set up to use the same configuration store (data folder or database)
 * as the cluster. A node that has passed this check is called <i>confirmed</i>.
 *
 * <ul>
 *   <li>A new or reconfigured node passes if a confirmed member uses the same store.
 *   <li>In a new cluster, the store that most members are configured with wins.
 *   <li>A confirmed node keeps its store unless a majority uses a different store.
 * </ul>
 *
 * @param address the address of the store in this node's settings, in the format of {@link
 *     StoreMark}
 * @param last the store that this node used last
 * @param hasCopy whether this node has a local copy of the configurations that are stored in a
 *     database
 * @param voters the voting members, or an empty list if this node does not know them yet
 * @param others the other nodes that have sent a status report recently
 */
record StoreRule(
        NodeId self,
        String address,
        StoreMark last,
        boolean hasCopy,
        List<NodeId> voters,
        List<Other> others) {
    /** How the store of another member compares with this node's store. */
    enum Match {
        SAME,
        DIFFERENT,
        UNKNOWN
    }

    /**
     * Another node and its configuration store.
     *
     * @param store the node's description of its store
     * @param match the result of comparing the stores. It is {@code UNKNOWN} until the other node
     *     has confirmed that it uses the cluster's store.
     */
    record Other(NodeId id, NodeAddress address, StoreReport store, Match match) {
        StoreMark mark() {
            return store.mark();
        }

        boolean hasLostDatabase() {
            return !mark().isFolder() && !store.isLive();
        }

        boolean isRefused() {
            return store.isRefused();
        }
    }

    /** The decision whether this node may use its store. */
    sealed interface Verdict {
        /** This node may use its store. */
        record Use(Standing standing) implements Verdict {}

        /**
         * This node must not use its store, because the cluster uses the store at {@code
         * clusterAddress}.
         */
        record Refuse(String clusterAddress) implements Verdict {}

        /** No decision is possible yet, because too few members have sent a status report. */
        record Wait() implements Verdict {}
    }

    /**
     * Returns whether this node has already passed the store check, and its configured store has
     * not changed since then.
     */
    boolean isConfirmed() {
        return last.isConfirmed() && last.address().equals(address);
    }

    /**
     * Returns whether another member uses the same store as this node. Only members whose store is
     * confirmed as the cluster's store count.
     */
    boolean hasMemberWithSameStore() {
        return others.stream().anyMatch(other -> other.match() == Match.SAME);
    }

    Verdict decide() {
        return isConfirmed() ? decideAgain() : decideFirst();
    }

    private Verdict decideAgain() {
        Map<Long, List<Other>> byDatabaseId =
                opponents().stream()
                        .filter(other -> voters.contains(other.id()))
                        .collect(Collectors.groupingBy(StoreRule::databaseId));
        for (List<Other> group : byDatabaseId.values()) {
            if (isMajority(group.size())) {
                return new Verdict.Refuse(group.getFirst().mark().address());
            }
        }
        return new Verdict.Use(haveAllSwitched() ? Standing.CONFIRMED : last.standing());
    }

    private static long databaseId(Other other) {
        return other.store().position().databaseId();
    }

    private Verdict decideFirst() {
        Standing confirmed = isSwitching() ? Standing.MOVING : Standing.CONFIRMED;
        if (hasMemberWithSameStore()) {
            return new Verdict.Use(confirmed);
        }
        if (isReplacingLostDatabase()) {
            return new Verdict.Use(last.standing());
        }
        List<Other> opponents = isSwitching() ? opponents() : different().toList();
        if (!opponents.isEmpty()) {
            return new Verdict.Refuse(opponents.getFirst().mark().address());
        }
        if (isSwitching()) {
            return new Verdict.Use(confirmed);
        }
        return voters.contains(self) && isMajority(1 + reportingVoters().count()) && isMostNamed()
                ? new Verdict.Use(confirmed)
                : new Verdict.Wait();
    }

    /**
     * Returns whether this node is switching to a new database because the old database is lost.
     * The old database counts as lost if no member that uses it can write to it.
     *
     * <p>This node may then connect to the new database. Until an operator decides how to continue,
     * the node only serves its local copy of the configurations, and writes nothing.
     */
    boolean isReplacingLostDatabase() {
        boolean hasChangedDatabase =
                last.isConfirmed() && !last.isFolder() && !isFolder() && !isConfirmed();
        return hasChangedDatabase
                && hasCopy
                && different().findAny().isPresent()
                && different().allMatch(Other::hasLostDatabase);
    }

    /** Returns whether this node is switching from its data folder to a database. */
    private boolean isSwitching() {
        return last.hasUsedFolder() && !isFolder();
    }

    private boolean isFolder() {
        return address.equals(StoreMark.FOLDER);
    }

    Stream<Other> different() {
        return others.stream().filter(other -> other.match() == Match.DIFFERENT);
    }

    /**
     * Returns the members that use a different store than this node. Differences are ignored while
     * the cluster migrates into a database or replaces a lost database, because they are expected
     * then.
     */
    List<Other> opponents() {
        if (isReplacingLostDatabase()) {
            return List.of();
        }
        return different().filter(other -> !isSeparatedByMove(other)).toList();
    }

    /**
     * Returns whether the cluster is migrating into a database, and only one of this node and
     * {@code other} has switched so far.
     */
    boolean isSeparatedByMove(Other other) {
        boolean isMoveUnderWay =
                isSwitching()
                        || last.standing() == Standing.MOVING
                        || others.stream()
                                .anyMatch(one -> one.mark().standing() == Standing.MOVING);
        return isMoveUnderWay && isFolder() != other.mark().isFolder();
    }

    private boolean haveAllSwitched() {
        long switched =
                reportingVoters()
                        .filter(other -> other.mark().isConfirmed() && !other.mark().isFolder())
                        .count();
        return voters.contains(self) && 1 + switched == voters.size();
    }

    private Stream<Other> reportingVoters() {
        return others.stream().filter(other -> voters.contains(other.id()));
    }

    private boolean isMajority(long members) {
        return members > voters.size() / 2;
    }

    /**
     * Returns whether this node is configured with the same store as most nodes. In a tie, the
     * store of the node with the lowest id wins.
     */
    private boolean isMostNamed() {
        NavigableMap<NodeId, String> named = new TreeMap<>(Map.of(self, address));
        others.stream()
                .filter(other -> !other.isRefused())
                .forEach(other -> named.put(other.id(), other.mark().address()));
        Collection<String> all = named.values();
        return Collections.max(all, Comparator.comparingInt(one -> Collections.frequency(all, one)))
                .equals(address);
    }
}
