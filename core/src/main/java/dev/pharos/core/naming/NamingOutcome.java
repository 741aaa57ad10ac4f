package dev.pharos.core.naming;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.model.Fault;
import java.util.Optional;

/** The result of a naming command. */
public sealed interface NamingOutcome extends Outcome {
    NamingOutcome DONE = new Done();

    /** The command was applied, even if nothing had to change. */
    record Done() implements NamingOutcome {
        @Override
        public Optional<Fault> refusal() {
            return Optional.empty();
        }
    }

    /** The command was refused and changed nothing. */
    record Refused(Fault fault) implements NamingOutcome {
        @Override
        public Optional<Fault> refusal() {
            return Optional.of(fault);
        }
    }
}
