package dev.pharos.core.review;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import java.util.Optional;

/** Result of a {@link ReviewCommand}. */
public sealed interface ReviewOutcome extends Outcome {

    /**
     * The command was applied.
     *
     * @param request the id of the request that the command created or began to publish, otherwise
     *     0
     * @param publication the number of the publication that the command began, otherwise 0
     */
    record Done(long request, long publication) implements ReviewOutcome {}

    /** The command was refused and changed nothing. */
    record Refused(Fault fault) implements ReviewOutcome {}

    @Override
    default Optional<Fault> refusal() {
        return this instanceof Refused(Fault fault) ? Optional.of(fault) : Optional.empty();
    }
}
