package dev.pharos.core.link;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import java.util.Optional;

/** The result of a {@link LinkCommand}. */
public record LinkOutcome(Optional<Fault> refusal) implements Outcome {
    static final LinkOutcome DONE = new LinkOutcome(Optional.empty());
}
