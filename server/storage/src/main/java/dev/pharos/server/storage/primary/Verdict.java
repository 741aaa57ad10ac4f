package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Phrase;

/** The decision of the {@link FailoverRule} about one server. */
sealed interface Verdict {
    ServerState server();

    /** The node may use the server, which is the primary, is read-only, or has another database. */
    record Use(ServerState server) implements Verdict {}

    /** The server may become the primary, if the other nodes agree. */
    record FailOver(ServerState server) implements Verdict {}

    /** The evidence is missing, so only an operator can make the server the primary. */
    record Refuse(ServerState server, Phrase reason) implements Verdict {}
}
