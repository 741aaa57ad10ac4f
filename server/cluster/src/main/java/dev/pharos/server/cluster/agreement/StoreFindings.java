package dev.pharos.server.cluster.agreement;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the warnings that tell the operator that members use different configuration stores. */
final class StoreFindings {
    private static final Phrase FOLDER = new Phrase("the data folder");
    private static final Phrase DATABASE = new Phrase("the database {address}");
    private static final Phrase AT_SAME_ADDRESS =
            new Phrase("a different database at the same address");

    private StoreFindings() {}

    /**
     * Returns the warning that a node is configured with the store at {@code address}, but refuses
     * to use it because the cluster uses a different store.
     */
    static Finding refused(NodeAddress node, String address, String clusterAddress) {
        return FindingKind.STORE_NOT_SHARED
                .at(node)
                .with("own", describe(address))
                .with("cluster", describeBeside(clusterAddress, address));
    }

    /**
     * Returns a warning for each other member that is configured with the wrong configuration
     * store, and therefore refuses to use it.
     */
    static List<Finding> refusedOthers(ClusterObservation observation) {
        List<Finding> all = new ArrayList<>();
        var others =
                observation.reportingOthers().stream().flatMap(seed -> seed.details().stream());
        Optional<StoreMark> confirmed =
                Stream.concat(observation.own().details().stream(), others)
                        .map(details -> details.store().mark())
                        .filter(StoreMark::isConfirmed)
                        .findFirst();
        for (SeedStatus seed : observation.reportingOthers()) {
            if (seed.hasRefusedStore() && confirmed.isPresent()) {
                String address = seed.details().orElseThrow().store().mark().address();
                all.add(refused(seed.seed().address(), address, confirmed.get().address()));
            }
        }
        return all;
    }

    /** Returns warnings if this node uses a different configuration store than other members. */
    static List<Finding> between(NodeAddress self, StoreRule rule) {
        List<Finding> all = new ArrayList<>();
        for (StoreRule.Other other : rule.opponents()) {
            all.add(
                    FindingKind.STORES_SPLIT
                            .at(other.address())
                            .with("theirs", describe(other.mark().address()))
                            .with("node", self)
                            .with("ours", describeBeside(rule.address(), other.mark().address())));
        }
        if (rule.different().anyMatch(rule::isSeparatedByMove)) {
            all.add(
                    FindingKind.STORE_MOVE_UNFINISHED
                            .at(ClusterFindings.CLUSTER)
                            .with("nodes", Phrase.list(membersOnFolder(self, rule))));
        }
        return all;
    }

    private static List<NodeAddress> membersOnFolder(NodeAddress self, StoreRule rule) {
        return Stream.concat(
                        Stream.of(self).filter(_ -> rule.address().equals(StoreMark.FOLDER)),
                        rule.others().stream()
                                .filter(other -> other.mark().hasUsedFolder())
                                .map(StoreRule.Other::address))
                .sorted(Comparator.comparing(NodeAddress::toString))
                .toList();
    }

    private static Phrase describe(String address) {
        return address.equals(StoreMark.FOLDER) ? FOLDER : DATABASE.with("address", address);
    }

    private static Phrase describeBeside(String address, String named) {
        return address.equals(named) ? AT_SAME_ADDRESS : describe(address);
    }
}
