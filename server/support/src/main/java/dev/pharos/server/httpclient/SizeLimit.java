package dev.pharos.server.httpclient;

import java.io.IOException;

/** Limits the size of a response while the response arrives. */
public interface SizeLimit {
    SizeLimit NONE = _ -> {};

    /** Throws if a body of this size is too large. */
    void check(long bytes) throws IOException;
}
