package dev.pharos.server.spi.naming;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.UnconfirmedInstance;

/** Says why an instance is unconfirmed, in the same words for findings, events and commands. */
public final class UnconfirmedReasons {
    private UnconfirmedReasons() {}

    public static Phrase describe(UnconfirmedInstance.Reason reason) {
        return switch (reason) {
            case CONNECTIONS_BROKE -> new Phrase("connections of providers have broken");
            case CLIENTS_SILENT -> new Phrase("providers have fallen silent");
            case NODE_RESTARTED ->
                    new Phrase("providers have not reconnected after a node restarted");
            case NODE_UNREACHABLE -> new Phrase("a node that the client may use is unreachable");
        };
    }
}
