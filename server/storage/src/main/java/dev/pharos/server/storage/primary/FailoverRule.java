package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.PeerAnswers;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.ServerUse;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which server a node uses. The node stays with the recorded primary. Another server
 * becomes the primary only if it was promoted, if it has every change, and if all nodes have left
 * the old primary. See decision 0042.
 *
 * @param addresses the number of addresses in the settings
 * @param servers the servers that have answered, in the order of the settings
 * @param databaseId the id of the database that this node serves, or 0
 * @param known the newest primary that this node knew before
 * @param unconfirmedTerm the term in which this node wrote last, if a failover may have happened
 *     since then without this node
 * @param usedAddress the address to which this node wrote last, or -1
 * @param overdue the addresses whose servers have had their time to catch up
 */
record FailoverRule(
        int addresses,
        List<ServerState> servers,
        PeerAnswers peers,
        long databaseId,
        Primary known,
        OptionalLong unconfirmedTerm,
        int usedAddress,
        Set<Integer> overdue) {
    private static final Phrase REPLICA =
            new Phrase(
                    "it is still a replica. Start the primary, or promote this server with STOP"
                            + " REPLICA if the primary is lost");
    private static final Phrase BEHIND = new Phrase("it lacks changes that the nodes have");
    private static final Phrase REPLACED =
            new Phrase("it is a former primary, and has not replicated from the present primary");

    /** Returns the newest primary that this node, another node or a server knows. */
    Primary newest() {
        Stream<Primary> ofPeers =
                peers.all().stream().map(ServerUse::primary).filter(this::isOfCluster);
        Stream<Primary> ofServers =
                servers.stream().filter(this::hasOwnDatabase).map(ServerState::recorded);
        boolean isKnownValid = databaseId != DatabaseIdentity.NONE || isOfCluster(known);
        Primary own = isKnownValid ? known : Primary.NONE;
        return Stream.concat(ofPeers, ofServers).reduce(own, Primary::orNewer);
    }

    boolean haveAllAnswered() {
        return servers.size() == addresses;
    }

    private boolean isOfCluster(Primary primary) {
        return databaseId == DatabaseIdentity.NONE
                ? servers.stream().anyMatch(one -> primary.continues(one.recorded().databaseId()))
                : primary.continues(databaseId);
    }

    private boolean hasOwnDatabase(ServerState server) {
        return databaseId == DatabaseIdentity.NONE || server.recorded().continues(databaseId);
    }

    /** Returns the verdict about the best writable server, or empty if no server is writable. */
    Optional<Verdict> decide() {
        Primary newest = newest();
        List<ServerState> writable =
                servers.stream().filter(one -> one.server().isWritable()).toList();
        Optional<ServerState> primary =
                writable.stream()
                        .filter(one -> one.isNamedBy(newest) && !isDemoted(one, newest))
                        .min(
                                Comparator.comparingLong(
                                                (ServerState one) ->
                                                        -peers.writersOf(one.process()))
                                        .thenComparing(ServerState::lacksChanges));
        if (primary.isPresent()) {
            return Optional.of(stayWith(primary.get(), newest));
        }
        return writable.stream()
                .filter(one -> hasOwnDatabase(one) || one.wasReplacedBy(newest))
                .map(one -> changeTo(one, newest))
                .min(
                        Comparator.comparingInt(FailoverRule::rank)
                                .thenComparingLong(one -> -one.server().recorded().term())
                                .thenComparingLong(one -> -one.server().progress()))
                // ReloadGuard decides about a server that has another database.
                .or(() -> writable.stream().findFirst().map(Verdict.Use::new));
    }

    /**
     * Returns whether somebody has made the primary a replica of a promoted server, without
     * read_only.
     */
    private boolean isDemoted(ServerState primary, Primary newest) {
        return primary.replication() == Replication.RUNNING
                && !newest.isReplica()
                && !isUsedByPeer(primary)
                && servers.stream()
                        .filter(one -> one.server().isWritable() && hasOwnDatabase(one))
                        .anyMatch(one -> one.replication() == Replication.STOPPED);
    }

    private static int rank(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Use _ -> 0;
            case Verdict.FailOver _ -> 1;
            case Verdict.Hold _ -> 2;
            case Verdict.Wait _ -> 3;
        };
    }

    /** Returns a read-only server from which this node can read without going back in time. */
    Optional<ServerState> readable() {
        Primary newest = newest();
        return servers.stream()
                .filter(one -> !one.server().isWritable() && !one.lacksChanges())
                .filter(one -> !hasOwnDatabase(one) || one.recorded().term() >= newest.term())
                .findFirst();
    }

    private boolean isUsedByPeer(ServerState server) {
        return peers.writersOf(server.process()) > 0;
    }

    private Verdict stayWith(ServerState server, Primary newest) {
        if (isUsedByPeer(server)) {
            return new Verdict.Use(server);
        }
        // A member of a group can lag. A single server that lacks changes was restored, unless it
        // is a clone with the same name.
        boolean mayCatchUp = server.name().isGroup() || addresses > 1;
        if (server.lacksChanges() && mayCatchUp && !overdue.contains(server.address())) {
            return new Verdict.Wait(server, BEHIND);
        }
        boolean isOtherMember = server.name().isGroup() && server.address() != usedAddress;
        if (server.lacksChanges() && isOtherMember && !haveAllAnswered()) {
            return hold(server, BEHIND); // The member that does not answer may have the changes.
        }
        boolean mayBeReplaced =
                unconfirmedTerm.equals(OptionalLong.of(newest.term()))
                        && !server.name().isGroup()
                        && !haveAllAnswered()
                        && !peers.isMajority();
        return mayBeReplaced
                ? hold(
                        server,
                        new Phrase(
                                "another server may have replaced it, and this node reaches neither"
                                        + " all servers nor a majority of the nodes"))
                : new Verdict.Use(server);
    }

    private Verdict changeTo(ServerState server, Primary newest) {
        Optional<String> writer =
                peers.find(use -> use.process().isPresent() && isOfCluster(use.primary()));
        if (writer.isPresent() && newest.term() > 0) {
            return new Verdict.Wait(server, stillWrites(writer.get()));
        }
        if (addresses == 1 && newest.term() == 0) {
            return new Verdict.FailOver(server, false);
        }
        boolean isPromoted =
                server.replication() == Replication.STOPPED || isRoleIrrelevant(server, newest);
        if (!isPromoted && server.replication() == Replication.RUNNING) {
            return new Verdict.Wait(server, REPLICA);
        }
        if (addresses == 1) {
            return followAddress(server, newest);
        }
        if (isBehind(server, newest)) {
            return hold(server, server.wasReplacedBy(newest) ? REPLACED : BEHIND);
        }
        if (!isPromoted) {
            return hold(
                    server,
                    new Phrase(
                            "it may still be a replica. MySQL tells that only to an account with"
                                    + " the privilege REPLICATION CLIENT"));
        }
        // If all servers answer, the old primary is read-only or gone, so no missing node can use
        // it.
        if (newest.term() > 0 && !haveAllAnswered() && !peers.isComplete()) {
            return hold(server, unreachableNodes());
        }
        return new Verdict.FailOver(server, false);
    }

    /** The move of the only address has chosen the server, so missing nodes do not count. */
    private Verdict followAddress(ServerState server, Primary newest) {
        if (!isBehind(server, newest)) {
            return new Verdict.FailOver(server, false);
        }
        if (server.wasReplacedBy(newest)) {
            return hold(server, REPLACED);
        }
        if (server.replication() == Replication.RUNNING) {
            return new Verdict.Wait(server, BEHIND);
        }
        return overdue.contains(server.address())
                ? new Verdict.FailOver(server, true)
                : new Verdict.Wait(server, BEHIND);
    }

    /** Returns whether the server may become the primary without a sign of a promotion. */
    private boolean isRoleIrrelevant(ServerState server, Primary newest) {
        boolean hasMoved =
                addresses > 1
                        && haveAllAnswered()
                        && servers.stream().noneMatch(one -> one.isNamedBy(newest));
        if (newest.term() > 0 && !hasMoved) {
            // Two primaries that replicate from each other are never promoted.
            return newest.isReplica();
        }
        if (server.replication() == Replication.UNKNOWN) {
            // The first primary is the first writable address.
            return servers.indexOf(server) == server.address();
        }
        return haveAllAnswered()
                && servers.stream()
                        .filter(one -> one.server().isWritable())
                        .allMatch(one -> one.replication() == Replication.RUNNING);
    }

    private static boolean isBehind(ServerState server, Primary newest) {
        // An operator has declared a successor, which need not know the primaries of the old
        // database.
        boolean isSuccessor = server.recorded().succeeds(newest);
        return server.lacksChanges() || (!isSuccessor && server.recorded().term() < newest.term());
    }

    /** Asks for an operator only after a while, because the primary may just be restarting. */
    private Verdict hold(ServerState server, Phrase reason) {
        return overdue.contains(server.address())
                ? new Verdict.Hold(server, reason)
                : new Verdict.Wait(server, reason);
    }

    static Phrase stillWrites(String node) {
        return new Phrase("it is not the primary, and node {node} still writes to the primary")
                .with("node", node);
    }

    static Phrase unreachableNodes() {
        return new Phrase(
                "too few nodes answer, and a missing node may still write to the old primary");
    }
}
