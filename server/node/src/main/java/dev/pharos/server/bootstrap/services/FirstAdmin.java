package dev.pharos.server.bootstrap.services;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the administrator of a new cluster, with a random password. If several nodes try at the
 * same time, only one succeeds.
 *
 * <p>Only the node that creates the account can print the password. This should be the node that
 * starts last, because the operator is still watching its terminal. So a node does not wait for the
 * cluster while other nodes are missing. The last node finds all others running, waits for the
 * cluster to form, and then creates the account.
 *
 * @param refusal returns why durable writes are refused, or empty if they are accepted
 * @param cluster the connection to the cluster, or empty on a standalone node
 */
public record FirstAdmin(
        NodeRuntime runtime,
        AccountService accounts,
        ClusterView view,
        Supplier<Optional<Fault>> refusal,
        Optional<ClusterRuntime> cluster) {
    private static final Logger LOG = LoggerFactory.getLogger(FirstAdmin.class);

    /**
     * The time to wait for the cluster to form. It is long, because a machine that starts several
     * nodes at once is slow.
     */
    private static final Duration FORMATION_TIMEOUT = Duration.ofSeconds(60);

    /**
     * How long to keep trying to create the administrator once the cluster has a leader. This
     * timeout also applies to a node that joins an existing cluster.
     */
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(15);

    /** The longest wait for the other nodes to become voters before the password is printed. */
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
    private static final Duration BACKGROUND_INTERVAL = Duration.ofSeconds(1);
    private static final Duration UNATTENDED_INTERVAL = Duration.ofSeconds(90);

    /** The result of an attempt to create the administrator. */
    public sealed interface Result {
        /** This node has created the administrator. */
        record Created(String password) implements Result {}

        /** The cluster has not formed yet. The last node to start will create the administrator. */
        record LeftToLastStart() implements Result {}

        /** All nodes are running, but the administrator could not be created in time. */
        record TimedOut(Phrase reason) implements Result {}

        /** An administrator already exists, or this node cannot find out whether one exists. */
        record NotNeeded() implements Result {}
    }

    /** Returns whether the administrator still has to be created, as far as this node knows. */
    public boolean isMissing() {
        return accounts.awaitsFirstAdmin();
    }

    /**
     * Creates the administrator if the cluster has never had an administrator. Blocks while the
     * cluster forms.
     */
    public Result create() {
        Result result = createWhenWritable();
        if (result instanceof Result.Created) {
            cluster.ifPresent(this::awaitVoters);
        }
        return result;
    }

    /**
     * Waits until the founder has added all running nodes. The start script ends after this wait,
     * and the operator then expects the cluster to survive the loss of a node.
     */
    private void awaitVoters(ClusterRuntime nodes) {
        long until = runtime.steadyMillis() + JOIN_TIMEOUT.toMillis();
        while (areAllPresent()
                && !nodes.membership().haveAllJoined()
                && runtime.steadyMillis() < until) {
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
    }

    private Result createWhenWritable() {
        String password = AccountService.randomPassword();
        long until = runtime.steadyMillis() + FORMATION_TIMEOUT.toMillis();
        Optional<Fault> failure = Optional.empty();
        boolean isUncertain = false;
        while (isMissing()) {
            if (refusal.get().isEmpty() && !accounts.awaitsNacosAccounts()) {
                failure = attempt(password);
                if (failure.isEmpty()) {
                    return new Result.Created(password);
                }
                isUncertain |= failure.get() instanceof Fault.OutcomeUnknown;
            }
            if (!areAllPresent()) {
                return view.now().cluster().isEmpty()
                        ? new Result.LeftToLastStart()
                        : new Result.NotNeeded();
            }
            long now = runtime.steadyMillis();
            boolean isNewcomer = cluster.filter(one -> one.network().hasFoundCluster()).isPresent();
            if (isNewcomer || view.refusal().isEmpty()) {
                until = Math.min(until, now + WRITE_TIMEOUT.toMillis());
            }
            if (now > until) {
                Optional<Fault> lastFailure = failure;
                Phrase reason =
                        refusal.get()
                                .or(view::refusal)
                                .or(() -> lastFailure)
                                .map(Fault::phrase)
                                .orElse(
                                        new Phrase(
                                                "the node is still waiting for the accounts in the"
                                                        + " database"));
                LOG.info("the first administrator was not created: {}", reason);
                return isNewcomer ? new Result.NotNeeded() : new Result.TimedOut(reason);
            }
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
        return isUncertain && accounts.isPasswordOfFirstAdmin(password)
                ? new Result.Created(password)
                : new Result.NotNeeded();
    }

    /**
     * Retries in the background until the cluster has an administrator. If this node creates the
     * account, it passes the password to {@code created}.
     */
    public void createLater(Consumer<String> created) {
        retry(BACKGROUND_INTERVAL, () -> true, created);
    }

    /**
     * Like {@link #createLater}, but retries much less often. Use this after the start script has
     * exited, when this node can no longer show the password on a terminal. The slow retries let a
     * node that is still starting create the account first and show the password.
     */
    public void createUnattended(Consumer<String> created) {
        AtomicBoolean wereAllPresent = new AtomicBoolean();
        BooleanSupplier stayPresent =
                () -> {
                    boolean arePresent = areAllPresent();
                    return wereAllPresent.getAndSet(arePresent) && arePresent;
                };
        retry(UNATTENDED_INTERVAL, stayPresent, created);
    }

    private void retry(Duration pause, BooleanSupplier mayTry, Consumer<String> created) {
        if (isMissing()) {
            Runnable attempt =
                    () -> {
                        if (mayTry.getAsBoolean()
                                && create() instanceof Result.Created(String password)) {
                            created.accept(password);
                        } else {
                            retry(pause, mayTry, created);
                        }
                    };
            runtime.after(pause, runtime.tasks(), attempt);
        }
    }

    private boolean areAllPresent() {
        return cluster.map(one -> one.network().areAllPresent()).orElse(true);
    }

    /** Tries once to create the administrator. Returns the fault, or empty on success. */
    private Optional<Fault> attempt(String password) {
        try {
            accounts.createFirstAdmin(Caller.NODE, password).toCompletableFuture().join();
            return Optional.empty();
        } catch (CompletionException e) {
            Fault unknown = new Fault.Unavailable(Phrase.of(e), new Phrase("try again"));
            return Optional.of(StageFailures.fault(e).orElse(unknown));
        }
    }
}
