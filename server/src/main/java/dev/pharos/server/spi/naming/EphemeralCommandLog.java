package dev.pharos.server.spi.naming;

import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.NamingOutcome;
import java.util.concurrent.CompletionStage;

/** Routes a command of an ephemeral client to the node that owns the client. */
public interface EphemeralCommandLog {
    /**
     * Applies a command on the node that owns its client. Thread-safe and non-blocking.
     *
     * <p>The stage fails with a {@code Busy} fault if the command was not started, and with {@code
     * OutcomeUnknown} if it may have been applied.
     */
    CompletionStage<NamingOutcome> append(EphemeralCommand command);
}
