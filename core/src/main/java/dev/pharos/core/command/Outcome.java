package dev.pharos.core.command;

import dev.pharos.core.model.Fault;
import java.util.Optional;

/** Result of applying a command. */
public interface Outcome {
    /**
     * Returns the reason why the command was refused, or empty if it was applied. A refused command
     * changes nothing.
     */
    Optional<Fault> refusal();
}
