package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Phrase;

/** The decision of the {@link FailoverRule} about one server. */
sealed interface Verdict {
    ServerState server();

    /** The node may use the server, which is the primary, is read-only, or has another database. */
    record Use(ServerState server) implements Verdict {}

    /**
     * The server may become the primary, if the other nodes promise to leave the old primary.
     *
     * @param isRestored whether the server counts as a restored backup, which may lack changes
     */
    record FailOver(ServerState server, boolean isRestored) implements Verdict {}

    /** The server must not be used now. No command of Pharos changes that. */
    record Wait(ServerState server, Phrase reason) implements Verdict {}

    /** Only an operator can know whether the server is safe to use. */
    record Hold(ServerState server, Phrase reason) implements Verdict {}
}
