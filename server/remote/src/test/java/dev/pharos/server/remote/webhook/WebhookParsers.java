package dev.pharos.server.remote.webhook;

import dev.pharos.server.fixtures.Parser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;

/** Parser of the answers of receivers. */
public final class WebhookParsers {

    private WebhookParsers() {}

    public static List<Parser> all() {
        return List.of(
                Parser.of(
                                "receiver-response",
                                input -> ReceiverResponse.read(new ByteArrayInputStream(input)),
                                Parser.utf8(
                                        "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok",
                                        "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1"
                                                + " 500\r\nTransfer-Encoding:"
                                                + " chunked\r\n\r\n2;x\r\n{}\r\n0\r\n\r\n"))
                        .refusingWith(IOException.class));
    }
}
