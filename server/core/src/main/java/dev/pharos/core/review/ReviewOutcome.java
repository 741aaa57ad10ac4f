package dev.pharos.core.review;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import java.util.Optional;

/**
 * The result of a {@link ReviewCommand} that was applied.
 *
 * @param request the id of the request that the command created or began to publish, otherwise 0
 * @param publication the number of the publication that the command began, otherwise 0
 */
public record ReviewOutcome(long request, long publication) implements Outcome {
    @Override
    public Optional<Fault> refusal() {
        return Optional.empty();
    }
}
