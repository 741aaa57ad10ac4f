package dev.pharos.server.service.review;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.review.ReviewCommand.EndPublication;
import dev.pharos.core.review.ReviewOutcome;
import dev.pharos.core.review.ReviewView.Publication;
import dev.pharos.server.service.config.edit.ApprovedChanges;
import dev.pharos.server.spi.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes change requests.
 *
 * <p>Change requests are stored in the Raft log, but configurations may be stored in a database.
 * One transaction cannot change both, so a publication takes three steps:
 *
 * <ol>
 *   <li>A log entry freezes the request and gives the publication a number.
 *   <li>The configuration storage applies the changes and records the number. Only the node that
 *       received the call sends the changes, and only once.
 *   <li>A second log entry records the result.
 * </ol>
 *
 * <p>If step 3 does not happen, for example after a crash, the leader asks the storage to cancel
 * the number. The storage either answers that it has already applied the changes, or guarantees
 * that it never will.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and its methods
 * block.
 */
public record RequestPublisher(ReviewLog log, ChangePlanner planner, ApprovedChanges approved) {

    private static final Logger LOG = LoggerFactory.getLogger(RequestPublisher.class);

    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);

    /**
     * The leader cancels a publication if this many periodic checks in a row find it unfinished.
     */
    private static final int LOOKS_MAX = 4;

    /** The longest time that a publication waits for other publications to finish. */
    private static final Duration TURN_MAX = Duration.ofSeconds(10);

    private static final Duration TURN_PAUSE = Duration.ofMillis(20);

    /**
     * Publishes a request, and returns its id.
     *
     * @param begin the command that begins the publication
     */
    long publish(Caller caller, ReviewCommand begin) {
        ReviewOutcome begun = awaitTurn(caller, begin);
        ChangeRequest request = log.find(begun.request());
        try {
            approved.catchUp();
            requireCurrent(caller, request);
            approved.publish(caller, request.proposal(), begun.publication());
        } catch (FaultException e) {
            if (e.fault() instanceof Fault.OutcomeUnknown(Duration waited, _)) {
                throw new FaultException(
                        new Fault.OutcomeUnknown(
                                waited,
                                new Phrase(
                                                "change request {id} will show whether it was"
                                                        + " published")
                                        .with("id", request.id())));
            }
            end(caller, begun.publication(), Optional.of(e.fault().phrase()));
            throw e;
        }
        audit(begin.by(), request);
        end(caller, begun.publication(), Optional.empty());
        return request.id();
    }

    /** Refuses a request if one of its configurations has changed since the request was saved. */
    void requireCurrent(Caller caller, ChangeRequest request) {
        List<ConfigKey> outdated = planner.outdated(caller, request.proposal().changes());
        if (!outdated.isEmpty()) {
            Phrase hint = new Phrase(". Its author has to revise it");
            throw request.refusal(
                    new Phrase(
                                    "conflict, so nothing was published; these configurations have"
                                            + " changed since the request was saved: {keys}{hint}")
                            .with("keys", ConfigKey.briefPhrase(outdated))
                            .with("hint", request.reverts() == 0 ? hint : ""));
        }
        planner.requireWhole(request.proposal().changes());
    }

    private ReviewOutcome awaitTurn(Caller caller, ReviewCommand begin) {
        long sinceNanos = log.runtime().nanos();
        while (true) {
            boolean isLate = log.runtime().nanos() - sinceNanos > TURN_MAX.toNanos();
            if (isLate || log.view().publication().isEmpty()) {
                try {
                    return log.append(caller, begin);
                } catch (FaultException e) {
                    if (isLate || !(e.fault() instanceof Fault.Busy)) {
                        throw e;
                    }
                }
            }
            LockSupport.parkNanos(TURN_PAUSE.toNanos());
        }
    }

    /** Records the result of a publication. If that fails, the leader records it later. */
    private void end(Caller caller, long publication, Optional<Phrase> failure) {
        try {
            log.append(
                    caller,
                    new EndPublication(
                            publication, failure.map(Phrase::encode), log.stamp(caller)));
        } catch (FaultException _) {
            // The publication stays unfinished, so the periodic check finds it.
        }
    }

    /**
     * Records the audit entry of a publication. Call this before {@link #end}, so that the leader
     * records the entry if this node fails. Both nodes use the stamp of the first step, so the
     * trail has one entry.
     */
    private void audit(AuditStamp begun, ChangeRequest request) {
        Phrase configs = ConfigKey.briefPhrase(request.proposal().keys());
        Phrase change =
                request.reverts() == 0
                        ? new Phrase("publish request={id} configs={configs}")
                                .with("id", request.id())
                                .with("configs", configs)
                        : new Phrase("publish request={id} rolls-back={reverts} configs={configs}")
                                .with("id", request.id())
                                .with("reverts", request.reverts())
                                .with("configs", configs);
        await(log.access().audit().recordOnce(begun, change));
    }

    /**
     * Starts a periodic check for interrupted publications. While this node is the leader, it finds
     * out whether their changes were applied, and records the result. Never blocks.
     */
    public void start(BooleanSupplier leads) {
        watch(leads, 0, 0);
    }

    private void watch(BooleanSupplier leads, long seen, int looks) {
        log.runtime()
                .afterAbout(WATCH_INTERVAL, log.runtime().tasks(), () -> check(leads, seen, looks));
    }

    private void check(BooleanSupplier leads, long seen, int looks) {
        Optional<Publication> running = log.stateMachine().view().publication();
        long number = running.map(Publication::number).orElse(0L);
        int now = number == seen ? Math.min(looks + 1, LOOKS_MAX) : 1;
        if (running.isPresent() && now == LOOKS_MAX && leads.getAsBoolean()) {
            settle(running.get());
        }
        watch(leads, number, now);
    }

    private void settle(Publication publication) {
        try {
            boolean isApplied = approved.cancel(publication.number());
            LOG.info(
                    "the publication of request={} was interrupted: {}",
                    publication.request(),
                    isApplied
                            ? "all its changes had already been published"
                            : "nothing was published");
            Author by = publication.by().author();
            Caller caller = new Caller(by.ip(), "", "", by.user()).from(by.connectionIp());
            if (isApplied) {
                audit(publication.by(), log.find(publication.request()));
            }
            Phrase failure =
                    new Phrase("the publication was interrupted, and nothing was published");
            end(caller, publication.number(), isApplied ? Optional.empty() : Optional.of(failure));
        } catch (FaultException e) {
            // Log only at debug level, because the operator already gets a separate warning when
            // the configuration storage is unreachable.
            LOG.debug(
                    "cannot resolve the interrupted publication of request={} yet: {}",
                    publication.request(),
                    e.getMessage());
        }
    }
}
