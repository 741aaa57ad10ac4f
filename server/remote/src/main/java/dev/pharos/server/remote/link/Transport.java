package dev.pharos.server.remote.link;

import java.io.IOException;
import java.util.Map;

/** Carries HTTP requests to one server. Thread-safe. */
public interface Transport {
    /**
     * Sends a request, and blocks until the response has arrived.
     *
     * @param target the path and the query, without the context path
     * @param form the encoded form, or an empty string for no body
     */
    RemoteHttp.Response send(String method, String target, Map<String, String> headers, String form)
            throws IOException;

    default void close() {}
}
