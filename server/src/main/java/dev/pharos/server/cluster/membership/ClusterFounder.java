package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.cluster.membership.ClusterStateFile.Stage;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.cluster.SeedNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Founds or joins a cluster for a node that belongs to none, and remembers why the node waits.
 *
 * <p>Thread: {@link #form} and {@link #found} one at a time; they may block. All others: any.
 */
final class ClusterFounder {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");

    private final NodeRuntime runtime;
    private final ClusterMembership.Dependencies parts;
    private final FormationDelay formationDelay;
    private volatile ClusterFormation formation =
            ClusterFormation.Waiting.briefly("this node is starting");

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

    /** Returns the nodes without which an operator has allowed the cluster to form. */
    Optional<SeedNodes> excluded() {
        return excluded;
    }

    /** Lets the cluster form although the nodes in {@code text} are missing. */
    void formWithout(String text) {
        Optional<String> cluster = parts.stateFile().content().cluster();
        if (cluster.isPresent()) {
            throw FaultException.failedPrecondition(
                    "cluster",
                    cluster.get(),
                    "is founded already; to remove a node, delete it from all lists");
        }
        SeedNodes seeds = SeedNodes.parse(text, "without", parts.self().address().port());
        for (SeedNode seed : seeds.seeds()) {
            if (parts.seedWatcher().current().seeds().find(seed.address()).isEmpty()) {
                throw FaultException.invalid(
                        "without",
                        seed.toString(),
                        "nodes of the list " + parts.seedWatcher().current().seeds());
            }
        }
        excluded = Optional.of(excluded.map(before -> before.union(seeds)).orElse(seeds));
        LOG.info("forming without={}", seeds);
    }

    /** Founds a cluster, joins one, or goes on waiting. */
    void form(ConsensusGroup group, ClusterObservation observation) throws IOException {
        ClusterFormation now =
                formationDelay.after(ClusterFormation.decide(observation), runtime.steadyMillis());
        if (!now.equals(formation)) {
            formation = now;
            log(now);
        }
        switch (now) {
            case ClusterFormation.Waiting _,
                    ClusterFormation.AwaitStability _,
                    ClusterFormation.Refuse _ -> {}
            case ClusterFormation.Found _ -> found(group);
            case ClusterFormation.Join join -> {
                parts.stateFile()
                        .write(parts.stateFile().content().in(Stage.JOINING, join.cluster()));
                parts.connections().setCluster(join.cluster());
                group.join();
            }
        }
    }

    private static void log(ClusterFormation now) {
        switch (now) {
            case ClusterFormation.Waiting waiting ->
                    LOG.info("waiting: {}; {}", waiting.cause(), waiting.remedy());
            case ClusterFormation.AwaitStability awaitStability ->
                    LOG.info("waiting: {}", awaitStability.cause());
            case ClusterFormation.Found _ -> LOG.info("founding a cluster");
            case ClusterFormation.Join join -> LOG.info("joining cluster={}", join.cluster());
            case ClusterFormation.Refuse no -> LOG.warn("refused: {}; {}", no.cause(), no.remedy());
        }
    }

    void found(ConsensusGroup group) throws IOException {
        String id = HexFormat.of().toHexDigits(runtime.random().nextLong());
        LOG.info("founding cluster={}", id);
        parts.foundingHook().run();
        parts.stateFile().write(parts.stateFile().content().in(Stage.FOUNDING, id));
        parts.connections().setCluster(id);
        group.bootstrap();
    }
}
