package dev.pharos.server.service.naming;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.service.memory.MemoryGauge;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.state.NamingStateMachine;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks how many bytes each client's instances use, so that a single client cannot use up all
 * memory.
 *
 * <p>A gRPC client is identified by its connection. An HTTP client is identified by the host that
 * it registers. The source address of the request is not used, because hundreds of clients may
 * share one proxy.
 *
 * <p>Clients have no individual limit until three quarters of the memory for naming are in use. The
 * last quarter is reserved for clients that are below their share. The class is thread-safe and
 * never blocks.
 */
final class ClientMemoryShares {

    private static final int SCARCE_PERCENT = 75;
    private static final int UNLIMITED_PERCENT = 100;
    private static final int REPORTED_MAX = 64;

    /** The number of checks between two recounts of all hosts. A check runs once a second. */
    private static final int CHECKS_BETWEEN_COUNTS = 5;

    private static final int CHECKS_REPORTED = 300;

    private final MemoryGauge gauge;
    private final NamingStateMachine stateMachine;
    private final Findings findings;
    private final NamingWriter.Share clientShare;
    private final Map<ClientId, Connection> connections = new ConcurrentHashMap<>();

    /** The bytes registered for each host. They are counted only while memory is scarce. */
    private volatile Map<String, Long> hosts = new ConcurrentHashMap<>();

    /**
     * For the address of each refused client, the number of checks until its finding is withdrawn.
     */
    private final Map<String, Integer> reported = new ConcurrentHashMap<>();

    private int checks;

    /** The bytes that one connection has registered for each service. */
    private static final class Connection {
        private final Map<ServiceName, Long> services = new HashMap<>();
        private long bytes;

        synchronized long of(ServiceName service) {
            return services.getOrDefault(service, 0L);
        }

        /** Sets the bytes for a service, and returns the previous value. */
        synchronized long set(ServiceName service, long now) {
            Long known = now == 0 ? services.remove(service) : services.put(service, now);
            long before = known == null ? 0 : known;
            bytes += now - before;
            return before;
        }

        synchronized long bytes() {
            return bytes;
        }
    }

    ClientMemoryShares(
            MemoryGauge gauge,
            NamingStateMachine stateMachine,
            Findings findings,
            NamingWriter.Share share) {
        this.gauge = gauge;
        this.stateMachine = stateMachine;
        this.findings = findings;
        this.clientShare = share;
    }

    /** Returns the bytes that a connection has registered for one service. */
    long registered(ClientId connection, ServiceName service) {
        Connection known = connections.get(connection);
        return known == null ? 0 : known.of(service);
    }

    /** Returns the bytes that a connection has registered for all services. */
    long registered(ClientId connection) {
        Connection known = connections.get(connection);
        return known == null ? 0 : known.bytes();
    }

    /** Returns the bytes registered for a host, or 0 while memory is not scarce. */
    long registered(String host) {
        return hosts.getOrDefault(host, 0L);
    }

    /**
     * Sets the bytes that a connection has registered for a service, and returns the previous
     * value.
     *
     * @param now the new number of bytes, which is 0 after a deregistration
     */
    long register(ClientId connection, ServiceName service, long now) {
        return now == 0 && !connections.containsKey(connection)
                ? 0
                : connections.computeIfAbsent(connection, _ -> new Connection()).set(service, now);
    }

    /** Adds to the bytes of a host. The next recount replaces this estimate. */
    void register(String host, long more) {
        if (isScarce()) {
            hosts.merge(host, more, Long::sum);
        }
    }

    void removeConnection(ClientId connection) {
        connections.remove(connection);
    }

    /** Returns whether memory is so scarce that no client may exceed its share. */
    boolean isScarce() {
        return clientShare.percent() < UNLIMITED_PERCENT && gauge.isAbove(SCARCE_PERCENT);
    }

    /**
     * Returns an error if an addition would exceed the client's share. Call this only while memory
     * is scarce.
     *
     * @param registered the bytes that the client has already registered
     * @param address the client's address, which is shown in the finding
     */
    Optional<Fault> checkShare(long registered, long added, String address) {
        long most = gauge.limit() / UNLIMITED_PERCENT * clientShare.percent();
        if (registered + added <= most) {
            return Optional.empty();
        }
        report(address, most);
        return Optional.of(
                new Fault.Unavailable(
                        ("%s: this client uses %s, and while memory is scarce, each client"
                                        + " may use at most %s (%s)")
                                .formatted(
                                        gauge.kind().description(),
                                        MemoryGauge.format(registered),
                                        MemoryGauge.format(most),
                                        clientShare.key()),
                        "deregister unused instances, or give the node a larger heap"));
    }

    /** Counts the bytes of all hosts while memory is scarce, and withdraws expired findings. */
    void check() {
        if (!isScarce()) {
            hosts = new ConcurrentHashMap<>();
        } else if (checks++ % CHECKS_BETWEEN_COUNTS == 0) {
            hosts = count();
        }
        reported.replaceAll((_, left) -> left - 1);
        reported.forEach(
                (address, left) -> {
                    if (left <= 0 && reported.remove(address, left)) {
                        findings.withdraw(FindingKind.CLIENT_OVER_SHARE, place(address));
                    }
                });
    }

    private Map<String, Long> count() {
        Map<String, Long> bytes = new ConcurrentHashMap<>();
        for (EncodedValue<ServiceView> service : stateMachine.services()) {
            for (Instance instance : service.value().instances()) {
                bytes.merge(instance.ip(), instance.bytes(), Long::sum);
            }
        }
        return bytes;
    }

    private void report(String address, long most) {
        boolean isNew =
                reported.size() < REPORTED_MAX && reported.put(address, CHECKS_REPORTED) == null;
        if (isNew) {
            findings.report(
                    FindingKind.CLIENT_OVER_SHARE.at(
                            place(address),
                            gauge.kind().description(),
                            MemoryGauge.format(most),
                            clientShare.key(),
                            SCARCE_PERCENT));
        }
    }

    private static String place(String address) {
        return "client " + address;
    }
}
