package dev.pharos.server.cli.demo;

import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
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
    private volatile List<Integer> ports = List.of();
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
        ports =
                serviceInfo.objects("hosts").stream()
                        .filter(Callee::isCallable)
                        .map(host -> host.integer("port", 0))
                        .toList();
        if (!ports.isEmpty()) {
            hasStarted = true;
        }
    }

    /** The shop calls only this machine, even if the user registers another address. */
    private static boolean isCallable(JsonObject host) {
        return host.text("ip", "").equals("127.0.0.1")
                && host.flag("healthy", true)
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
        List<Integer> known = ports;
        if (!known.isEmpty()
                && answers(known.get(ThreadLocalRandom.current().nextInt(known.size())))) {
            counts.succeeded().increment();
        } else {
            counts.failed().increment();
        }
    }

    private static boolean answers(int port) {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            return socket.getInputStream().read() >= 0;
        } catch (IOException _) {
            return false;
        }
    }
}
