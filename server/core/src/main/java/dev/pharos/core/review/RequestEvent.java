package dev.pharos.core.review;

import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.memory.MemorySize;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.review.ReviewCommand.Approve;

/**
 * An event in the history of a change request, such as an approval or a comment.
 *
 * @param text a comment, the reason for a decision, or the reason why a publication failed. That
 *     reason may be a code; see {@link #phrase}.
 * @param place the configuration and line that a comment refers to, or an empty string for the
 *     whole request
 */
public record RequestEvent(Kind kind, AuditStamp by, String text, String place) {

    /** The type of an event. Types are stored by name, so do not rename them. */
    public enum Kind {
        CREATED,
        REVISED,
        COMMENTED,
        APPROVED,
        REJECTED,
        WITHDRAWN,
        /**
         * The contents were sent to some clients as a gray release. The text of the event is the
         * gray rule.
         */
        RELEASED,
        PUBLISHED,
        NOT_PUBLISHED,
        ROLLED_BACK
    }

    /** Returns the text for people. Only the texts that a node has written are translated. */
    public Phrase phrase() {
        if (kind == Kind.NOT_PUBLISHED) {
            return ForeignText.ofStored(text);
        }
        if (kind == Kind.APPROVED && text.startsWith(Approve.OWN_TOKEN)) {
            return new Phrase("The approver created the API token that made this request.")
                    .plus(text.substring(Approve.OWN_TOKEN.length()))
                    .withEnglish(text);
        }
        if (kind == Kind.APPROVED && text.startsWith(Approve.REVOKED_TOKEN)) {
            return new Phrase(
                            "A revoked API token made this request. The approver may have created"
                                    + " that token.")
                    .plus(text.substring(Approve.REVOKED_TOKEN.length()))
                    .withEnglish(text);
        }
        return Phrase.of(text);
    }

    long bytes() {
        return 3 * MemorySize.NODE + MemorySize.of(text) + MemorySize.of(place);
    }
}
