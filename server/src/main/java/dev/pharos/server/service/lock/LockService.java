package dev.pharos.server.service.lock;

import dev.pharos.core.lock.LockCommand;
import dev.pharos.core.lock.LockName;
import dev.pharos.core.lock.LockOutcome;
import dev.pharos.core.lock.LockView;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.SubjectMachine;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Takes, renews and releases locks. They belong to no namespace, so they need no permission. The
 * commands bypass {@code CommandWriter}, which would log each renewal.
 *
 * <p>Fails: {@code Invalid}, {@code TooLarge} or {@code Unavailable}, thrown; otherwise every stage
 * with {@code FaultException}. Thread: any; never blocks.
 */
public final class LockService implements AutoCloseable {
    private static final int TEXT_MAX = 256;

    /** Time for which a request is held without a leader; client 3.3 waits 15 s. */
    private static final Duration HOLD = Duration.ofSeconds(12);

    /** The same for clients without an owner, which wait 3 s. */
    private static final Duration OWNERLESS_HOLD = Duration.ofMillis(1_500);

    private static final Duration RETRY = Duration.ofMillis(100);

    private final NodeRuntime runtime;
    private final SubjectMachine<?, LockView> machine;
    private final Cluster cluster;
    private final Leases leases;
    private final LeaseTimer timer;
    private final WaiterNotifier notifier;

    /** The duration of a lease for which the client names none, and the longest one. */
    public record Leases(Duration standard, Duration max) {}

    /**
     * The cluster as locks see it.
     *
     * @param ledTerm returns the term in which this node leads; empty if it does not
     * @param levelRefusal returns why the log takes no locks yet, if it does not
     */
    public record Cluster(
            CommandLog log,
            Supplier<OptionalLong> ledTerm,
            Supplier<Optional<Fault>> levelRefusal) {}

    /** A lock, and who asks for it; {@code owner} is empty for clients up to 3.2. */
    public record Claim(LockClient client, LockName name, String owner) {
        public Claim {
            if (name.key().isEmpty()) {
                throw FaultException.invalid("key", "", "the name of the lock");
            }
            requireShort("key", name.key());
            requireShort("owner", owner);
        }

        private static void requireShort(String field, String text) {
            if (text.length() > TEXT_MAX) {
                throw FaultException.tooLarge(field, text.length(), TEXT_MAX);
            }
        }
    }

    public LockService(
            NodeRuntime runtime,
            SubjectMachine<?, LockView> machine,
            Cluster cluster,
            Leases leases) {
        this.runtime = runtime;
        this.machine = machine;
        this.cluster = cluster;
        this.leases = leases;
        this.timer = new LeaseTimer(runtime, machine::view, cluster.log(), cluster.ledTerm());
        this.notifier = new WaiterNotifier(runtime, machine::view);
    }

    /** Begins to time leases and to notify waiters. */
    public void start() {
        machine.setListener(
                (before, after) -> {
                    timer.wake();
                    notifier.changed(before, after);
                });
        timer.wake();
    }

    /** Opens a client; {@code onTurn} gets the lock and the owner, and must not block. */
    public LockClient connect(BiConsumer<LockName, String> onTurn) {
        return new LockClient(runtime, () -> machine.view().lastNumber(), onTurn);
    }

    /** Gives up a client's places in queues. If that fails, each ends when its turn has passed. */
    public void disconnect(LockClient client) {
        client.close();
        if (notifier.remove(client) && machine.view().waiters() > 0) {
            var _ = cluster.log().append(new LockCommand.Disconnect(client.connection()));
        }
    }

    /** Takes a lock for a duration; a negative one means the standard. */
    public CompletionStage<LockOutcome> acquire(Claim claim, long millis, boolean waits) {
        long leaseMillis = leaseMillis(millis);
        if (waits) {
            notifier.add(claim.client());
        }
        return claim.client()
                .counted(
                        claim.name(),
                        claim.owner(),
                        claimant ->
                                append(
                                        claim,
                                        new LockCommand.Acquire(
                                                claim.name(), claimant, leaseMillis, waits)))
                .thenCompose(LockService::unlessRefused);
    }

    public CompletionStage<LockOutcome> renew(Claim claim, long millis) {
        LockClient client = claim.client();
        boolean isSettled = !claim.owner().isEmpty() && client.isSettled();
        return append(
                claim,
                new LockCommand.Renew(
                        claim.name(),
                        client.claimant(claim.owner()),
                        leaseMillis(millis),
                        isSettled));
    }

    public CompletionStage<LockOutcome> release(Claim claim) {
        return claim.client()
                .counted(
                        claim.name(),
                        claim.owner(),
                        claimant -> append(claim, new LockCommand.Release(claim.name(), claimant)));
    }

    public CompletionStage<LockOutcome> cancelWait(Claim claim) {
        return append(
                claim,
                new LockCommand.CancelWait(claim.name(), claim.client().claimant(claim.owner())));
    }

    @Override
    public void close() {
        timer.close();
    }

    private static CompletionStage<LockOutcome> unlessRefused(LockOutcome outcome) {
        return OutcomeStages.applied(CompletableFuture.completedStage(outcome));
    }

    /** Source: Nacos 3.3, which cuts a longer lease to the maximum too. */
    private long leaseMillis(long asked) {
        if (asked == 0) {
            throw FaultException.invalid("expiredTime", "0", "milliseconds, or -1 for the default");
        }
        return Math.min(asked < 0 ? leases.standard().toMillis() : asked, leases.max().toMillis());
    }

    /** Holds a request through an election: after one failure, client 3.3 never renews again. */
    private CompletionStage<LockOutcome> append(Claim claim, LockCommand command) {
        Optional<Fault> refusal = cluster.levelRefusal().get();
        if (refusal.isPresent()) {
            return OutcomeStages.refused(refusal.get());
        }
        Duration hold = claim.owner().isEmpty() ? OWNERLESS_HOLD : HOLD;
        return attempt(claim.client(), command, runtime.steadyMillis() + hold.toMillis());
    }

    private CompletionStage<LockOutcome> attempt(
            LockClient client, LockCommand command, long endMillis) {
        return cluster.log()
                .append(command)
                .exceptionallyCompose(
                        failure -> {
                            if (!isRepeatable(command, failure)) {
                                return CompletableFuture.failedStage(failure);
                            }
                            CompletableFuture<Boolean> paused = new CompletableFuture<>();
                            runtime.after(RETRY, runtime.tasks(), () -> paused.complete(true));
                            return paused.thenCompose(
                                    _ ->
                                            client.isClosed() || runtime.steadyMillis() > endMillis
                                                    ? CompletableFuture.failedStage(failure)
                                                    : attempt(client, command, endMillis));
                        });
    }

    /** Only a renewal may be applied twice; another command is repeated if it was not started. */
    private static boolean isRepeatable(LockCommand command, Throwable failure) {
        return command instanceof LockCommand.Renew
                ? StageFailures.fault(failure).isPresent()
                : StageFailures.is(Fault.NoLeader.class, failure)
                        || StageFailures.is(Fault.Unavailable.class, failure);
    }
}
