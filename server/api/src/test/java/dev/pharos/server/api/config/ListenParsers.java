package dev.pharos.server.api.config;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.fixtures.Parser;
import java.util.List;

/** Parser of long polls. */
public final class ListenParsers {
    private ListenParsers() {}

    public static List<Parser> all() {
        return List.of(
                Parser.ofText(
                                "listen-request",
                                text -> ListenRequest.encode(ListenRequest.parse(text)),
                                "a.yml\2g\2d41d8cd98f00b204e9800998ecf8427e\1b\2g\2\2dev\1",
                                "a%02g%02%01%E4%B8%AD%02g%01")
                        .refusingWith(FaultException.class));
    }
}
