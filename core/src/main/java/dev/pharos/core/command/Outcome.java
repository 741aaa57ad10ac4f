package dev.pharos.core.command;

import dev.pharos.core.model.Fault;
import java.util.Optional;

/** Result of applying a command. */
public interface Outcome {
    /** Returns why the command was refused and changed nothing; empty if it was applied. */
    Optional<Fault> refusal();
}
