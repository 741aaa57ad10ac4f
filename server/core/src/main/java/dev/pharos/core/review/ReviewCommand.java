package dev.pharos.core.review;

import static dev.pharos.core.command.FeatureLevel.BASE;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ChangeRequest.Proposal;
import java.util.Optional;

/**
 * A command that modifies a change request, or the protection or syntax check of a namespace.
 *
 * <p>Most of these commands declare {@link Right.Anyone}, so the service that appends them must
 * check the caller's permissions. The required permissions depend on the configurations in the
 * change request, but a command contains only the request's id.
 */
public sealed interface ReviewCommand extends Command<Outcome> {

    AuditStamp by();

    @Override
    default Declaration declaration() {
        return switch (this) {
            case Create create -> ofProposal(create.proposal(), Audit.TRAIL);
            case CreateAndPublish both -> ofProposal(both.create().proposal(), Audit.LOG_FILE);
            case Revise revise -> ofProposal(revise.proposal(), Audit.TRAIL);
            case Approve _, Reject _, Withdraw _, RecordRelease _ -> ofRequest(Audit.TRAIL);
            case Comment _, BeginPublication _, EndPublication _ -> ofRequest(Audit.LOG_FILE);
            case ReplaceContents _ ->
                    new Declaration(
                            BASE,
                            new Right.Admin(new Phrase("encryption")),
                            Audit.LOG_FILE,
                            this::line);
            case Protect _, Unprotect _, SetSyntaxCheck _ ->
                    new Declaration(
                            BASE,
                            new Right.Admin(new Phrase("namespaces")),
                            Audit.TRAIL,
                            this::line);
        };
    }

    private Declaration ofProposal(Proposal proposal, Audit audit) {
        return new Declaration(BASE, new Right.WriteAll(proposal.keys()), audit, this::line);
    }

    private Declaration ofRequest(Audit audit) {
        return new Declaration(BASE, new Right.Anyone(), audit, this::line);
    }

    private Object line() {
        return switch (this) {
            case Create create -> create.describe();
            case CreateAndPublish both -> both.create().describe();
            case Revise revise ->
                    new Phrase("revise request={id} configs={configs}")
                            .with("id", revise.id())
                            .with("configs", ConfigKey.briefPhrase(revise.proposal().keys()));
            case Comment comment -> "comment request=" + comment.id();
            case Approve approve ->
                    new Phrase("approve request={id} revision={revision}")
                            .with("id", approve.id())
                            .with("revision", approve.revision())
                            .plus(approve.remark());
            case Reject reject -> new Phrase("reject request={id}").with("id", reject.id());
            case Withdraw withdraw -> new Phrase("withdraw request={id}").with("id", withdraw.id());
            case RecordRelease release ->
                    new Phrase("gray-release request={id} to={rule}")
                            .with("id", release.id())
                            .with("rule", release.rule());
            case BeginPublication begin -> "begin-publication request=" + begin.id();
            case EndPublication end -> "end-publication number=" + end.number();
            case ReplaceContents _ -> "replace-contents";
            case Protect(Protection protection, _) ->
                    protection.exemptRoles().isEmpty()
                            ? new Phrase("protect-namespace id={id} exempt=[]")
                                    .with("id", protection.namespace())
                            : new Phrase("protect-namespace id={id} exempt=[{roles}]")
                                    .with("id", protection.namespace())
                                    .with("roles", Phrase.list(protection.exemptRoles()));
            case Unprotect unprotect ->
                    new Phrase("unprotect-namespace id={id}").with("id", unprotect.namespace());
            case SetSyntaxCheck check ->
                    (check.isOn()
                                    ? new Phrase("check-syntax namespace={id} on")
                                    : new Phrase("check-syntax namespace={id} off"))
                            .with("id", check.namespace());
        };
    }

    /**
     * Creates a change request.
     *
     * @param reverts the id of the published request that the new request rolls back, or 0
     */
    record Create(Namespace namespace, Proposal proposal, long reverts, AuditStamp by)
            implements ReviewCommand {

        private Phrase describe() {
            Phrase configs = ConfigKey.briefPhrase(proposal.keys());
            return reverts == 0
                    ? new Phrase("create-request configs={configs}").with("configs", configs)
                    : new Phrase("create-request rolls-back={reverts} configs={configs}")
                            .with("reverts", reverts)
                            .with("configs", configs);
        }
    }

    /**
     * Creates a change request and immediately begins to publish it, without a review. If
     * publishing fails, the request gets the status withdrawn. The command is refused for the same
     * reasons as {@link BeginPublication}.
     */
    record CreateAndPublish(Create create, boolean isExempt) implements ReviewCommand {
        @Override
        public AuditStamp by() {
            return create.by();
        }
    }

    /**
     * Replaces the proposal of a request, which creates a new revision. Only the author may do
     * this.
     */
    record Revise(long id, int revision, Proposal proposal, AuditStamp by)
            implements ReviewCommand {}

    /** Adds a comment. */
    record Comment(long id, String text, String place, AuditStamp by) implements ReviewCommand {}

    /** Approves a revision of a request. Authors cannot approve their own requests. */
    record Approve(long id, int revision, String reason, AuditStamp by) implements ReviewCommand {
        /**
         * The first line of the reason if the author is an API token that the approver has created.
         */
        public static final String OWN_TOKEN =
                "The approver created the API token that made this request.";

        /** Begins the reason if the author is an API token whose creator is no longer known. */
        public static final String REVOKED_TOKEN =
                "A revoked API token made this request. The approver may have created that token.";

        private Phrase remark() {
            if (reason.startsWith(OWN_TOKEN)) {
                return new Phrase(" own-token=true");
            }
            return reason.startsWith(REVOKED_TOKEN)
                    ? new Phrase(" own-token=unknown")
                    : Phrase.EMPTY;
        }
    }

    /** Rejects a request. It stays rejected until its author revises it. */
    record Reject(long id, String reason, AuditStamp by) implements ReviewCommand {}

    /** Closes a request permanently without publishing it. */
    record Withdraw(long id, AuditStamp by) implements ReviewCommand {}

    /**
     * Records that a revision of a change request is now running as a gray release. {@code rule}
     * says which clients get it.
     */
    record RecordRelease(long id, int revision, String rule, AuditStamp by)
            implements ReviewCommand {}

    /**
     * Begins to publish a change request. Locks the request against further changes, and assigns a
     * number to this attempt. Fails with {@code Busy} while another request is being published.
     *
     * @param isExempt whether the user may publish without an approval in a protected namespace
     */
    record BeginPublication(long id, int revision, boolean isExempt, AuditStamp by)
            implements ReviewCommand {}

    /**
     * Records the result of an attempt to publish a change request. Does nothing if the result is
     * already recorded.
     *
     * @param failure the reason why nothing was published, or empty if the attempt succeeded
     */
    record EndPublication(long number, Optional<String> failure, AuditStamp by)
            implements ReviewCommand {}

    /** Replaces the contents in requests with their encrypted or decrypted form. */
    record ReplaceContents(Replacements replacements, AuditStamp by) implements ReviewCommand {}

    /** Protects a namespace, or changes its protection. */
    record Protect(Protection protection, AuditStamp by) implements ReviewCommand {}

    /**
     * Removes the protection of a namespace. The command also succeeds if the namespace is not
     * protected.
     */
    record Unprotect(Namespace namespace, AuditStamp by) implements ReviewCommand {}

    /**
     * Turns the syntax check of a namespace on or off. When it is on, even a direct publish without
     * a change request is checked.
     */
    record SetSyntaxCheck(Namespace namespace, boolean isOn, AuditStamp by)
            implements ReviewCommand {}
}
