package dev.pharos.server.spi.naming;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.naming.EphemeralCommand;
import java.util.concurrent.CompletionStage;

/** Routes a command about ephemeral instances to the node that is responsible for their client. */
public interface EphemeralCommandLog {
    /**
     * Applies a command on the node that is responsible for the command's client. Thread-safe and
     * non-blocking.
     *
     * <p>The stage fails with a {@code Busy} fault if the command was not started, and with {@code
     * OutcomeUnknown} if it may have been applied.
     */
    CompletionStage<Outcome> append(EphemeralCommand command);
}
