package dev.pharos.core.config;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import java.util.Optional;

/** Result of a {@link ConfigCommand}. */
public sealed interface ConfigOutcome extends Outcome {
    /**
     * The command was applied.
     *
     * @param revision the number of configuration changes so far. This is not an index in the Raft
     *     log.
     */
    record Done(long revision) implements ConfigOutcome {}

    /** The command was refused and changed nothing. */
    record Refused(Fault fault) implements ConfigOutcome {}

    @Override
    default Optional<Fault> refusal() {
        return this instanceof Refused(Fault fault) ? Optional.of(fault) : Optional.empty();
    }
}
