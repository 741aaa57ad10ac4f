package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.proposal.ProposalQueue;
import dev.pharos.server.cluster.raft.proposal.ReadIndexBarrier;
import dev.pharos.server.cluster.raft.proposal.WriteAvailability;
import dev.pharos.server.cluster.raft.storage.LogException;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether the Raft log has started, and ends the log after a failure. Thread-safe. */
final class LogLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");

    private final Executor loop;
    private final WriteAvailability availability;
    private final ProposalQueue proposals;
    private final ReadIndexBarrier readBarrier;
    private final WriteTimer writes;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();

    LogLifecycle(
            Executor loop,
            WriteAvailability availability,
            ProposalQueue proposals,
            ReadIndexBarrier readBarrier,
            WriteTimer writes) {
        this.loop = loop;
        this.availability = availability;
        this.proposals = proposals;
        this.readBarrier = readBarrier;
        this.writes = writes;
    }

    void setReadyAfter(CompletableFuture<Void> applied) {
        StageFailures.relay(applied, ready);
    }

    /** Blocks until the log is ready. Throws a {@code CompletionException} if the start fails. */
    void awaitReady() {
        ready.join();
    }

    /**
     * Returns the first failure that occurred while the log was starting. It is the root cause of
     * any later failures.
     */
    Optional<IOException> startFailure() {
        return ready.isCompletedExceptionally()
                ? Optional.of(new PhrasedException(Phrase.messageOf(ready.exceptionNow())))
                : Optional.empty();
    }

    /**
     * Makes the startup of a standalone node fail when the disk is full, instead of hanging until
     * there is space.
     */
    void failStartOnFullDisk(Phrase reason) {

        Fault refusal =
                new Fault.Unavailable(
                        reason, new Phrase("free some disk space, then start the node again"));
        ready.completeExceptionally(new FaultException(refusal));
    }

    boolean end(Fault reason) {
        boolean first = availability.end(reason);
        ready.completeExceptionally(new FaultException(reason));
        proposals.run();
        readBarrier.check();
        return first;
    }

    /**
     * Called on the JRaft thread when the log can no longer accept entries, because its disk or
     * JRaft itself has failed.
     */
    void failed(String cause) {
        Fault reason =
                new Fault.Unavailable(
                        new Phrase("the log cannot be written: {cause}")
                                .with("cause", ForeignText.of(cause)),
                        new Phrase(
                                "repair the disk of the data folder, then start this node again"));
        if (end(reason)) {
            writes.fail(cause);
            LOG.error("the replicated log has stopped cause=\"{}\"", cause);
        }
    }

    /**
     * Called on the JRaft thread when the saved state cannot be restored because one of its files
     * is damaged.
     */
    void unreadable(Phrase problem) {
        if (ready.isDone()) {
            broken(problem, new PhrasedException(problem));
        } else {
            var _ = end(new Fault.Unavailable(problem, LogException.REMEDY));
        }
    }

    /**
     * Stops the node, because its state may no longer match the Raft log. The method throws the
     * failure on an event loop thread, where an uncaught exception ends the process.
     */
    void broken(Phrase problem, Throwable cause) {
        var _ =
                end(
                        new Fault.Unavailable(
                                problem,
                                new Phrase(
                                        "this node is stopping; see its log file for the cause")));
        loop.execute(
                () -> {
                    throw new IllegalStateException(problem.english(), cause);
                });
    }
}
