package dev.pharos.core.review;

import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.memory.MemorySize;

/**
 * An event in the history of a change request, such as an approval or a comment.
 *
 * @param text a comment, the reason for a decision, or the reason why a publication failed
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

    long bytes() {
        return 3 * MemorySize.NODE + MemorySize.of(text) + MemorySize.of(place);
    }
}
