package dev.pharos.core.review;

import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import java.util.ArrayList;
import java.util.List;

/**
 * A set of changes to configurations of one namespace, which are reviewed and published together.
 *
 * @param revision the revision number, starting at 1. An approval applies to one specific revision.
 * @param reverts the id of the request that this request rolls back, or 0
 * @param events the events, oldest first. The first event is the creation of the request.
 */
public record ChangeRequest(
        long id,
        Namespace namespace,
        Status status,
        int revision,
        Proposal proposal,
        long reverts,
        List<RequestEvent> events) {

    /**
     * The maximum number of events. At this limit, the oldest event other than the creation is
     * dropped.
     */
    static final int EVENTS_MAX = 300;

    /** The status of a request. Statuses are stored by name, so do not rename them. */
    public enum Status {
        OPEN,
        APPROVED,
        REJECTED,
        PUBLISHING,
        PUBLISHED,
        ROLLED_BACK,
        WITHDRAWN;

        /** Returns whether the request still waits for a decision or for its publication. */
        public boolean isPending() {
            return this == OPEN || this == APPROVED || this == PUBLISHING;
        }

        /** Returns whether the request can still be revised or withdrawn. */
        public boolean isUnfinished() {
            return this == OPEN || this == APPROVED || this == REJECTED;
        }

        /** Returns the status in words, such as {@code rolled back}. */
        public Phrase words() {
            return switch (this) {
                case OPEN -> new Phrase("open");
                case APPROVED -> new Phrase("approved");
                case REJECTED -> new Phrase("rejected");
                case PUBLISHING -> new Phrase("being published");
                case PUBLISHED -> new Phrase("published");
                case ROLLED_BACK -> new Phrase("rolled back");
                case WITHDRAWN -> new Phrase("withdrawn");
            };
        }
    }

    /** The changes that the author proposes, with the reason for them. */
    public record Proposal(String note, List<ConfigChange> changes) {
        public Proposal {
            changes = List.copyOf(changes);
        }

        public List<ConfigKey> keys() {
            return changes.stream().map(ConfigChange::key).toList();
        }

        /**
         * Returns a copy in which the mapping, such as decryption, has been applied to the contents
         * of {@code cipher-} configurations.
         */
        public Proposal map(ContentMapping mapping) {
            return new Proposal(note, changes.stream().map(one -> one.map(mapping)).toList());
        }

        /** Returns the memory that the proposal uses, in bytes. */
        public long bytes() {
            return MemorySize.of(note) + changes.stream().mapToLong(ConfigChange::bytes).sum();
        }
    }

    public ChangeRequest {
        events = List.copyOf(events);
    }

    /**
     * Returns the user who created the request, or an empty string if it was created without a
     * login.
     */
    public String author() {
        return events.getFirst().by().author().user();
    }

    /**
     * Returns whether the given revision of this request was sent to some clients as a gray
     * release. Returns false if the request has since been published for all clients.
     */
    public boolean wasReleased(int which) {
        int at = revision;
        for (RequestEvent event : events.reversed()) {
            if (event.kind() == RequestEvent.Kind.REVISED) {
                at--;
            } else if (event.kind() == RequestEvent.Kind.RELEASED && at == which) {
                return status != Status.PUBLISHED && status != Status.ROLLED_BACK;
            }
        }
        return false;
    }

    /**
     * Returns a copy in which the mapping, such as decryption, has been applied to the contents.
     */
    public ChangeRequest map(ContentMapping mapping) {
        return new ChangeRequest(
                id, namespace, status, revision, proposal.map(mapping), reverts, events);
    }

    /** Returns the error for an operation that this request does not allow. */
    public FaultException refusal(Phrase reason) {
        return FaultException.failedPrecondition(Fault.Topic.REQUEST, id, reason);
    }

    ChangeRequest with(Status next) {
        return new ChangeRequest(id, namespace, next, revision, proposal, reverts, events);
    }

    ChangeRequest with(RequestEvent event) {
        List<RequestEvent> all = new ArrayList<>(events);
        if (event.kind() == RequestEvent.Kind.NOT_PUBLISHED
                && all.getLast().kind() == event.kind()) {
            // Keep only the last of several failed attempts in a row, so that retries do not fill
            // the list.
            all.removeLast();
        }
        if (all.size() >= EVENTS_MAX) {
            all.remove(1);
        }
        all.add(event);
        return new ChangeRequest(id, namespace, status, revision, proposal, reverts, all);
    }

    /**
     * Returns the next revision of this request. Earlier approvals and rejections do not apply to
     * the new revision.
     */
    ChangeRequest revised(Proposal next) {
        return new ChangeRequest(id, namespace, Status.OPEN, revision + 1, next, reverts, events);
    }

    long bytes() {
        return MemorySize.NODE
                + proposal.bytes()
                + events.stream().mapToLong(RequestEvent::bytes).sum();
    }
}
