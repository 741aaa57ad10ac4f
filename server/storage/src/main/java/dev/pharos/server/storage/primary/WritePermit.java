package dev.pharos.server.storage.primary;

import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Keeps this node off the old primary while another node records a new primary. A node either has
 * the permit to write, or can promise to write only to the new primary. Thread-safe, and never
 * blocks.
 */
final class WritePermit {
    /** Outlasts the transaction that records the new primary, whose timeouts are shorter. */
    private static final Duration PROMISE = Duration.ofSeconds(5);

    private final NodeRuntime runtime;
    private final BooleanSupplier hasFailed;

    private OptionalLong process = OptionalLong.empty();
    private OptionalLong promised = OptionalLong.empty();
    private long promisedNanos;
    private boolean mayHaveMissedFailover = true;

    /**
     * Creates the permit, which is not granted yet.
     *
     * @param hasFailed tells whether writes fail. The worker must check {@link #isGranted} between
     *     the end of a failure and its next write.
     */
    WritePermit(NodeRuntime runtime, BooleanSupplier hasFailed) {
        this.runtime = runtime;
        this.hasFailed = hasFailed;
    }

    /** Lets this node write to a server. Returns false if it has promised another server. */
    synchronized boolean grant(ServerState server) {
        if (isBoundToOther(server.name().hash())) {
            return false;
        }
        process = OptionalLong.of(server.process());
        mayHaveMissedFailover = false;
        return true;
    }

    synchronized void revoke() {
        process = OptionalLong.empty();
    }

    synchronized boolean isGranted() {
        return process.isPresent();
    }

    /** Returns the server process to which this node writes successfully. */
    synchronized OptionalLong process() {
        return hasFailed.getAsBoolean() ? OptionalLong.empty() : process;
    }

    /** Promises to write to no other server. Returns false if this node cannot promise that. */
    synchronized boolean promise(long server) {
        if (process().isPresent() || promised().orElse(server) != server) {
            return false;
        }
        revoke();
        promised = OptionalLong.of(server);
        promisedNanos = runtime.nanos();
        mayHaveMissedFailover = true;
        return true;
    }

    synchronized OptionalLong promised() {
        return runtime.nanos() - promisedNanos < PROMISE.toNanos()
                ? promised
                : OptionalLong.empty();
    }

    /**
     * Returns whether a promise excludes this server. An expired promise counts until the next
     * survey.
     */
    synchronized boolean isBoundToOther(long server) {
        return promised.orElse(server) != server;
    }

    /** Forgets an expired promise, because the survey will show the failover if it has happened. */
    synchronized void beginSurvey() {
        promised = promised();
    }

    /** Returns whether this node has not written since its start or since its last promise. */
    synchronized boolean mayHaveMissedFailover() {
        return mayHaveMissedFailover;
    }
}
