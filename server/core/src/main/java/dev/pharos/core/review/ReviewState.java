package dev.pharos.core.review;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest.Status;
import dev.pharos.core.review.RequestEvent.Kind;
import dev.pharos.core.review.ReviewCommand.Approve;
import dev.pharos.core.review.ReviewCommand.BeginPublication;
import dev.pharos.core.review.ReviewCommand.Comment;
import dev.pharos.core.review.ReviewCommand.Create;
import dev.pharos.core.review.ReviewCommand.CreateAndPublish;
import dev.pharos.core.review.ReviewCommand.EndPublication;
import dev.pharos.core.review.ReviewCommand.Protect;
import dev.pharos.core.review.ReviewCommand.RecordRelease;
import dev.pharos.core.review.ReviewCommand.Reject;
import dev.pharos.core.review.ReviewCommand.Revise;
import dev.pharos.core.review.ReviewCommand.Unprotect;
import dev.pharos.core.review.ReviewCommand.Withdraw;
import dev.pharos.core.review.ReviewView.Counters;
import dev.pharos.core.review.ReviewView.Publication;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The state machine of change requests and protected namespaces.
 *
 * <p>It holds at most {@value #REQUESTS_MAX} requests with a total of {@value #BYTES_MAX} bytes. To
 * make room, it drops closed requests, starting with old and large requests. Pending requests are
 * never dropped.
 */
public final class ReviewState implements Subject.State<ReviewCommand, ReviewView> {

    public static final Subject<ReviewCommand, ReviewView> SUBJECT =
            new Subject<>("review", ReviewCommand.class, ReviewState::new);

    static final int REQUESTS_MAX = 1_000;
    static final int BYTES_MAX = 24 << 20;
    static final int COMMENTS_MAX = 200;

    /**
     * A closed change request counts as recent for this long after its last change. Recent requests
     * are dropped last to make room, because users may still want to roll them back.
     */
    static final long RECENT_MILLIS = 24 * 60 * 60 * 1000;

    private ReviewView view = ReviewView.EMPTY;

    @Override
    public ReviewView view() {
        return view;
    }

    @Override
    public void restore(ReviewView other) {
        view = other;
    }

    @Override
    public Outcome apply(ReviewCommand command) {
        ReviewView before = view;
        try {
            change(command);
        } catch (FaultException e) {
            view = before;
            return new Outcome.Refused(e.fault());
        }
        if (command instanceof BeginPublication || command instanceof CreateAndPublish) {
            Publication begun = view.publication().orElseThrow();
            return new ReviewOutcome(begun.request(), begun.number());
        }
        return new ReviewOutcome(command instanceof Create ? view.counters().request() : 0, 0);
    }

    private void change(ReviewCommand command) {
        switch (command) {
            case Create create -> create(create);
            case CreateAndPublish both ->
                    begin(create(both.create()).with(Status.WITHDRAWN), both.isExempt(), both.by());
            case Revise revise -> revise(request(revise.id()), revise);
            case Comment comment -> comment(request(comment.id()), comment);
            case Approve approve -> approve(request(approve.id()), approve);
            case Reject(long id, String reason, AuditStamp by) -> {
                ChangeRequest request = request(id);
                requireStatus(request, Status.OPEN, Status.APPROVED);
                set(request, Status.REJECTED, event(Kind.REJECTED, by, reason));
            }
            case Withdraw(long id, AuditStamp by) -> {
                ChangeRequest request = request(id);
                requireStatus(request, Status.OPEN, Status.APPROVED, Status.REJECTED);
                set(request, Status.WITHDRAWN, event(Kind.WITHDRAWN, by, ""));
            }
            case RecordRelease(long id, int revision, String rule, AuditStamp by) ->
                    grow(waiting(id, revision).with(event(Kind.RELEASED, by, rule)));
            case BeginPublication begin ->
                    begin(waiting(begin.id(), begin.revision()), begin.isExempt(), begin.by());
            case EndPublication end ->
                    view.publication()
                            .filter(running -> running.number() == end.number())
                            .ifPresent(running -> end(running, end));
            case ReviewCommand.ReplaceContents replace -> {
                for (ChangeRequest one : view.requests().values()) {
                    view = view.with(one.map(replace.replacements()));
                }
            }
            case Protect protect -> view = view.with(protect.protection());
            case Unprotect unprotect -> view = view.unprotected(unprotect.namespace());
            case ReviewCommand.SetSyntaxCheck check ->
                    view = view.withSyntaxCheck(check.namespace(), check.isOn());
        }
    }

    private ChangeRequest request(long id) {
        return view.requests()
                .get(id)
                .orElseThrow(() -> FaultException.notFound(Topic.REQUEST, id));
    }

    /** Returns a request that is open or approved, and that is at this revision. */
    private ChangeRequest waiting(long id, int revision) {
        ChangeRequest request = request(id);
        requireStatus(request, Status.OPEN, Status.APPROVED);
        requireRevision(request, revision);
        return request;
    }

    private ChangeRequest create(Create create) {
        long id = view.counters().request() + 1;
        List<RequestEvent> events = List.of(event(Kind.CREATED, create.by(), ""));
        grow(
                new ChangeRequest(
                        id,
                        create.namespace(),
                        Status.OPEN,
                        1,
                        create.proposal(),
                        create.reverts(),
                        events));
        view = view.with(new Counters(id, view.counters().publication()), view.publication());
        return request(id);
    }

    private void revise(ChangeRequest request, Revise revise) {
        if (!request.author().equals(revise.by().author().user())) {
            throw request.refusal(new Phrase("only its author can revise it"));
        }
        if (request.reverts() != 0) {
            throw request.refusal(
                    new Phrase(
                            "a rollback cannot be revised; withdraw it and create a new request"));
        }
        requireStatus(request, Status.OPEN, Status.APPROVED, Status.REJECTED);
        requireRevision(request, revise.revision());
        grow(request.revised(revise.proposal()).with(event(Kind.REVISED, revise.by(), "")));
    }

    private void comment(ChangeRequest request, Comment comment) {
        long comments = request.events().stream().filter(e -> e.kind() == Kind.COMMENTED).count();
        FaultException.requireAtMost(
                new Phrase("comments of a request"), comments + 1, COMMENTS_MAX);
        var event = new RequestEvent(Kind.COMMENTED, comment.by(), comment.text(), comment.place());
        grow(request.with(event));
    }

    private void approve(ChangeRequest request, Approve approve) {
        String user = approve.by().author().user();
        if (request.author().isEmpty()) {
            throw request.refusal(
                    new Phrase(
                            "it was created without a login, so no second user can approve it; log"
                                    + " in and create it again"));
        }
        if (user.isEmpty() || user.equals(request.author())) {
            throw request.refusal(
                    new Phrase(
                                    "it needs the approval of a second user, who must not be its"
                                            + " author {author}")
                            .with("author", BuiltInUsers.describe(request.author())));
        }
        requireStatus(request, Status.OPEN);
        requireRevision(request, approve.revision());
        set(request, Status.APPROVED, event(Kind.APPROVED, approve.by(), approve.reason()));
    }

    private void begin(ChangeRequest request, boolean isExempt, AuditStamp by) {
        boolean needsApproval = view.isProtected(request.namespace()) && !isExempt;
        if (needsApproval && request.status() != Status.APPROVED) {
            throw request.refusal(
                    new Phrase(
                                    "the namespace {id} is protected, so a second user has to"
                                            + " approve it first")
                            .with("id", request.namespace().id()));
        }
        if (view.publication().isPresent()) {
            throw new FaultException(new Fault.Busy(new Phrase("the queue of publications"), 1));
        }
        // The number must be higher than all publication numbers in the database. The counter
        // restarts if the Raft log is lost, so the current time in milliseconds is used as a
        // minimum.
        long number = Math.max(view.counters().publication() + 1, by.atMillis());
        Publication publication = new Publication(number, request.id(), request.status(), by);
        view =
                view.with(request.with(Status.PUBLISHING))
                        .with(
                                new Counters(view.counters().request(), number),
                                Optional.of(publication));
    }

    private void end(Publication publication, EndPublication end) {
        ChangeRequest request = view.requests().get(publication.request()).orElseThrow();
        AuditStamp by = publication.by();
        view = view.with(view.counters(), Optional.empty());
        if (end.failure().isPresent()) {
            set(request, publication.before(), event(Kind.NOT_PUBLISHED, by, end.failure().get()));
            return;
        }
        set(request, Status.PUBLISHED, event(Kind.PUBLISHED, by, ""));
        RequestEvent undone = event(Kind.ROLLED_BACK, by, Long.toString(request.id()));
        view.requests()
                .get(request.reverts())
                .filter(reverted -> reverted.status() == Status.PUBLISHED)
                .ifPresent(reverted -> set(reverted, Status.ROLLED_BACK, undone));
    }

    /**
     * Stores a change request that is new or has grown. If the requests would then exceed their
     * maximum number or total size, drops closed requests to make room.
     */
    private void grow(ChangeRequest request) {
        ImmutableTreeMap<Long, ChangeRequest> kept = view.requests().with(request.id(), request);
        long bytes = kept.values().stream().mapToLong(ChangeRequest::bytes).sum();
        List<ChangeRequest> closed = new ArrayList<>(kept.values());
        closed.removeIf(one -> one.status().isPending() || one.id() == request.id());
        // Drop the requests with the highest value of size * age first. Dropping only by age could
        // remove many small requests to make room for one large request.
        if (bytes > BYTES_MAX) {
            long next = view.counters().request() + 1;
            closed.sort(Comparator.comparingLong(one -> one.bytes() * (one.id() - next)));
        }
        long recentMillis = request.events().getLast().by().atMillis() - RECENT_MILLIS;
        closed.sort(
                Comparator.comparing(one -> one.events().getLast().by().atMillis() > recentMillis));
        for (ChangeRequest old : closed) {
            if (kept.size() > REQUESTS_MAX || bytes > BYTES_MAX) {
                kept = kept.without(old.id());
                bytes -= old.bytes();
            }
        }
        if (kept.size() > REQUESTS_MAX || bytes > BYTES_MAX) {
            Phrase limit =
                    new Phrase("{max} requests or {megabytes} MB")
                            .with("max", REQUESTS_MAX)
                            .with("megabytes", (BYTES_MAX >> 20));
            Phrase reason =
                    new Phrase(
                                    "together they would exceed the limit of {limit}; publish or"
                                            + " withdraw some of them")
                            .with("limit", limit);
            throw FaultException.failedPrecondition(
                    Topic.REQUEST,
                    new Phrase("change requests"),
                    new Phrase("that are pending"),
                    reason);
        }
        view = view.with(kept);
    }

    /** Refuses the command unless the request has one of the expected statuses. */
    private static void requireStatus(ChangeRequest request, Status... expected) {
        if (!List.of(expected).contains(request.status())) {
            throw request.refusal(
                    new Phrase("it is {status}").with("status", request.status().words()));
        }
    }

    private static void requireRevision(ChangeRequest request, int revision) {
        if (request.revision() != revision) {
            Phrase reason =
                    new Phrase("it is at revision {revision}, not {seen}")
                            .with("revision", request.revision())
                            .with("seen", revision);
            throw request.refusal(
                    new Phrase("{reason}; review the current revision first")
                            .with("reason", reason));
        }
    }

    private static RequestEvent event(Kind kind, AuditStamp by, String text) {
        return new RequestEvent(kind, by, text, "");
    }

    private void set(ChangeRequest request, Status status, RequestEvent event) {
        view = view.with(request.with(status).with(event));
    }
}
