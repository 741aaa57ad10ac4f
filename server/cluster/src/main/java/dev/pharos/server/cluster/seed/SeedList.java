package dev.pharos.server.cluster.seed;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.List;
import java.util.Optional;

/**
 * The node list as this node last read it. The node list names the nodes that should form the
 * cluster.
 *
 * @param source the name of the file or setting, for messages
 * @param dnsName the DNS name, if the list consists of a single DNS name. {@code seeds} then holds
 *     the addresses that the name resolves to.
 * @param problem the reason why the list cannot be read now. {@code seeds} then holds the previous
 *     list.
 * @param repeated for each node that is listed more than once, its entries as they are written
 */
public record SeedList(
        SeedNodes seeds,
        String source,
        Optional<DnsName> dnsName,
        Optional<Phrase> problem,
        List<List<String>> repeated) {

    /**
     * A DNS name that resolves to the addresses of all nodes.
     *
     * @param addresses the number of addresses that the name resolves to now
     * @param size the configured number of nodes, or 0 if it is not set
     */
    public record DnsName(String name, int addresses, int size) {
        /**
         * Returns the expected number of nodes. This is an estimate if the number is not
         * configured.
         */
        public int expected() {
            return size > 0 ? size : Math.max(addresses, MIN_DNS_ADDRESSES);
        }

        private String shortfall() {
            String resolved = "the name " + name + " resolves to " + addresses + " addresses";
            return size > 0
                    ? resolved + " of " + size + " (key pharos.cluster.size)"
                    : resolved
                            + " (expected: "
                            + MIN_DNS_ADDRESSES
                            + " or more, because pharos.cluster.size is not set)";
        }
    }

    /**
     * If the number of nodes is not configured, a DNS name must resolve to at least this many
     * addresses before a cluster is founded.
     */
    static final int MIN_DNS_ADDRESSES = 3;

    SeedList withProblem(Phrase problem) {
        return new SeedList(seeds, source, dnsName, Optional.of(problem), repeated);
    }

    /** Returns a warning about the first node that is listed more than once. */
    public Optional<Finding> repetition() {
        return repeated.stream().findFirst().map(entries -> listedTwice(source, entries));
    }

    /** Returns the finding that several entries of a node list lead to the same node. */
    public static Finding listedTwice(Object source, List<?> entries) {
        return FindingKind.NODE_LISTED_TWICE.at(source).with("entries", Phrase.list(entries));
    }

    /**
     * Returns whether more nodes may still appear under the DNS name. This is the case if the
     * number of nodes is not configured.
     */
    public boolean mayGrow() {
        return dnsName.filter(one -> one.size == 0).isPresent();
    }

    /**
     * Returns why there are too few nodes to found a cluster, or empty if there are enough nodes.
     */
    public Optional<String> whyTooFewNodes() {
        return dnsName.filter(one -> one.addresses < one.expected()).map(DnsName::shortfall);
    }
}
