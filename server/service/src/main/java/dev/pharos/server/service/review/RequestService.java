package dev.pharos.server.service.review;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ChangeRequest.Proposal;
import dev.pharos.core.review.ChangeRequest.Status;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.RequestEvent;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.review.ReviewCommand.Approve;
import dev.pharos.core.review.ReviewCommand.BeginPublication;
import dev.pharos.core.review.ReviewCommand.Comment;
import dev.pharos.core.review.ReviewCommand.Create;
import dev.pharos.core.review.ReviewCommand.CreateAndPublish;
import dev.pharos.core.review.ReviewCommand.Reject;
import dev.pharos.core.review.ReviewCommand.Revise;
import dev.pharos.core.review.ReviewCommand.Withdraw;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.service.config.edit.ApprovedChanges;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The use cases of change requests. To read or comment on a request, a caller needs read permission
 * for all its configurations. All other operations also need write permission.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe, and its methods
 * block.
 */
public record RequestService(
        ReviewLog log,
        NamespaceGuard guard,
        ChangePlanner planner,
        ApprovedChanges approved,
        RequestPublisher publisher,
        RequestGray gray,
        NamespaceService namespaces) {

    private static final int TEXT_MAX = 2_000;

    /** Decides when a new request is published. */
    public enum Start {
        /** The request stays open for review, and is published later by a separate call. */
        REVIEW,
        /** The request is published immediately. This is refused if it needs an approval. */
        PUBLISH
    }

    /** An operation that a user can perform on a request. */
    public enum Operation {
        COMMENT,
        REVISE,
        APPROVE,
        REJECT,
        WITHDRAW,
        PUBLISH,
        ROLL_BACK
    }

    /** Returns the requests that the caller may read, newest first. */
    public List<ChangeRequest> all(Caller caller) {
        Caller known = log.access().identify(caller);
        return log.requests()
                .filter(request -> permits(known, Action.READ, request))
                .toList()
                .reversed();
    }

    public ChangeRequest get(Caller caller, long id) {
        ChangeRequest request = log.find(id);
        if (!permits(log.access().identify(caller), Action.READ, request)) {
            throw FaultException.denied(
                    new Phrase("read"), new Phrase("change request {id}").with("id", id));
        }
        return request;
    }

    /**
     * Returns the configurations that have changed since the request was saved. The request cannot
     * be published while there are any.
     */
    public List<ConfigKey> outdated(Caller caller, ChangeRequest request) {
        return request.status().isUnfinished()
                ? planner.outdated(caller, request.proposal().changes())
                : List.of();
    }

    /** Returns the digest for an {@link ExpectedVersion}. A comment does not change it. */
    public String digest(ChangeRequest request) {
        return ExpectedVersion.digestOf(request.revision(), request.status(), gray.rule(request));
    }

    /** Returns the operations that the caller can currently perform on a request. */
    public List<Operation> operations(Caller caller, ChangeRequest request) {
        Caller known = log.access().identify(caller);
        if (known.user().isEmpty() && guard.isProtected(request.namespace())) {
            return List.of();
        }
        boolean mayWrite = permits(known, Action.WRITE, request);
        return Stream.of(Operation.values())
                .filter(one -> one == Operation.COMMENT || (mayWrite && fits(one, known, request)))
                .toList();
    }

    private boolean fits(Operation operation, Caller caller, ChangeRequest request) {
        Status status = request.status();
        boolean isAuthor = request.author().equals(caller.user());
        boolean isWaiting = status == Status.OPEN || status == Status.APPROVED;

        return switch (operation) {
            case COMMENT -> true;
            case REVISE -> status.isUnfinished() && isAuthor && request.reverts() == 0;
            case APPROVE ->
                    status == Status.OPEN
                            && !isAuthor
                            && !caller.user().isEmpty()
                            && !request.author().isEmpty()
                            && secondUser(caller, request).refusal().isEmpty();
            case REJECT -> isWaiting && !isAuthor;
            case WITHDRAW -> status.isUnfinished() && (isAuthor || log.access().isAdmin(caller));
            case PUBLISH ->
                    status == Status.APPROVED
                            || (isWaiting && guard.needsNoApproval(caller, request.namespace()));
            case ROLL_BACK -> status == Status.PUBLISHED;
        };
    }

    /**
     * Creates a change request. If it is to be published immediately but changes nothing, no
     * request is created and the result is empty.
     */
    public Optional<ChangeRequest> create(
            Caller caller,
            Namespace namespace,
            String note,
            ChangePlanner.Edits edits,
            Start start) {
        requireShort("note", note);
        edits.all().forEach(edit -> log.access().requireWrite(caller, edit.key()));
        guard.catchUp();
        Caller known = guard.requireLogin(caller, namespace);
        if (start == Start.PUBLISH && !edits.all().isEmpty()) {
            guard.admit(known, edits.all().getFirst().key());
        }
        approved.catchUp();
        List<ConfigChange> changes = planner.plan(known, List.of(), edits);
        if (changes.isEmpty() && start == Start.PUBLISH) {
            return Optional.empty();
        }
        Create create = new Create(namespace, proposal(note, changes), 0, log.stamp(known));
        return Optional.of(create(known, create, start));
    }

    /** Throws if {@link #create} would refuse the edits themselves. Needs no write permission. */
    public void check(Caller caller, ChangePlanner.Edits edits) {
        var _ = planner.plan(log.access().identify(caller), List.of(), edits);
    }

    /** Returns whether a request of the caller needs the approval of a second user. */
    public boolean needsApproval(Caller caller, Namespace namespace) {
        return !guard.needsNoApproval(log.access().identify(caller), namespace);
    }

    private ChangeRequest create(Caller caller, Create create, Start start) {
        if (start == Start.REVIEW) {
            return log.find(log.append(caller, create).request());
        }
        boolean isExempt = guard.isExempt(caller, create.namespace());
        return log.find(publisher.publish(caller, new CreateAndPublish(create, isExempt)));
    }

    /**
     * Adds edits to a request, which then needs a new approval.
     *
     * @param edits a function that gets the request's namespace, and returns the edits to add
     */
    public ChangeRequest revise(
            Caller caller,
            long id,
            Optional<String> note,
            Function<Namespace, ChangePlanner.Edits> edits) {
        note.ifPresent(text -> requireShort("note", text));
        Opened opened = open(caller, id, Action.WRITE);
        Proposal before = opened.request().proposal();
        approved.catchUp();
        Caller known = opened.caller();
        ChangePlanner.Edits added = edits.apply(opened.request().namespace());
        List<ConfigChange> changes = planner.plan(known, before.changes(), added);
        Proposal after = proposal(note.orElse(before.note()), changes);
        after.keys().forEach(key -> log.access().requireWrite(known, key));
        Revise revise = new Revise(id, opened.request().revision(), after, log.stamp(known));
        return close(opened, revise, fits(Operation.REVISE, known, opened.request()));
    }

    /**
     * Adds a comment to a request.
     *
     * @param place the configuration and line that the comment refers to, or an empty string for
     *     the whole request
     */
    public ChangeRequest comment(Caller caller, long id, String text, String place) {
        requireShort("text", text);
        requireShort("place", place);
        Caller known = open(caller, id, Action.READ).caller();
        log.append(known, new Comment(id, text, place, log.stamp(known)));
        return log.find(id);
    }

    /** Approves the revision that the caller has seen. */
    public ChangeRequest approve(Caller caller, long id, int revision, String reason) {
        requireShort("text", reason);
        Opened opened = open(caller, id, Action.WRITE);
        Caller known = opened.caller();
        SecondUserRule rule = secondUser(known, opened.request());
        if (rule.refusal().isPresent()) {
            throw opened.request().refusal(rule.refusal().get());
        }
        log.append(known, new Approve(id, revision, rule.withRemark(reason), log.stamp(known)));
        return log.find(id);
    }

    private SecondUserRule secondUser(Caller approver, ChangeRequest request) {
        return new SecondUserRule(log.access().accounts(), request, approver.user());
    }

    public ChangeRequest reject(Caller caller, long id, String reason) {
        requireShort("text", reason);
        Opened opened = open(caller, id, Action.WRITE);
        Reject reject = new Reject(id, reason, log.stamp(opened.caller()));
        return close(opened, reject, opened.request().status().isPending());
    }

    public ChangeRequest withdraw(Caller caller, long id) {
        Opened opened = open(caller, id, Action.WRITE);
        Caller known = opened.caller();
        if (!opened.request().author().equals(known.user()) && !log.access().isAdmin(known)) {
            throw FaultException.denied(
                    new Phrase("withdraw"),
                    new Phrase(
                                    "change request {id}: only its author or an administrator can"
                                            + " withdraw it")
                            .with("id", id));
        }
        Withdraw withdraw = new Withdraw(id, log.stamp(known));
        return close(opened, withdraw, opened.request().status().isUnfinished());
    }

    /**
     * Stops the gray release of a request, and then appends a command that revises, rejects or
     * withdraws the request. This order ensures that a closed request never leaves its gray release
     * running.
     *
     * @param isAllowed whether the command is expected to succeed. If false, the gray release is
     *     not stopped first.
     */
    private ChangeRequest close(Opened opened, ReviewCommand command, boolean isAllowed) {
        ChangeRequest before = opened.request();
        boolean hadGray = gray.rule(before).isPresent();
        if (isAllowed && before.status() != Status.PUBLISHING) {
            stopGrayOrExplain(
                    opened,
                    new Phrase(
                            "the request is unchanged, because its gray release could not be"
                                    + " stopped"));
        }
        try {
            log.append(opened.caller(), command);
        } catch (FaultException e) {
            throw hadGray
                            && gray.rule(before).isEmpty()
                            && !(e.fault() instanceof Fault.OutcomeUnknown)
                    ? before.refusal(
                            new Phrase(
                                            "its gray release was stopped, but the request is"
                                                    + " unchanged: {message}")
                                    .with("message", e.phrase()))
                    : e;
        }
        if (releases(log.find(before.id())) > releases(before)) {
            stopGrayOrExplain(
                    opened,
                    new Phrase(
                                    "it is {status} now, but a gray release that began at the same"
                                            + " time could not be stopped")
                            .with("status", log.find(before.id()).status().words()));
        }
        return log.find(before.id());
    }

    private static long releases(ChangeRequest request) {
        return request.events().stream()
                .filter(event -> event.kind() == RequestEvent.Kind.RELEASED)
                .count();
    }

    private void stopGrayOrExplain(Opened opened, Phrase explanation) {
        try {
            gray.stop(opened.caller(), opened.request());
        } catch (FaultException e) {
            throw opened.request()
                    .refusal(
                            new Phrase("{explanation}: {reason}")
                                    .with("explanation", explanation)
                                    .with("reason", e.phrase()));
        }
    }

    /**
     * Publishes a request.
     *
     * @param revision the revision that the caller has seen, or empty for the current revision
     */
    public ChangeRequest publish(Caller caller, long id, Optional<Integer> revision) {
        Opened opened = open(caller, id, Action.WRITE);
        Caller known = opened.caller();
        ChangeRequest request = opened.request();
        await(guard.ready());
        // The Raft log may have lost a protection that the database still records. The state
        // machine would then publish without an approval, so check the protection here.
        if (request.status() == Status.OPEN
                && guard.isLost(Safeguard.Kind.PROTECTION, request.namespace())) {
            throw request.refusal(
                    new Phrase(
                                    "the namespace {id} is protected, so a second user has to"
                                            + " approve it first")
                            .with("id", request.namespace().id()));
        }
        requireNamespace(request);
        int seen = revision.orElse(request.revision());
        boolean isExempt = guard.isExempt(known, request.namespace());
        var begin = new BeginPublication(id, seen, isExempt, log.stamp(known));
        return log.find(publisher.publish(known, begin));
    }

    /**
     * Creates and returns a new change request that reverts a published request. If the new request
     * needs no approval, it is published immediately.
     */
    public ChangeRequest rollBack(Caller caller, long id) {
        Opened opened = open(caller, id, Action.WRITE);
        Caller known = opened.caller();
        ChangeRequest request = opened.request();
        if (request.status() != Status.PUBLISHED) {
            throw request.refusal(
                    new Phrase("it is {status}, not published")
                            .with("status", request.status().words()));
        }
        for (ChangeRequest other : log.view().requests().values()) {
            if (other.reverts() == id && other.status().isPending()) {
                throw request.refusal(
                        new Phrase("request {id} already proposes to roll it back")
                                .with("id", other.id()));
            }
        }
        await(guard.ready());
        approved.catchUp();
        List<ConfigChange> changes =
                request.proposal().changes().stream().map(planner::undoing).toList();
        List<ConfigKey> outdated = planner.outdated(known, changes);
        if (!outdated.isEmpty()) {
            throw request.refusal(
                    new Phrase(
                                    "conflict, so nothing was rolled back; these configurations"
                                            + " have changed since the request was published:"
                                            + " {keys}")
                            .with("keys", ConfigKey.briefPhrase(outdated)));
        }
        Proposal proposal = new Proposal("Roll back request " + id, changes);
        return create(
                known,
                new Create(request.namespace(), proposal, id, log.stamp(known)),
                guard.needsNoApproval(known, request.namespace()) ? Start.PUBLISH : Start.REVIEW);
    }

    /**
     * Starts the gray release of a request, or changes which clients get it. The request must be
     * ready to be published.
     */
    public ChangeRequest release(
            Caller caller, long id, Optional<Integer> revision, GrayRelease.AddressRule rule) {
        requireShort("addresses", rule.ips());
        Opened opened = open(caller, id, Action.WRITE);
        ChangeRequest request = opened.request();
        await(guard.ready());
        if (!fits(Operation.PUBLISH, opened.caller(), request)) {
            throw request.refusal(
                    request.status() == Status.OPEN
                            ? new Phrase("a second user has to approve it first")
                            : new Phrase("it is {status}")
                                    .with("status", request.status().words()));
        }
        if (revision.filter(seen -> seen != request.revision()).isPresent()) {
            throw request.refusal(
                    new Phrase(
                                    "it is at revision {revision}; review the current revision"
                                            + " first")
                            .with("revision", request.revision()));
        }
        requireNamespace(request);
        publisher.requireCurrent(opened.caller(), request);
        gray.release(opened.caller(), request, rule);
        return log.find(id);
    }

    /**
     * Refuses a request whose namespace has been deleted, because no list would show its result.
     */
    private void requireNamespace(ChangeRequest request) {
        approved.catchUp();
        if (!namespaces.isKnown(request.namespace())) {
            throw request.refusal(
                    new Phrase(
                                    "its namespace {id} does not exist. Create the"
                                            + " namespace, or withdraw the request")
                            .with("id", request.namespace().id()));
        }
    }

    /** Ends the gray release of a request. */
    public ChangeRequest stopGray(Caller caller, long id) {
        Opened opened = open(caller, id, Action.WRITE);
        approved.catchUp();
        if (gray.rule(opened.request()).isEmpty()) {
            throw opened.request().refusal(new Phrase("it has no gray release"));
        }
        gray.stop(opened.caller(), opened.request());
        return opened.request();
    }

    /** The current state of a request, with a caller whose permissions have been checked. */
    private record Opened(Caller caller, ChangeRequest request) {}

    private Opened open(Caller caller, long id, Action action) {
        log.catchUp();
        ChangeRequest request = get(caller, id);
        Caller known = guard.requireLogin(caller, request.namespace());
        request.proposal()
                .keys()
                .forEach(key -> log.access().require(known, action, Resource.of(key)));
        caller.expected().require(digest(request), "#" + id);
        // The expected version belongs to the request, and not to its configurations.
        return new Opened(known.expecting(ExpectedVersion.ANY), request);
    }

    private boolean permits(Caller caller, Action action, ChangeRequest request) {
        Predicate<Resource> permits = resource -> log.access().permits(caller, action, resource);
        return permits.test(Resource.configs(request.namespace()))
                || request.proposal().keys().stream().map(Resource::of).allMatch(permits);
    }

    private static Proposal proposal(String note, List<ConfigChange> changes) {
        if (changes.isEmpty()) {
            throw FaultException.invalid(
                    "changes",
                    new Phrase("nothing would change"),
                    new Phrase("a configuration that is new, changed or removed"));
        }
        return new Proposal(note, changes);
    }

    private static void requireShort(String field, String text) {
        FaultException.requireAtMost(field, text.length(), TEXT_MAX);
    }
}
