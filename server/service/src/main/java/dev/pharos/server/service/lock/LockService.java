package dev.pharos.server.service.lock;

import dev.pharos.core.lock.Claimant;
import dev.pharos.core.lock.Lock;
import dev.pharos.core.lock.LockCommand;
import dev.pharos.core.lock.LockName;
import dev.pharos.core.lock.LockOutcome;
import dev.pharos.core.lock.LockView;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.LockFacts;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.SubjectMachine;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Acquires, renews and releases locks. Locks belong to no namespace, so they need no permission.
 * The commands bypass {@code CommandWriter}, which would log every renewal.
 *
 * <p>{@code Invalid}, {@code TooLarge} and {@code Unavailable} faults may be thrown directly. All
 * other errors fail the returned stage with a {@code FaultException}. The class is thread-safe and
 * never blocks.
 */
public final class LockService implements AutoCloseable {
    private static final int TEXT_MAX = 256;

    /**
     * How long a request is retried while there is no leader. The Nacos 3.3 client waits 15 s for a
     * response.
     */
    private static final Duration HOLD = Duration.ofSeconds(12);

    private static final Duration RETRY = Duration.ofMillis(100);

    private final NodeRuntime runtime;
    private final SubjectMachine<?, LockView> machine;
    private final Cluster cluster;
    private final Leases leases;
    private final LeaseTimer timer;
    private final WaiterNotifier notifier;

    /** The clients of this node, by the number of their connection. */
    private final Map<Long, Supplier<Caller>> callers = new ConcurrentHashMap<>();

    /** The default duration and the maximum duration of a lease. */
    public record Leases(Duration standard, Duration max) {
        public static final Leases STANDARD =
                new Leases(
                        /* standard= */ Duration.ofSeconds(30),
                        /* max= */ Duration.ofSeconds(1800));
    }

    /**
     * The parts of the cluster that locks need.
     *
     * @param ledTerm returns the current term if this node is the leader, and empty otherwise
     */
    public record Cluster(CommandLog log, Supplier<OptionalLong> ledTerm) {}

    /**
     * A lock, together with the client and owner that request it. Nacos clients up to 3.2 send an
     * empty {@code owner}.
     */
    public record Claim(LockClient client, LockName name, String owner) {
        public Claim {
            if (name.key().isEmpty()) {
                throw FaultException.invalid("key", "", new Phrase("the name of the lock"));
            }
            FaultException.requireAtMost("key", name.key().length(), TEXT_MAX);
            FaultException.requireAtMost("owner", owner.length(), TEXT_MAX);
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

    /** Starts timing leases and notifying waiters. */
    public void start() {
        machine.setListener(
                (before, after) -> {
                    timer.wake();
                    notifier.changed(before, after);
                });
        timer.wake();
    }

    /**
     * Creates the lock state for a new connection.
     *
     * @param caller describes the client, which may report its address only after it has connected
     * @param onTurn is called when a lock becomes free for a waiter on this connection. It receives
     *     the lock name and the waiter's owner name, and must not block.
     */
    public LockClient connect(Supplier<Caller> caller, BiConsumer<LockName, String> onTurn) {
        LockClient client = new LockClient(runtime, () -> machine.view().lastNumber(), onTurn);
        callers.put(client.connection(), caller);
        return client;
    }

    /** Returns the locks as this node knows them. */
    public LockView view() {
        return machine.view();
    }

    /** Returns the {@link #facts(Lock)} of the locks with these numbers, in the same order. */
    public CompletionStage<List<LockFacts>> facts(List<Long> numbers) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Map<Long, Lock> locks = new HashMap<>();
                    view().locks().values().forEach(lock -> locks.put(lock.number(), lock));
                    return numbers.stream()
                            .map(locks::get)
                            .map(lock -> lock == null ? LockFacts.UNKNOWN : facts(lock))
                            .toList();
                },
                runtime.tasks());
    }

    /** Returns the holder's address and application and the time left, if this node knows them. */
    public LockFacts facts(Lock lock) {
        Optional<Caller> holder =
                lock.lease()
                        .map(lease -> callers.get(lease.holder().session().connection()))
                        .map(Supplier::get);
        return new LockFacts(
                holder.map(Caller::ip).orElse(""),
                holder.map(Caller::app).orElse(""),
                timer.remainingMillis(lock).orElse(-1));
    }

    /**
     * Removes a disconnected client from the wait queues of all locks.
     *
     * <p>A failure is not retried. When the client reaches the head of a queue and does not take
     * the lock in time, it is removed anyway.
     */
    public void disconnect(LockClient client) {
        client.close();
        callers.remove(client.connection());
        if (notifier.remove(client) && machine.view().waiters() > 0) {
            var _ = cluster.log().append(new LockCommand.Disconnect(client.connection()));
        }
    }

    /**
     * Acquires a lock for {@code millis} milliseconds. A negative value selects the default
     * duration.
     */
    public CompletionStage<LockOutcome> acquire(Claim claim, long millis, boolean waits) {
        long leaseMillis = leaseMillis(millis);
        if (waits) {
            notifier.add(claim.client());
        }
        return OutcomeStages.applied(
                counted(
                        claim,
                        by -> new LockCommand.Acquire(claim.name(), by, leaseMillis, waits)));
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
        return counted(claim, by -> new LockCommand.Unlock(claim.name(), by));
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

    private CompletionStage<LockOutcome> counted(
            Claim claim, Function<Claimant, LockCommand> command) {
        LockClient client = claim.client();
        return client.counted(claim.name(), claim.owner(), by -> append(claim, command.apply(by)));
    }

    /**
     * Returns the duration of a lease. If the client asks for more than the maximum, it gets the
     * maximum, as in Nacos 3.3.
     */
    private long leaseMillis(long asked) {
        if (asked == 0) {
            throw FaultException.invalid(
                    "expiredTime",
                    "0",
                    new Phrase("a positive number of milliseconds, or -1 for the default"));
        }
        return Math.min(asked < 0 ? leases.standard().toMillis() : asked, leases.max().toMillis());
    }

    /**
     * Appends a lock command, and retries it during a leader election. The retries are needed
     * because the Nacos 3.3 client stops renewing its lease after a single failure.
     */
    private CompletionStage<LockOutcome> append(Claim claim, LockCommand command) {
        // Nacos clients up to 3.2 send no owner. They wait only 3 s, which is one deadline.
        return claim.owner().isEmpty()
                ? cluster.log().append(command)
                : attempt(claim.client(), command, runtime.steadyMillis() + HOLD.toMillis());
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

    /**
     * Returns whether a failed command may be retried. A renewal can safely be applied twice. Any
     * other command is retried only if it certainly was not applied.
     */
    private static boolean isRepeatable(LockCommand command, Throwable failure) {
        return command instanceof LockCommand.Renew
                ? StageFailures.fault(failure).isPresent()
                : StageFailures.is(Fault.NoLeader.class, failure)
                        || StageFailures.is(Fault.Unavailable.class, failure);
    }
}
