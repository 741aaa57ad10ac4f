package dev.pharos.server.api.http;

import java.net.InetSocketAddress;

/**
 * A listener that is told about every answered HTTP call, for the metrics and the access log. It
 * runs on event loops, so it must not block.
 */
@FunctionalInterface
public interface AccessListener {
    /** Ignores all calls. */
    AccessListener NONE = _ -> {};

    /**
     * A call and its response.
     *
     * @param path the decoded path that the client sent
     * @param route the path of the route that served the call, or empty if no route matched
     * @param bytes the length of the response body
     * @param nanos the time from receiving the complete request to writing the response to the
     *     socket
     */
    record Access(
            String method,
            String path,
            String route,
            int status,
            long bytes,
            long nanos,
            InetSocketAddress remote) {}

    void answered(Access access);
}
