package dev.pharos.server.bootstrap.services;

import dev.pharos.core.model.Fault;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.cluster.ClusterView;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the administrator of a new cluster, with a random password. Of several nodes that try at
 * the same time one succeeds.
 *
 * <p>Only the start that creates it can show the password. So a start waits for the cluster to form
 * as long as all nodes are there, which is so at least for the one that came last; the others end.
 *
 * @param refusal returns why durable writes are refused now, if they are
 * @param cluster absent on a standalone node
 */
public record FirstAdmin(
        NodeRuntime runtime,
        AccountService accounts,
        ClusterView view,
        Supplier<Optional<Fault>> refusal,
        Optional<ClusterRuntime> cluster) {
    private static final Logger LOG = LoggerFactory.getLogger(FirstAdmin.class);

    /** Ample, because a machine that starts several nodes at once is busy. */
    private static final Duration FORMATION_TIMEOUT = Duration.ofSeconds(60);

    /** Timeout once there is a leader, or in a cluster that existed before. */
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(100);
    private static final Duration BACKGROUND_INTERVAL = Duration.ofSeconds(1);
    private static final Duration UNATTENDED_INTERVAL = Duration.ofSeconds(90);

    /** Result of an attempt to create the administrator. */
    public sealed interface Result {
        /** This node has created it. */
        record Created(String password) implements Result {}

        /** The cluster is not founded yet; the start of a missing node will create it. */
        record LeftToLastStart() implements Result {}

        /** All nodes are there, but it could not be created in time. */
        record TimedOut() implements Result {}

        /** There is one, or this node cannot know whether there is. */
        record NotNeeded() implements Result {}
    }

    /** Returns whether the administrator is still to be created, as far as this node knows. */
    public boolean isMissing() {
        return accounts.awaitsFirstAdmin();
    }

    /** Creates the administrator, if there has been none. Blocks while the cluster forms. */
    public Result create() {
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
            if (!areAllPresent() || accounts.awaitsUpgrade()) {
                return view.now().cluster().isEmpty()
                        ? new Result.LeftToLastStart()
                        : new Result.NotNeeded();
            }
            long now = runtime.steadyMillis();
            boolean isNewcomer = cluster.filter(ClusterRuntime::hasFoundCluster).isPresent();
            if (isNewcomer || view.now().refusal().isEmpty()) {
                until = Math.min(until, now + WRITE_TIMEOUT.toMillis());
            }
            if (now > until) {
                LOG.info(
                        "no administrator created: {}",
                        failure.or(refusal).map(Fault::message).orElse("the database is awaited"));
                return isNewcomer ? new Result.NotNeeded() : new Result.TimedOut();
            }
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
        return isUncertain && accounts.isPasswordOfFirstAdmin(password)
                ? new Result.Created(password)
                : new Result.NotNeeded();
    }

    /** Tries again until the cluster has an administrator, and passes on the password. */
    public void createLater(Consumer<String> created) {
        if (isMissing()) {
            runtime.after(
                    BACKGROUND_INTERVAL,
                    runtime.tasks(),
                    () -> {
                        if (create() instanceof Result.Created(String password)) {
                            created.accept(password);
                        } else {
                            createLater(created);
                        }
                    });
        }
    }

    /**
     * Does the same for a node whose start has ended. Leaves the cluster time before, because the
     * start that completes it can show the password.
     */
    public void createUnattended(Consumer<String> created) {
        createUnattended(created, false);
    }

    private void createUnattended(Consumer<String> created, boolean wereAllPresent) {
        if (isMissing()) {
            runtime.after(
                    UNATTENDED_INTERVAL,
                    runtime.tasks(),
                    () -> {
                        boolean arePresent = areAllPresent();
                        if (wereAllPresent
                                && arePresent
                                && create() instanceof Result.Created(String password)) {
                            created.accept(password);
                        } else {
                            createUnattended(created, arePresent);
                        }
                    });
        }
    }

    private boolean areAllPresent() {
        return cluster.map(ClusterRuntime::areAllPresent).orElse(true);
    }

    /** Returns why it failed; empty if it succeeded. */
    private Optional<Fault> attempt(String password) {
        try {
            accounts.createFirstAdmin(Caller.NODE, password).toCompletableFuture().join();
            return Optional.empty();
        } catch (CompletionException e) {
            return StageFailures.fault(e)
                    .or(() -> Optional.of(new Fault.Unavailable(e.toString(), "try again")));
        }
    }
}
