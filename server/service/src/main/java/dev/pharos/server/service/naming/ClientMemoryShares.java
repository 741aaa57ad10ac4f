package dev.pharos.server.service.naming;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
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
 * <p>A gRPC client is identified by its connection. An HTTP client is identified by the IP address
 * of its instances. The source address of the request is not used, because hundreds of clients may
 * share one proxy.
 *
 * <p>The limit for each client applies only when the memory for naming is more than 75% full. This
 * keeps the remaining memory for small clients. The class is thread-safe and never blocks.
 */
final class ClientMemoryShares {

    private static final int SCARCE_PERCENT = 75;
    private static final int UNLIMITED_PERCENT = 100;
    private static final int REPORTED_MAX = 64;

    /**
     * The memory use of all hosts is counted again after this many calls of {@link #check}, which
     * runs once a second.
     */
    private static final int CHECKS_BETWEEN_COUNTS = 5;

    private static final int CHECKS_REPORTED = 300;

    private final MemoryGauge gauge;
    private final NamingStateMachine stateMachine;
    private final Findings findings;
    private final NamingWriter.Share clientShare;
    private final Map<ClientId, Connection> connections = new ConcurrentHashMap<>();

    /**
     * The bytes that the instances of each host use. They are counted only while the memory for
     * naming is nearly full.
     */
    private volatile Map<String, Long> hosts = new ConcurrentHashMap<>();

    /**
     * The active warnings about clients that exceeded their memory limit. Maps the client's address
     * to the number of seconds until the warning expires.
     */
    private final Map<String, Integer> reported = new ConcurrentHashMap<>();

    private int checks;

    /** The memory that the instances of one gRPC connection use, in bytes for each service. */
    private static final class Connection {
        private final Map<ServiceName, Long> services = new HashMap<>();
        private long bytes;

        synchronized long of(ServiceName service) {
            return services.getOrDefault(service, 0L);
        }

        /**
         * Sets how many bytes the connection's instances of a service use, and returns the previous
         * value.
         */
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

    /** Returns how many bytes a connection's instances of one service use. */
    long registered(ClientId connection, ServiceName service) {
        Connection known = connections.get(connection);
        return known == null ? 0 : known.of(service);
    }

    /** Returns how many bytes a connection's instances of all services use. */
    long registered(ClientId connection) {
        Connection known = connections.get(connection);
        return known == null ? 0 : known.bytes();
    }

    /**
     * Returns how many bytes the instances of a host use. This usage is tracked only while the
     * memory for naming is nearly full. At other times the result is 0.
     */
    long registered(String host) {
        return hosts.getOrDefault(host, 0L);
    }

    /**
     * Sets how many bytes a connection's instances of a service use, and returns the previous
     * value.
     *
     * @param now the new number of bytes, which is 0 after a deregistration
     */
    long register(ClientId connection, ServiceName service, long now) {
        return now == 0 && !connections.containsKey(connection)
                ? 0
                : connections.computeIfAbsent(connection, _ -> new Connection()).set(service, now);
    }

    /**
     * Adds {@code more} bytes to the memory use of a host. The sum is only an estimate, and {@link
     * #check} corrects it every few seconds.
     */
    void register(String host, long more) {
        if (isScarce()) {
            hosts.merge(host, more, Long::sum);
        }
    }

    void removeConnection(ClientId connection) {
        connections.remove(connection);
    }

    /** Returns whether the memory for naming is so full that the limit for each client applies. */
    boolean isScarce() {
        return clientShare.percent() < UNLIMITED_PERCENT && gauge.isAbove(SCARCE_PERCENT);
    }

    /**
     * Returns an error if adding {@code added} bytes would exceed the memory limit for one client.
     * Call this only while {@link #isScarce} is true.
     *
     * @param registered the bytes that the client's instances already use
     * @param address the client's address, which is shown in the warning to the operator
     */
    Optional<Fault> checkShare(long registered, long added, String address) {
        long most = gauge.limit() / UNLIMITED_PERCENT * clientShare.percent();
        if (registered + added <= most) {
            return Optional.empty();
        }
        report(address, most);
        return Optional.of(
                new Fault.Unavailable(
                        new Phrase(
                                        "{description}: this client already uses {used}. Memory is"
                                                + " running low, so each client may use at most"
                                                + " {most} ({key})")
                                .with("description", gauge.kind().description())
                                .with("used", MemoryGauge.format(registered))
                                .with("most", MemoryGauge.format(most))
                                .with("key", clientShare.key()),
                        new Phrase("deregister unused instances, or give the node a larger heap")));
    }

    /**
     * If the memory is nearly full, counts how much memory the instances at each IP address use.
     * Also withdraws old warnings about clients that exceeded their limit.
     */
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
                        findings.withdraw(FindingKind.CLIENT_OVER_SHARE, place(address).english());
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
                    FindingKind.CLIENT_OVER_SHARE
                            .at(place(address))
                            .with("kind", gauge.kind().description())
                            .with("size", MemoryGauge.format(most))
                            .with("key", clientShare.key())
                            .with("percent", SCARCE_PERCENT));
        }
    }

    private static Phrase place(String address) {
        return new Phrase("client {address}").with("address", address);
    }
}
