package dev.pharos.core.access;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import java.util.Optional;

/** Result of an {@link AccessCommand}. */
public sealed interface AccessOutcome extends Outcome {
    /** The command was applied. */
    record Done() implements AccessOutcome {}

    /** The command was refused and changed nothing. */
    record Refused(Fault fault) implements AccessOutcome {}

    @Override
    default Optional<Fault> refusal() {
        return this instanceof Refused(Fault fault) ? Optional.of(fault) : Optional.empty();
    }
}
