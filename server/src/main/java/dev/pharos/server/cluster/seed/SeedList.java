package dev.pharos.server.cluster.seed;

import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.finding.Phrase;
import java.util.List;
import java.util.Optional;

/**
 * Seed list, as this node read it last.
 *
 * @param source the file or setting, as shown to people
 * @param dnsName present if the list is a single DNS name; {@code seeds} are then the addresses
 *     that it resolves to
 * @param problem why the current list cannot be read, in which case {@code seeds} are those read
 *     before
 * @param repeated the entries, as they are written, of each node that is listed more than once
 */
public record SeedList(
        SeedNodes seeds,
        String source,
        Optional<DnsName> dnsName,
        Optional<String> problem,
        List<List<String>> repeated) {
    /** Creates a list that names each node once. */
    public SeedList(
            SeedNodes seeds, String source, Optional<DnsName> dnsName, Optional<String> problem) {
        this(seeds, source, dnsName, problem, List.of());
    }

    /**
     * DNS name that stands for all nodes.
     *
     * @param addresses number of addresses that it resolves to now
     * @param size expected number of nodes; 0 if it is not set
     */
    public record DnsName(String name, int addresses, int size) {
        /** Returns the number of nodes in the cluster, as far as it can be known. */
        public int expected() {
            return size > 0 ? size : Math.max(addresses, MIN_DNS_ADDRESSES);
        }
    }

    /**
     * With fewer addresses than this, more are expected to follow, unless the number of nodes is
     * set.
     */
    static final int MIN_DNS_ADDRESSES = 3;

    SeedList withProblem(String problem) {
        return new SeedList(seeds, source, dnsName, Optional.of(problem), repeated);
    }

    /** Returns the finding of the first node that is listed more than once. */
    public Optional<Finding> repetition() {
        return repeated.stream()
                .findFirst()
                .map(entries -> FindingKind.NODE_LISTED_TWICE.at(source, Phrase.list(entries)));
    }

    /**
     * Returns whether further nodes may appear under the name, because the number of nodes is not
     * set.
     */
    public boolean mayGrow() {
        return dnsName.filter(one -> one.size == 0).isPresent();
    }

    /** Returns why there are too few nodes to found a cluster; empty if there are enough. */
    public Optional<String> incompleteReason() {
        if (dnsName.filter(one -> one.addresses < one.expected()).isEmpty()) {
            return Optional.empty();
        }
        String resolved =
                "the name "
                        + dnsName.get().name
                        + " resolves to "
                        + dnsName.get().addresses
                        + " addresses";
        return Optional.of(
                dnsName.get().size > 0
                        ? resolved + " of " + dnsName.get().size + " (key pharos.cluster.size)"
                        : resolved
                                + " (expected: "
                                + MIN_DNS_ADDRESSES
                                + " or more, as pharos.cluster.size is not set)");
    }
}
