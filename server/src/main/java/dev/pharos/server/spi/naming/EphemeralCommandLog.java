package dev.pharos.server.spi.naming;

import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.NamingOutcome;
import java.util.concurrent.CompletionStage;

/** Routes a command of an ephemeral client to the node that owns the client. */
public interface EphemeralCommandLog {
    /**
     * Fails: {@code FaultException} with {@code Busy} (nothing was started) or {@code
     * OutcomeUnknown}. Thread: any; never blocks.
     */
    CompletionStage<NamingOutcome> append(EphemeralCommand command);
}
