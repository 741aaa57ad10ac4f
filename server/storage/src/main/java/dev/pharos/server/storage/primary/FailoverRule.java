package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.PeerAnswers;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.changelog.DatabaseIdentity;
import dev.pharos.server.storage.primary.ServerState.Data;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides which server a node uses. The decision is a pure function of the four components. See
 * decision 0042.
 *
 * @param addresses the number of addresses in the settings
 * @param servers the servers that have answered, in the order of the settings
 * @param databaseId the id of the database that this node serves, or 0 at its first start
 * @param primary the newest record that this node, another node or a server knows
 */
record FailoverRule(int addresses, List<ServerState> servers, long databaseId, Primary primary) {
    static final Phrase UNREACHABLE =
            new Phrase(
                    "it does not have this cluster's configurations, and another listed"
                            + " server is unreachable");
    static final Phrase OUTSIDE_GROUP =
            new Phrase("it is not a synced or ONLINE member of a group that has a majority");
    static final Phrase REPLICA =
            new Phrase(
                    "it is still a replica. To promote a MySQL server, let it apply its relay"
                            + " log, and then run STOP REPLICA and RESET REPLICA ALL");
    static final Phrase UNPROVEN =
            new Phrase(
                    "it does not prove that it was promoted, so it may be a replica. The proof"
                            + " needs the privilege REPLICATION CLIENT in MySQL, and SLAVE MONITOR"
                            + " in MariaDB");
    static final Phrase REPLACED =
            new Phrase("it is a former primary, and has not replicated from the present primary");
    static final Phrase BEHIND = new Phrase("it lacks changes that the nodes have");

    private static final Comparator<Verdict> BEST_FIRST =
            Comparator.comparing((Verdict one) -> one instanceof Verdict.Refuse)
                    .thenComparing(one -> one instanceof Verdict.FailOver)
                    .thenComparingLong(one -> -one.server().writers())
                    .thenComparingLong(one -> -one.server().recorded().term())
                    .thenComparing(one -> one.server().data())
                    .thenComparing(one -> one.server().role())
                    .thenComparingLong(one -> -one.server().progress());

    /** Returns the verdict about the best writable server, or empty if no server is writable. */
    Optional<Verdict> decide() {
        // Ignores a former primary, whose copy would exclude a primary that has loaded a dump.
        boolean isFound =
                servers.stream()
                        .anyMatch(one -> hasOwnDatabase(one) && !one.wasReplacedBy(primary));
        return servers.stream()
                .filter(one -> one.role() != Role.READ_ONLY && (hasOwnDatabase(one) || !isFound))
                .map(this::judge)
                .min(BEST_FIRST);
    }

    /** The first matching statement decides. */
    private Verdict judge(ServerState server) {
        boolean isPrimary = primary.names(server.name());
        // A server without the data may be a wrong database, while the right database is down.
        boolean lacksData =
                databaseId == DatabaseIdentity.NONE
                        ? server.data() == Data.EMPTY && !isPrimary
                        : !hasOwnDatabase(server);
        if (lacksData && !haveAllAnswered() && server.writers() == 0) {
            return new Verdict.Refuse(server, UNREACHABLE);
        }
        // A server outside its group gets no writes, unless an operator has chosen it.
        if (server.role() == Role.OUTSIDE_GROUP && !isPrimary) {
            return new Verdict.Refuse(server, OUTSIDE_GROUP);
        }
        // ReloadGuard decides about another database.
        if (!hasOwnDatabase(server)) {
            return new Verdict.Use(server);
        }
        return isPrimary ? stayWith(server) : changeTo(server);
    }

    private Verdict stayWith(ServerState server) {
        // A primary that has become a replica has lost its proof.
        if (server.role() == Role.REPLICA && !primary.isReplica() && addresses > 1) {
            return new Verdict.Refuse(server, REPLICA);
        }
        // A single primary that is behind has loaded an older dump, and the nodes follow it. But
        // another member of a group, or a server that does not answer, may have the changes.
        boolean mayBeElsewhere = server.role() == Role.MEMBER || !haveAllAnswered();
        return server.data() == Data.BEHIND && mayBeElsewhere && server.writers() == 0
                ? new Verdict.Refuse(server, BEHIND)
                : new Verdict.Use(server);
    }

    private Verdict changeTo(ServerState server) {
        if (server.wasReplacedBy(primary) && !server.recorded().succeeds(primary)) {
            return new Verdict.Refuse(server, REPLACED);
        }
        // The only address must lead to the server, or the server must prove its role.
        boolean isProven = server.role() == Role.MEMBER || server.role() == Role.PRIMARY;
        if (addresses > 1 && !isProven && !isFirstChoice(server)) {
            return new Verdict.Refuse(server, server.role() == Role.REPLICA ? REPLICA : UNPROVEN);
        }
        // The server must have every change, and must know every failover. If an operator has
        // replaced the database, the new database need not have the old records of failovers.
        boolean hasMissedFailover =
                server.recorded().term() < primary.term() && !server.recorded().succeeds(primary);
        if (primary.term() > 0 && (server.data() == Data.BEHIND || hasMissedFailover)) {
            return new Verdict.Refuse(server, BEHIND);
        }
        return new Verdict.FailOver(server);
    }

    /** Before any primary is recorded, the operator's order of the addresses replaces the proof. */
    private boolean isFirstChoice(ServerState server) {
        if (primary.term() > 0) {
            return false;
        }
        // Two primaries that replicate from each other are both replicas.
        return server.role() == Role.REPLICA
                ? haveAllAnswered() && servers.stream().allMatch(one -> one.role() == Role.REPLICA)
                : servers.indexOf(server) == server.address();
    }

    /** Returns a read-only server from which this node can read without going back in time. */
    Optional<ServerState> readable() {
        return servers.stream()
                .filter(one -> one.role() == Role.READ_ONLY && one.data() != Data.BEHIND)
                .filter(one -> haveAllAnswered() || one.data() != Data.EMPTY)
                .filter(one -> !hasOwnDatabase(one) || one.recorded().term() >= primary.term())
                .findFirst();
    }

    /** Returns whether more nodes use another member. Writes on different members conflict. */
    boolean hasBetterMember(ServerState own, PeerAnswers peers) {
        long ownWriters = 1 + peers.writersOf(own.process());
        for (ServerState one : servers) {
            long votes = peers.writersOf(one.process()) + (one.address() < own.address() ? 1 : 0);
            if (own.role() == Role.MEMBER && one.role() == Role.MEMBER && votes > ownWriters) {
                return true;
            }
        }
        return false;
    }

    boolean haveAllAnswered() {
        return servers.size() == addresses;
    }

    private boolean hasOwnDatabase(ServerState server) {
        return databaseId == DatabaseIdentity.NONE
                || server.recorded().continues(databaseId)
                || server.wasReplacedBy(primary);
    }
}
