package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand.RecordChange;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.AuditTrail;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.CommandLog;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends audit entries to the replicated log, and repeats each entry until the log has stored it.
 *
 * <p>After an election, a node may not know whether its last attempt was stored. So the log can get
 * the same entry twice, and {@link AuditService} shows equal entries once. This needs no new kind
 * of command, so older nodes can read the log. The class is thread-safe and never blocks.
 */
public final class AuditRecorder implements AuditTrail {
    private static final Logger LOG = LoggerFactory.getLogger(AuditRecorder.class);
    private static final Duration PAUSE = Duration.ofMillis(250);

    /**
     * If the entry is still not stored after this time, the caller gets an error. An election takes
     * less time.
     */
    private static final Duration WAIT = Duration.ofSeconds(5);

    private static final int PENDING_MAX = 5_000;
    private static final Phrase NOT_RECORDED =
            new Phrase(
                    "the change was made, but its audit entry is not stored yet; do not repeat the"
                            + " change");

    private final NodeRuntime runtime;
    private final CommandLog log;

    /** The entries that this node is still appending. */
    private final Map<RecordChange, Pending> pending = new ConcurrentHashMap<>();

    /**
     * The entries of the current or a later millisecond. {@link #distinct} uses them to find a free
     * timestamp. Guarded by this.
     */
    private final Set<RecordChange> newest = new HashSet<>();

    public AuditRecorder(NodeRuntime runtime, CommandLog log) {
        this.runtime = runtime;
        this.log = log;
    }

    @Override
    public CompletionStage<Void> ready(Deadline deadline) {
        return log.barrier(deadline);
    }

    @Override
    public CompletionStage<Void> record(Caller caller, Phrase change) {
        return store(distinct(AuditEntry.shorten(change.encode()), AccountLog.author(caller)));
    }

    @Override
    public CompletionStage<Void> recordOnce(AuditStamp by, Phrase change) {
        return store(new RecordChange(change.encode(), by.author(), by.atMillis()));
    }

    /** Gives equal changes different times, so that they do not look like one repeated entry. */
    private synchronized RecordChange distinct(String change, Author author) {
        long millis = runtime.millis();
        newest.removeIf(one -> one.atMillis() < millis);
        RecordChange entry = new RecordChange(change, author, millis);
        while (!newest.add(entry)) {
            entry = new RecordChange(change, author, entry.atMillis() + 1);
        }
        return entry;
    }

    private CompletionStage<Void> store(RecordChange entry) {
        var fresh = new Pending(entry);
        Pending known = pending.putIfAbsent(entry, fresh);
        if (known == null) {
            fresh.append(true);
        }
        return (known == null ? fresh : known).reply;
    }

    /** An entry that is not known to be stored. Its attempts go on after its reply has failed. */
    private final class Pending {
        private final RecordChange entry;
        private final long sinceMillis = runtime.steadyMillis();
        private final CompletableFuture<Void> reply = new CompletableFuture<>();

        Pending(RecordChange entry) {
            this.entry = entry;
        }

        void append(boolean isFirst) {
            var _ =
                    OutcomeStages.of(log.append(entry))
                            .whenComplete(
                                    (_, failure) -> {
                                        if (failure == null) {
                                            pending.remove(entry);
                                            reply.complete(null);
                                        } else {
                                            failed(isFirst, StageFailures.cause(failure));
                                        }
                                    });
        }

        private void failed(boolean isFirst, Throwable cause) {
            boolean isDropped = isFirst && pending.size() > PENDING_MAX;
            Duration waited = Duration.ofMillis(runtime.steadyMillis() - sinceMillis);
            if ((isDropped || waited.compareTo(WAIT) >= 0) && !reply.isDone()) {
                LOG.warn(
                        "cannot record a change in the audit trail: {} repeating={} reason={}",
                        Phrase.decode(entry.change()).english(),
                        !isDropped,
                        cause.getMessage());
                reply.completeExceptionally(
                        new FaultException(new Fault.OutcomeUnknown(waited, NOT_RECORDED)));
            }
            if (isDropped) {
                pending.remove(entry);
            } else {
                runtime.afterAbout(PAUSE, runtime.tasks(), () -> append(false));
            }
        }
    }
}
