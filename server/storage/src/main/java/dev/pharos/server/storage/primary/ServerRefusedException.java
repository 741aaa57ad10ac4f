package dev.pharos.server.storage.primary;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.dialect.PhrasedSqlException;

/** Thrown if a connection leads to a server that the node must not use now. */
public final class ServerRefusedException extends PhrasedSqlException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. The reason is printed after the address of the server. */
    ServerRefusedException(Phrase reason) {
        super(reason);
    }

    static ServerRefusedException changed() {
        return new ServerRefusedException(
                new Phrase("this node has not accepted the server at this address yet"));
    }
}
