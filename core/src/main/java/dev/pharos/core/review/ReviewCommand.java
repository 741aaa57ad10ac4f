package dev.pharos.core.review;

import static dev.pharos.core.command.FeatureLevel.REVIEW;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Right;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.ChangeRequest.Proposal;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Change of a request, or of a safeguard of a namespace. A command that names a request by its id
 * declares no right: the service checks the rights to the configurations of that request.
 */
public sealed interface ReviewCommand extends Command<ReviewOutcome> {

    AuditStamp by();

    /**
     * Creates a request.
     *
     * @param reverts id of the published request that it rolls back; 0 for none
     */
    record Create(Namespace namespace, Proposal proposal, long reverts, AuditStamp by)
            implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return new Declaration(
                    REVIEW,
                    new Right.WriteAll(proposal.keys()),
                    Audit.TRAIL,
                    () ->
                            "create-request"
                                    + (reverts == 0 ? "" : " rolls-back=" + reverts)
                                    + " configs="
                                    + ConfigKey.brief(proposal.keys()));
        }
    }

    /**
     * Creates a request and begins its publication, so that it never waits for a review. If the
     * publication fails, it counts as withdrawn. Fails: as {@link BeginPublication}.
     */
    record CreateAndPublish(Create create, boolean isExempt) implements ReviewCommand {
        @Override
        public AuditStamp by() {
            return create.by();
        }

        @Override
        public Declaration declaration() {
            Declaration created = create.declaration();
            return new Declaration(REVIEW, created.right(), Audit.LOG_FILE, created.line());
        }
    }

    /** Replaces the proposal of a revision. Only the author may. */
    record Revise(long id, int revision, Proposal proposal, AuditStamp by)
            implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return new Declaration(
                    REVIEW,
                    new Right.WriteAll(proposal.keys()),
                    Audit.TRAIL,
                    () -> "revise request=" + id + " configs=" + ConfigKey.brief(proposal.keys()));
        }
    }

    /** Adds a comment. */
    record Comment(long id, String text, String place, AuditStamp by) implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofRequest(Audit.LOG_FILE, () -> "comment request=" + id);
        }
    }

    /** Approves a revision. Its author may not. */
    record Approve(long id, int revision, String reason, AuditStamp by) implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofRequest(Audit.TRAIL, () -> "approve request=" + id + " revision=" + revision);
        }
    }

    /** Rejects a request, until its author revises it. */
    record Reject(long id, String reason, AuditStamp by) implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofRequest(Audit.TRAIL, () -> "reject request=" + id);
        }
    }

    /** Closes a request for good without publishing it. */
    record Withdraw(long id, AuditStamp by) implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofRequest(Audit.TRAIL, () -> "withdraw request=" + id);
        }
    }

    /** Records that a revision has been given to the clients that a rule selects. */
    record RecordRelease(long id, int revision, String rule, AuditStamp by)
            implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofRequest(Audit.TRAIL, () -> "gray-release request=" + id + " to=" + rule);
        }
    }

    /**
     * Freezes a revision, and gives its publication a number. Fails: {@code Busy} while another
     * request is being published.
     *
     * @param isExempt whether the user needs no approval in a protected namespace
     */
    record BeginPublication(long id, int revision, boolean isExempt, AuditStamp by)
            implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofRequest(Audit.LOG_FILE, () -> "begin-publication request=" + id);
        }
    }

    /**
     * Records what became of a publication; no effect if that is recorded already.
     *
     * @param failure why nothing was published; absent if all was
     */
    record EndPublication(long number, Optional<String> failure, AuditStamp by)
            implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofRequest(Audit.LOG_FILE, () -> "end-publication number=" + number);
        }
    }

    /** Stores contents of requests in another form. */
    record ReplaceContents(Replacements replacements, AuditStamp by) implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return new Declaration(
                    FeatureLevel.ENCRYPTION,
                    new Right.Admin("encryption"),
                    Audit.LOG_FILE,
                    () -> "replace-contents");
        }
    }

    /** Protects a namespace, or changes its protection. */
    record Protect(Protection protection, AuditStamp by) implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofNamespace(
                    () ->
                            "protect-namespace id="
                                    + protection.namespace()
                                    + " exempt="
                                    + protection.exemptRoles());
        }
    }

    /** Ends the protection of a namespace; succeeds when it has none. */
    record Unprotect(Namespace namespace, AuditStamp by) implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return ofNamespace(() -> "unprotect-namespace id=" + namespace);
        }
    }

    /** Turns the syntax check for the direct writes of a namespace on or off. */
    record SetSyntaxCheck(Namespace namespace, boolean isOn, AuditStamp by)
            implements ReviewCommand {
        @Override
        public Declaration declaration() {
            return new Declaration(
                    FeatureLevel.SYNTAX_CHECKS,
                    new Right.Admin("namespaces"),
                    Audit.TRAIL,
                    () -> "check-syntax namespace=" + namespace + (isOn ? " on" : " off"));
        }
    }

    private static Declaration ofRequest(Audit audit, Supplier<String> line) {
        return new Declaration(REVIEW, new Right.Anyone(), audit, line);
    }

    private static Declaration ofNamespace(Supplier<String> line) {
        return new Declaration(REVIEW, new Right.Admin("namespaces"), Audit.TRAIL, line);
    }
}
