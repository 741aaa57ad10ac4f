package dev.pharos.server.api.net;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.StageFailures;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Resolves host names with a timeout. */
public final class HostLookup {
    private HostLookup() {}

    /**
     * Resolves a host name on a platform thread. On a virtual thread, a hanging lookup would block
     * a carrier thread that all virtual threads share.
     */
    public static List<InetAddress> resolve(String host, Duration timeout) throws IOException {
        FutureTask<InetAddress[]> lookup = new FutureTask<>(() -> InetAddress.getAllByName(host));
        Thread.ofPlatform().daemon().name("host-lookup").start(lookup);
        StageFailures.awaitQuietly(lookup, timeout);
        if (lookup.state() != Future.State.SUCCESS) {
            throw new PhrasedException(
                    new Phrase("the name {host} cannot be resolved").with("host", host));
        }
        return List.of(lookup.resultNow());
    }
}
