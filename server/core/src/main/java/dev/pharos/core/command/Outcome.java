package dev.pharos.core.command;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import java.util.Optional;

/** Result of applying a command. */
public interface Outcome {
    /** The command was applied, even if nothing had to change. */
    Outcome DONE = Optional::empty;

    /** The command was refused. */
    record Refused(Fault fault) implements Outcome {
        @Override
        public Optional<Fault> refusal() {
            return Optional.of(fault);
        }
    }

    /**
     * Runs a change of a state. The change refuses its command by throwing a {@link
     * FaultException}. It must throw before it changes anything, because this method undoes
     * nothing.
     */
    static Outcome of(Runnable change) {
        try {
            change.run();
            return DONE;
        } catch (FaultException e) {
            return new Refused(e.fault());
        }
    }

    /**
     * Returns the reason why the command was refused, or empty if it was applied. A refused command
     * changes nothing.
     */
    Optional<Fault> refusal();
}
