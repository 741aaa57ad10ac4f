package dev.pharos.server.bootstrap.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.metrics.NodeGauges;
import dev.pharos.server.spi.BufferBudget;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows all {@link BufferBudget}s of a node. It provides their gauges, reports their refusals, and
 * limits the memory that the ports for clients use together.
 */
final class NodeBuffers {
    private static final Logger LOG = LoggerFactory.getLogger(NodeBuffers.class);

    /**
     * The finding stays for this many checks after the last refusal, so that it does not flicker.
     */
    private static final int LINGERING_CHECKS = 10;

    /**
     * Data and buffers together may use this share of the heap. The sum of their separate limits is
     * higher.
     */
    private static final int HEAP_PERCENT = 85;

    private static final long USABLE_BYTES = Runtime.getRuntime().maxMemory() / 100 * HEAP_PERCENT;

    private final List<Port> ports = new CopyOnWriteArrayList<>();
    private final List<LongSupplier> data = new CopyOnWriteArrayList<>();
    private final List<LongSupplier> otherUses = new CopyOnWriteArrayList<>();
    private final List<BufferBudget> all = new CopyOnWriteArrayList<>();

    private final BufferBudget.Group clients =
            new BufferBudget.Group(new Phrase("connections, requests and responses"), 2);

    /** Connections have a lower limit, so that idle clients leave room for requests. */
    private final BufferBudget.Group connections =
            new BufferBudget.Group(new Phrase("connections"), 3);

    private final Map<BufferBudget, Long> seenRefusals = new HashMap<>();
    private List<Finding> current = List.of();
    private int quietChecks;

    /**
     * The connections of a TCP port for clients.
     *
     * @param hasSessions whether a client must register and subscribe again after it has lost its
     *     connection
     * @param evict ends connections that hold about the given bytes, and returns the bytes that
     *     they hold
     */
    record Port(BufferBudget budget, boolean hasSessions, LongUnaryOperator evict) {}

    /**
     * Adds a budget that has only its own limit. Busy clients cannot take its memory, so they do
     * not stop replication or links.
     */
    void add(BufferBudget budget) {
        all.add(budget);
    }

    /** Adds a budget that shares a limit with the other budgets for clients. */
    void addForClients(BufferBudget budget) {
        add(budget);
        clients.add(budget);
        budget.limitTo(this::freeBytes);
    }

    /** Adds the budgets of a TCP port for clients. */
    void addPort(Port port, List<BufferBudget> ofMessages) {
        ports.add(port);
        ports.sort(Comparator.comparing(Port::hasSessions));
        addForClients(port.budget());
        connections.add(port.budget());
        ofMessages.forEach(this::addForClients);
    }

    /** Counts the memory of one kind of data. */
    void addData(LongSupplier bytes) {
        data.add(bytes);
        addOtherUse(bytes);
    }

    /**
     * Ends connections if the data has grown into their memory. Refusing the data would not be
     * enough, because a node must accept the writes of other nodes.
     *
     * <p>Requests and responses do not count here, so a burst of traffic ends no connection.
     */
    void evictConnections() {
        long excess =
                data.stream().mapToLong(LongSupplier::getAsLong).sum()
                        + ports.stream().mapToLong(port -> port.budget().used()).sum()
                        - USABLE_BYTES;
        for (Port port : ports) {
            long wanted = Math.min(excess, port.budget().bytesAboveGuarantee());
            long freed = wanted > 0 ? port.evict().applyAsLong(wanted) : 0;
            if (freed > 0) {
                LOG.warn(
                        "closing connections, because data and connections together fill the heap;"
                                + " raise JVM_XMX: state={} bytes={}",
                        port.budget().name(),
                        freed);
                excess -= freed;
            }
        }
    }

    /** Counts memory that no budget holds. */
    void addOtherUse(LongSupplier bytes) {
        otherUses.add(bytes);
    }

    /**
     * Returns how many more bytes the ports may use. The result is negative if they use too much.
     */
    long freeBytes() {
        long free = USABLE_BYTES;
        for (BufferBudget budget : all) {
            free -= budget.used();
        }
        for (LongSupplier use : otherUses) {
            free -= use.getAsLong();
        }
        return free;
    }

    /**
     * Returns one gauge for each name. The console's port and the main port use the same names, so
     * the gauge shows the fuller of the two budgets.
     */
    Collection<NodeGauges.Memory> gauges() {
        Map<String, NodeGauges.Memory> byName = new LinkedHashMap<>();
        for (BufferBudget budget : all) {
            byName.merge(
                    budget.name(),
                    new NodeGauges.Memory(budget.name(), budget.used(), budget.capacity()),
                    (one, other) -> one.used() >= other.used() ? one : other);
        }
        return byName.values();
    }

    FindingWatch watch(NodeRuntime runtime, Findings findings) {
        return FindingWatch.start(runtime, findings, 1, this::check, () -> true);
    }

    private List<Finding> check() {
        quietChecks++;
        for (BufferBudget budget : all) {
            long refusals = budget.refusals();
            if (refusals > seenRefusals.getOrDefault(budget, 0L)) {
                seenRefusals.put(budget, refusals);
                quietChecks = 0;
                current =
                        List.of(
                                FindingKind.OVERLOADED
                                        .at(new Phrase("memory"))
                                        .with("reason", budget.reachedLimit()));
            }
        }
        return quietChecks < LINGERING_CHECKS ? current : List.of();
    }
}
