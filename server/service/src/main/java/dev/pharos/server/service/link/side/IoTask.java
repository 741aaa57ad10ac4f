package dev.pharos.server.service.link.side;

import java.io.IOException;

/**
 * A blocking step of a link or an import. If the step fails, the caller records the failure and
 * continues.
 */
public interface IoTask {
    void run() throws IOException;
}
