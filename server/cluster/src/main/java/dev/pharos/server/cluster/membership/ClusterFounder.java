package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.membership.ClusterStateFile.Stage;
import dev.pharos.server.cluster.report.ClusterFindings;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeReport;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Founds or joins a cluster while this node does not belong to any cluster. It also remembers why
 * the node is waiting.
 *
 * <p>{@link #form} and {@link #found} may block, and must not be called concurrently. All other
 * methods are thread-safe.
 */
final class ClusterFounder {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");

    private final NodeRuntime runtime;
    private final ClusterMembership.Dependencies parts;
    private final FormationDelay formationDelay;
    private volatile ClusterFormation formation =
            ClusterFormation.Waiting.briefly(new Phrase("this node is starting"));

    private volatile Optional<SeedNodes> excluded = Optional.empty();

    ClusterFounder(NodeRuntime runtime, ClusterMembership.Dependencies parts, Duration stableTime) {
        this.runtime = runtime;
        this.parts = parts;
        this.formationDelay = new FormationDelay(parts.self().id(), stableTime);
    }

    ClusterFormation formation() {
        return formation;
    }

    void setFormation(ClusterFormation now) {
        formation = now;
    }

    /**
     * Returns the nodes that were passed to {@link #formWithout}. The cluster may form without
     * waiting for them.
     */
    Optional<SeedNodes> excluded() {
        return excluded;
    }

    /**
     * Allows the cluster to form without the nodes whose addresses are in {@code text}. Refuses if
     * one of these nodes is running and may have data.
     */
    void formWithout(String text, ClusterObservation observation) {
        Optional<String> cluster = parts.stateFile().content().cluster();
        if (cluster.isPresent()) {
            throw FaultException.failedPrecondition(
                    new Phrase("cluster"),
                    cluster.get(),
                    new Phrase(
                            "is founded already. To remove a node, delete it from the node list of"
                                    + " every member"));
        }
        SeedNodes seeds = SeedNodes.parse(text, "without", parts.self().address().port());
        for (SeedNode seed : seeds.seeds()) {
            if (parts.seedWatcher().current().seeds().find(seed.address()).isEmpty()) {
                throw FaultException.invalid(
                        "without",
                        seed.toString(),
                        new Phrase("addresses from the node list {seeds}")
                                .with("seeds", parts.seedWatcher().current().seeds()));
            }
        }
        requireNoData(seeds, observation);
        excluded = Optional.of(excluded.map(before -> before.union(seeds)).orElse(seeds));
        LOG.info("the cluster may now form without the missing nodes: without={}", seeds);
    }

    private static void requireNoData(SeedNodes nodes, ClusterObservation observation) {
        for (SeedNode node : nodes.seeds()) {
            Optional<SeedStatus> running =
                    observation
                            .findAt(node.address())
                            .filter(seed -> seed.isRunning() && !observation.isSelf(seed))
                            .filter(seed -> seed.report().filter(NodeReport::empty).isEmpty());
            if (running.isPresent()) {
                throw FaultException.unavailable(
                        new Phrase(
                                        "no cluster was founded, because {node} is"
                                                + " running, and the cluster would not get its"
                                                + " data")
                                .with("node", node),
                        new ClusterFindings(observation)
                                .specialRemedies(List.of(running.get()))
                                .orElse(new Phrase("try again in a moment")));
            }
        }
    }

    /**
     * Lets a node without data wait for a cluster only while it reaches a node with that cluster's
     * data. Otherwise the cluster may no longer exist, so the node decides again like a new node.
     *
     * @return whether the node has left its cluster, or has returned to it
     */
    boolean reconsider(ClusterObservation observation) {
        Optional<String> cluster = observation.own().cluster();
        if (!observation.own().empty()) {
            // A leader that had begun to add this node can send its log at any time.
            boolean hasReturned = parts.stateFile().recall();
            if (hasReturned) {
                String id = parts.stateFile().content().cluster().orElseThrow();
                parts.connections().setCluster(id);
                formation = new ClusterFormation.Join(id);
            }
            return hasReturned;
        }
        if (cluster.isEmpty()
                || !observation.isComplete()
                || observation.hasLeader()
                || observation.seeds().stream()
                        .anyMatch(
                                seed ->
                                        !observation.isSelf(seed)
                                                && seed.clusterOfData().equals(cluster))) {
            return false;
        }
        LOG.info(
                "no longer waiting for cluster={}, because no reachable node has its data",
                cluster.get());
        parts.stateFile().forget();
        parts.connections().leaveCluster();
        formation =
                ClusterFormation.Waiting.briefly(
                        new Phrase("this node is contacting the listed nodes"));
        return true;
    }

    /**
     * Founds a cluster, joins a cluster, or continues to wait, depending on what the other nodes
     * have reported.
     */
    void form(ConsensusGroup group, ClusterObservation observation) throws IOException {
        ClusterFormation now =
                formationDelay.after(ClusterFormation.decide(observation), runtime.steadyMillis());
        if (!now.equals(formation)) {
            formation = now;
            log(now);
        }
        if (now instanceof ClusterFormation.Found) {
            found(group);
        } else if (now instanceof ClusterFormation.Join(String cluster)) {
            enter(Stage.JOINING, cluster);
            group.join();
        }
    }

    private void enter(Stage stage, String cluster) throws IOException {
        parts.stateFile().write(parts.stateFile().content().in(stage, cluster));
        parts.connections().setCluster(cluster);
    }

    private static void log(ClusterFormation now) {
        switch (now) {
            case ClusterFormation.Waiting(Finding why) ->
                    LOG.info("waiting to form a cluster: {}; {}", why.cause(), why.remedy());
            case ClusterFormation.AwaitStability awaitStability ->
                    LOG.info("waiting to form a cluster: {}", awaitStability.finding().cause());
            case ClusterFormation.Found _ -> LOG.info("founding a cluster");
            case ClusterFormation.Join join -> LOG.info("joining cluster={}", join.cluster());
            case ClusterFormation.Refuse(Finding why) ->
                    LOG.warn(
                            "{}",
                            Phrase.inContext(
                                            "warning",
                                            "this node refuses to form or join a cluster: {cause};"
                                                    + " {remedy}")
                                    .with("cause", why.causeText())
                                    .with("remedy", why.remedyText()));
        }
    }

    void found(ConsensusGroup group) throws IOException {
        String id = HexFormat.of().toHexDigits(runtime.random().nextLong());
        LOG.info("founding cluster={}", id);
        parts.foundingHook().run();
        enter(Stage.FOUNDING, id);
        group.bootstrap();
    }
}
