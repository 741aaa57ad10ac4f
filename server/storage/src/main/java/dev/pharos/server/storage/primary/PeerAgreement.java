package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.store.ClusterStore.Position;
import dev.pharos.server.storage.PeerAnswers;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.ServerUse;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps two nodes from publishing to different primaries. Before a failover, each node that answers
 * promises to leave the old primary. A silent node leaves it by itself when its lease ends.
 * Thread-safe.
 */
final class PeerAgreement {
    /** A node may publish for this long after it has last seen that the majority is not silent. */
    static final Duration LEASE = Duration.ofSeconds(10);

    /** Outlasts the transaction that records the new primary, whose timeouts are shorter. */
    private static final Duration PROMISE = Duration.ofSeconds(5);

    static final Phrase OTHER_FAILOVER =
            new Phrase("another node is failing over to a different server");
    static final Phrase TOO_FEW =
            new Phrase("too few nodes answer, and a missing node may still use another server");

    static final Phrase UNCONFIRMED =
            new Phrase(
                    "it may no longer be the primary, because the majority of the nodes and another"
                            + " listed server do not answer. Start that server. If it is lost,"
                            + " remove its URL from the settings, and lower db.num");

    private static final Fault CUT_OFF =
            new Fault.Unavailable(
                    new Phrase(
                            "the majority of the nodes is silent, so this node may have missed a"
                                    + " failover of the database"),
                    new Phrase(
                            "use another node, or repair the network. If the other nodes are lost"
                                    + " for good, run `pharos cluster recover`"));

    private final NodeRuntime runtime;
    private final BooleanSupplier hasFailed;
    private final Supplier<Primary> known;
    private final Supplier<Position> served;

    /** Asks the other nodes. The argument asks for the promise to write only to this server. */
    private final Function<OptionalLong, PeerAnswers> question;

    /** The server process to which this node has the permit to write. */
    private OptionalLong permit = OptionalLong.empty();

    /** The only server to which this node may write. The first survey after its end clears it. */
    private OptionalLong promised = OptionalLong.empty();

    private long promisedNanos;

    /** Whether this node has not written since its start or since its last promise. */
    private boolean mayHaveMissedFailover = true;

    private PeerAnswers last = PeerAnswers.STANDALONE;
    private long leaseEndNanos;
    private long silentSinceNanos;

    /** The worker must check {@link #isGranted} between the end of a failure and its next write. */
    PeerAgreement(
            NodeRuntime runtime,
            BooleanSupplier hasFailed,
            Supplier<Primary> known,
            Supplier<Position> served,
            Function<OptionalLong, PeerAnswers> question) {
        this.runtime = runtime;
        this.hasFailed = hasFailed;
        this.known = known;
        this.served = served;
        this.question = question;
        this.leaseEndNanos = runtime.nanos();
    }

    /** Lets this node write to a server. Fails if it has promised another server. */
    synchronized void grant(ServerState server) throws ServerRefusedException {
        if (isBoundToOther(server.name())) {
            throw new ServerRefusedException(OTHER_FAILOVER);
        }
        permit = OptionalLong.of(server.process());
        mayHaveMissedFailover = false;
    }

    synchronized void revoke() {
        permit = OptionalLong.empty();
    }

    synchronized boolean isGranted() {
        return permit.isPresent();
    }

    synchronized boolean isBoundToOther(long name) {
        return promised.orElse(name) != name;
    }

    /** Forgets an ended promise, because the survey will show the failover if it has happened. */
    synchronized void beginSurvey() {
        promised = validPromise();
    }

    private OptionalLong validPromise() {
        return runtime.nanos() - promisedNanos < PROMISE.toNanos()
                ? promised
                : OptionalLong.empty();
    }

    /** Answers another node, which may ask for a promise. Never blocks. */
    synchronized ServerUse answer(OptionalLong newPrimary) {
        newPrimary.ifPresent(this::promise);
        OptionalLong process = hasFailed.getAsBoolean() ? OptionalLong.empty() : permit;
        return new ServerUse(known.get(), served.get(), process, validPromise());
    }

    /** A node can promise only while it cannot write. */
    private synchronized boolean promise(long name) {
        if ((isGranted() && !hasFailed.getAsBoolean()) || validPromise().orElse(name) != name) {
            return false;
        }
        revoke();
        promised = OptionalLong.of(name);
        promisedNanos = runtime.nanos();
        mayHaveMissedFailover = true;
        return true;
    }

    /**
     * Asks the other nodes, and renews the lease. If they know of a failover, this node loses its
     * permit to write. Blocks for less than a second.
     */
    PeerAnswers ask(OptionalLong newPrimary) {
        long startNanos = runtime.nanos();
        PeerAnswers answers = question.apply(newPrimary);
        long databaseId = served.get().databaseId();
        if (answers.all().stream()
                .map(ServerUse::primary)
                .filter(one -> one.continues(databaseId))
                .anyMatch(one -> known.get().orNewer(one).server() != known.get().server())) {
            revoke();
        }
        synchronized (this) {
            if (!answers.isMajoritySilent()) {
                leaseEndNanos = startNanos + LEASE.toNanos();
            }
            if (answers.silent() > last.silent()) {
                silentSinceNanos = runtime.nanos();
            }
            last = answers;
        }
        return answers;
    }

    synchronized boolean hasLease() {
        return leaseEndNanos - runtime.nanos() > 0;
    }

    /** Returns a fault if the lease has ended, and the last question could not renew it. */
    synchronized Optional<Fault> whyCutOff() {
        return Optional.of(CUT_OFF).filter(_ -> !hasLease() && last.isMajoritySilent());
    }

    /** Returns why this node must not write to the server that the rule has accepted. */
    synchronized Optional<Phrase> objection(
            FailoverRule rule, Verdict verdict, PeerAnswers answers) {
        ServerState server = verdict.server();
        if (rule.primary().term() == 0) {
            return Optional.empty();
        }
        if (verdict instanceof Verdict.FailOver) {
            // After their start, stopped nodes learn of the failover from the only address.
            boolean isAgreed =
                    answers.isMajority()
                            ? answers.silent() == 0
                                    || runtime.nanos() - silentSinceNanos >= LEASE.toNanos()
                            : answers.silent() == 0 && rule.addresses() == 1;
            return stillWrites(answers).or(() -> Optional.of(TOO_FEW).filter(_ -> !isAgreed));
        }
        // If this node has missed a failover, another server or the majority knows about it.
        boolean isConfirmed =
                !mayHaveMissedFailover
                        || server.role() == Role.MEMBER
                        || server.writers() > 0
                        || rule.haveAllAnswered()
                        || answers.isMajority();
        return Optional.of(UNCONFIRMED).filter(_ -> !isConfirmed);
    }

    private Optional<Phrase> stillWrites(PeerAnswers answers) {
        long databaseId = served.get().databaseId();
        Phrase writes =
                new Phrase("it is not the primary, and node {node} still writes to the primary");
        return answers.find(use -> use.process().isPresent() && use.primary().continues(databaseId))
                .map(node -> writes.with("node", node));
    }

    /** Fails unless all nodes that answer promise to write only to the server with this name. */
    PeerAnswers obtainPromises(long name) throws ServerRefusedException {
        if (!promise(name)) {
            throw new ServerRefusedException(OTHER_FAILOVER);
        }
        PeerAnswers answers = ask(OptionalLong.of(name));
        Optional<Phrase> refusal =
                stillWrites(answers)
                        .or(
                                () ->
                                        answers.find(use -> use.promised().orElse(name) != name)
                                                .map(_ -> OTHER_FAILOVER));
        if (refusal.isPresent()) {
            throw new ServerRefusedException(refusal.get());
        }
        return answers;
    }
}
