package dev.pharos.server.spi.link;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.JsonWord;

/**
 * One line of the checklist for a move away from the other side of a link.
 *
 * @param text what is left and what to do, or why it stays behind. It can be empty for a step that
 *     is done.
 * @param command the command that does the step, or an empty string
 * @param items the items that are left
 */
public record MoveStep(
        Topic topic,
        Phrase title,
        State state,
        Phrase text,
        String command,
        @JsonUnwrapped LinkStatus.Names items) {
    public MoveStep(Topic topic, State state, Phrase text, String command, LinkStatus.Names items) {
        this(topic, topic.title, state, text, command, items);
    }

    /** The lines. They are sent to other nodes by name, so do not rename the constants. */
    public enum Topic implements JsonWord {
        @JsonEnumDefaultValue
        APPLICATIONS(Phrase.inContext("topic", "applications")),
        CONFIGURATIONS(Phrase.inContext("topic", "configurations")),
        GRAY_RELEASES(Phrase.inContext("topic", "gray releases")),
        SERVICE_SETTINGS(Phrase.inContext("topic", "settings of services")),
        PERSISTENT_INSTANCES(Phrase.inContext("topic", "persistent instances")),
        ACCOUNTS(Phrase.inContext("topic", "accounts")),
        HISTORY(Phrase.inContext("topic", "history"));

        @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
        private final Phrase title;

        Topic(Phrase title) {
            this.title = title;
        }
    }

    /** The states. They are sent to other nodes by name, so do not rename the constants. */
    public enum State implements JsonWord {
        DONE,
        @JsonEnumDefaultValue
        OPEN,
        /** The link has found nothing so far, but it has not checked everything yet. */
        CHECKING,
        /** No command can move this data. */
        STAYS_BEHIND
    }

    /** Returns whether this step must be completed before the other side is switched off. */
    public boolean blocksTheMove() {
        return state == State.OPEN || state == State.CHECKING;
    }
}
