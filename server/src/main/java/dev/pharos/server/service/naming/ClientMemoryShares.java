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
 * Memory that each client's instances take, so that a single client cannot use up the memory of
 * all.
 *
 * <p>A gRPC client is its connection. An HTTP client is the host whose addresses are registered,
 * not the source address of the request, because hundreds of clients may share one proxy. Clients
 * are unlimited while less than three quarters of the memory for naming are in use; the last
 * quarter is reserved for clients below their share.
 *
 * <p>Unit: bytes. Thread: any; never blocks.
 */
final class ClientMemoryShares {

    private static final int SCARCE_PERCENT = 75;
    private static final int UNLIMITED_PERCENT = 100;
    private static final int REPORTED_MAX = 64;

    /** Unit: checks, which run once a second. */
    private static final int CHECKS_BETWEEN_COUNTS = 5;

    private static final int CHECKS_REPORTED = 300;

    private final MemoryGauge gauge;
    private final NamingStateMachine stateMachine;
    private final Findings findings;
    private final NamingWriter.Share clientShare;
    private final Map<ClientId, Connection> connections = new ConcurrentHashMap<>();

    /** Bytes by host; only counted while memory is scarce. */
    private volatile Map<String, Long> hosts = new ConcurrentHashMap<>();

    /** Number of checks until the finding about a refused client is withdrawn, by its address. */
    private final Map<String, Integer> reported = new ConcurrentHashMap<>();

    private int checks;

    /** Bytes that one connection has registered, by service. */
    private static final class Connection {
        private final Map<ServiceName, Long> services = new HashMap<>();
        private long bytes;

        synchronized long of(ServiceName service) {
            return services.getOrDefault(service, 0L);
        }

        /** Returns the previous value. */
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

    /** Returns the bytes registered at a host; 0 while memory is not scarce. */
    long registered(String host) {
        return hosts.getOrDefault(host, 0L);
    }

    /**
     * Sets the bytes that a connection has registered for a service, and returns the previous
     * value.
     *
     * @param now 0 if the connection has deregistered its instances
     */
    long register(ClientId connection, ServiceName service, long now) {
        return now == 0 && !connections.containsKey(connection)
                ? 0
                : connections.computeIfAbsent(connection, _ -> new Connection()).set(service, now);
    }

    /** Adds to the bytes of a host, until the next full count replaces them. */
    void register(String host, long more) {
        if (isScarce()) {
            hosts.merge(host, more, Long::sum);
        }
    }

    /** Removes an ended connection. */
    void removeConnection(ClientId connection) {
        connections.remove(connection);
    }

    /** Returns whether memory is so scarce that no client may exceed its share. */
    boolean isScarce() {
        return clientShare.percent() < UNLIMITED_PERCENT && gauge.isAbove(SCARCE_PERCENT);
    }

    /**
     * Returns the refusal if an addition would exceed the client's share while memory is scarce.
     *
     * @param registered bytes that the client has registered already
     * @param address the client's address, for operators
     */
    Optional<Fault> checkShare(long registered, long added, String address) {
        long most = gauge.limit() / UNLIMITED_PERCENT * clientShare.percent();
        if (registered + added <= most) {
            return Optional.empty();
        }
        report(address, most);
        return Optional.of(
                new Fault.Unavailable(
                        "%s: this client uses %s; while memory is scarce, each may use %s (%s)"
                                .formatted(
                                        gauge.kind().description(),
                                        MemoryGauge.format(registered),
                                        MemoryGauge.format(most),
                                        clientShare.key()),
                        "remove some, or give the node a larger heap"));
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
