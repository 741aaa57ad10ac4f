package dev.pharos.server.cli.demo;

import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;

/**
 * A service that one process of the shop calls. Each call uses the last list of instances that the
 * registry has sent. An empty list counts too, as in a Java client with default settings.
 * Thread-safe.
 */
final class Callee {
    private static final int TIMEOUT_MILLIS = 2000;

    /** The numbers of calls of the whole shop. */
    record Counts(LongAdder succeeded, LongAdder failed) {
        Counts() {
            this(new LongAdder(), new LongAdder());
        }
    }

    private final Counts counts;
    private volatile List<InetSocketAddress> instances = List.of();
    private volatile boolean hasStarted;
    private long listedMillis;

    Callee(Counts counts) {
        this.counts = counts;
    }

    /** Takes the list of a response or a push, unless a newer list has already arrived. */
    synchronized void update(JsonObject serviceInfo) {
        long millis = serviceInfo.number("lastRefTime", 0);
        if (millis < listedMillis) {
            return;
        }
        listedMillis = millis;
        instances =
                serviceInfo.objects("hosts").stream()
                        .filter(Callee::isCallable)
                        .flatMap(host -> locate(host).stream())
                        .toList();
        if (!instances.isEmpty()) {
            hasStarted = true;
        }
    }

    private static Optional<InetSocketAddress> locate(JsonObject host) {
        return Machines.locate(host.text("ip", ""))
                .map(address -> new InetSocketAddress(address, host.integer("port", 0)));
    }

    private static boolean isCallable(JsonObject host) {
        return host.flag("healthy", true)
                && host.flag("enabled", true)
                && host.decimal("weight", 1) > 0;
    }

    /**
     * Calls a random instance, without a retry. Does nothing until the service has had an instance.
     */
    void call() {
        if (!hasStarted) {
            return;
        }
        List<InetSocketAddress> known = instances;
        if (!known.isEmpty()
                && answers(known.get(ThreadLocalRandom.current().nextInt(known.size())))) {
            counts.succeeded().increment();
        } else {
            counts.failed().increment();
        }
    }

    private static boolean answers(InetSocketAddress instance) {
        try (var socket = new Socket(instance.getAddress(), instance.getPort())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket.getInputStream().read() >= 0;
        } catch (IOException _) {
            return false;
        }
    }
}
