package dev.pharos.server.cluster.codec;

import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ChangeRequest.Proposal;
import dev.pharos.core.review.ChangeRequest.Status;
import dev.pharos.core.review.ConfigChange;
import dev.pharos.core.review.ConfigChange.Version;
import dev.pharos.core.review.Protection;
import dev.pharos.core.review.RequestEvent;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.review.ReviewCommand.Approve;
import dev.pharos.core.review.ReviewCommand.BeginPublication;
import dev.pharos.core.review.ReviewCommand.Comment;
import dev.pharos.core.review.ReviewCommand.Create;
import dev.pharos.core.review.ReviewCommand.CreateAndPublish;
import dev.pharos.core.review.ReviewCommand.EndPublication;
import dev.pharos.core.review.ReviewCommand.Protect;
import dev.pharos.core.review.ReviewCommand.RecordRelease;
import dev.pharos.core.review.ReviewCommand.Reject;
import dev.pharos.core.review.ReviewCommand.ReplaceContents;
import dev.pharos.core.review.ReviewCommand.Revise;
import dev.pharos.core.review.ReviewCommand.SetSyntaxCheck;
import dev.pharos.core.review.ReviewCommand.Unprotect;
import dev.pharos.core.review.ReviewCommand.Withdraw;
import dev.pharos.core.review.ReviewState;
import dev.pharos.core.review.ReviewView;
import dev.pharos.core.review.ReviewView.Publication;

/** Binary format of change requests and protected namespaces. */
final class ReviewCodec {
    private ReviewCodec() {}

    static SubjectCodec<ReviewCommand, ReviewView> create() {
        SubjectCodec<ReviewCommand, ReviewView> codec = new SubjectCodec<>(ReviewState.SUBJECT);
        codec.head(15, ReviewCodec::counters);
        codec.parts(16, view -> view.requests().values(), ReviewCodec::request, ReviewView::with);
        codec.parts(
                17, view -> view.protections().values(), ReviewCodec::protection, ReviewView::with);
        codec.parts(
                26,
                view -> view.syntaxChecked().values(),
                ConfigFields.NAMESPACE,
                (view, one) -> view.withSyntaxCheck(one, true));

        Variants<ReviewCommand> all = codec.commands();
        all.add(75, Create.class, ReviewCodec::createRequest);
        all.add(76, Revise.class, ReviewCodec::revise);
        all.add(77, Comment.class, ReviewCodec::comment);
        all.add(78, Approve.class, ReviewCodec::approve);
        all.add(79, Reject.class, ReviewCodec::reject);
        all.add(80, Withdraw.class, io -> new Withdraw(io.int64(Withdraw::id), by(io)));
        all.add(81, BeginPublication.class, ReviewCodec::beginPublication);
        all.add(82, EndPublication.class, ReviewCodec::endPublication);
        all.add(83, Protect.class, ReviewCodec::protect);
        all.add(84, Unprotect.class, ReviewCodec::unprotect);
        all.add(85, CreateAndPublish.class, ReviewCodec::createAndPublish);
        all.add(86, RecordRelease.class, ReviewCodec::recordRelease);
        all.add(108, ReplaceContents.class, ReviewCodec::replaceContents);
        all.add(109, SetSyntaxCheck.class, ReviewCodec::setSyntaxCheck);
        return codec;
    }

    private static AuditStamp by(Fields<? extends ReviewCommand> io) {
        return io.field(ReviewCommand::by, ConfigFields.STAMP);
    }

    private static ReviewView counters(ReviewView view, Fields<ReviewView> io) {
        long request = io.int64(one -> one.counters().request());
        long publication = io.int64(one -> one.counters().publication());
        return view.with(
                new ReviewView.Counters(request, publication),
                io.optional(ReviewView::publication, ReviewCodec::publication));
    }

    private static CreateAndPublish createAndPublish(Fields<CreateAndPublish> io) {
        boolean isExempt = io.flag(CreateAndPublish::isExempt);
        return new CreateAndPublish(
                io.field(CreateAndPublish::create, ReviewCodec::createRequest), isExempt);
    }

    private static Create createRequest(Fields<Create> io) {
        return new Create(
                io.field(Create::namespace, ConfigFields.NAMESPACE),
                io.field(Create::proposal, ReviewCodec::proposal),
                io.int64(Create::reverts),
                by(io));
    }

    private static Revise revise(Fields<Revise> io) {
        return new Revise(
                io.int64(Revise::id),
                io.int32(Revise::revision),
                io.field(Revise::proposal, ReviewCodec::proposal),
                by(io));
    }

    private static Comment comment(Fields<Comment> io) {
        return new Comment(
                io.int64(Comment::id), io.text(Comment::text), io.text(Comment::place), by(io));
    }

    private static Approve approve(Fields<Approve> io) {
        return new Approve(
                io.int64(Approve::id),
                io.int32(Approve::revision),
                io.text(Approve::reason),
                by(io));
    }

    private static Reject reject(Fields<Reject> io) {
        return new Reject(io.int64(Reject::id), io.text(Reject::reason), by(io));
    }

    private static RecordRelease recordRelease(Fields<RecordRelease> io) {
        return new RecordRelease(
                io.int64(RecordRelease::id),
                io.int32(RecordRelease::revision),
                io.text(RecordRelease::rule),
                by(io));
    }

    private static BeginPublication beginPublication(Fields<BeginPublication> io) {
        return new BeginPublication(
                io.int64(BeginPublication::id),
                io.int32(BeginPublication::revision),
                io.flag(BeginPublication::isExempt),
                by(io));
    }

    private static EndPublication endPublication(Fields<EndPublication> io) {
        return new EndPublication(
                io.int64(EndPublication::number),
                io.optional(EndPublication::failure, Formats.TEXT),
                by(io));
    }

    private static ReplaceContents replaceContents(Fields<ReplaceContents> io) {
        return new ReplaceContents(
                io.field(ReplaceContents::replacements, ConfigCommandCodec.REPLACEMENTS), by(io));
    }

    private static Protect protect(Fields<Protect> io) {
        return new Protect(io.field(Protect::protection, ReviewCodec::protection), by(io));
    }

    private static Unprotect unprotect(Fields<Unprotect> io) {
        return new Unprotect(io.field(Unprotect::namespace, ConfigFields.NAMESPACE), by(io));
    }

    private static SetSyntaxCheck setSyntaxCheck(Fields<SetSyntaxCheck> io) {
        return new SetSyntaxCheck(
                io.field(SetSyntaxCheck::namespace, ConfigFields.NAMESPACE),
                io.flag(SetSyntaxCheck::isOn),
                by(io));
    }

    private static Publication publication(Fields<Publication> io) {
        return new Publication(
                io.int64(Publication::number),
                io.int64(Publication::request),
                io.constant(Publication::before, Status.class),
                io.field(Publication::by, ConfigFields.STAMP));
    }

    private static ChangeRequest request(Fields<ChangeRequest> io) {
        return new ChangeRequest(
                io.int64(ChangeRequest::id),
                io.field(ChangeRequest::namespace, ConfigFields.NAMESPACE),
                io.constant(ChangeRequest::status, Status.class),
                io.int32(ChangeRequest::revision),
                io.field(ChangeRequest::proposal, ReviewCodec::proposal),
                io.int64(ChangeRequest::reverts),
                io.list(ChangeRequest::events, ReviewCodec::event));
    }

    private static RequestEvent event(Fields<RequestEvent> io) {
        return new RequestEvent(
                io.constant(RequestEvent::kind, RequestEvent.Kind.class),
                io.field(RequestEvent::by, ConfigFields.STAMP),
                io.text(RequestEvent::text),
                io.text(RequestEvent::place));
    }

    private static Proposal proposal(Fields<Proposal> io) {
        return new Proposal(
                io.text(Proposal::note), io.list(Proposal::changes, ReviewCodec::change));
    }

    private static ConfigChange change(Fields<ConfigChange> io) {
        return new ConfigChange(
                io.field(ConfigChange::key, ConfigFields.KEY),
                io.optional(ConfigChange::before, ReviewCodec::version),
                io.optional(ConfigChange::after, ReviewCodec::version),
                io.optional(ConfigChange::problem, ReviewCodec::problem));
    }

    private static SyntaxProblem problem(Fields<SyntaxProblem> io) {
        return new SyntaxProblem(
                io.word(SyntaxProblem::format),
                io.int32(SyntaxProblem::line),
                io.int32(SyntaxProblem::column),
                io.text(SyntaxProblem::reason));
    }

    private static Version version(Fields<Version> io) {
        return new Version(
                io.field(Version::content, ConfigFields.CONTENT),
                io.field(Version::metadata, ConfigFields.METADATA));
    }

    private static Protection protection(Fields<Protection> io) {
        return new Protection(
                io.field(Protection::namespace, ConfigFields.NAMESPACE),
                io.word(Protection::color),
                io.list(Protection::exemptRoles, Formats.WORD));
    }
}
