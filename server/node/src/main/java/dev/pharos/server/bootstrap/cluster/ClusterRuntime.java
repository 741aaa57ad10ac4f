package dev.pharos.server.bootstrap.cluster;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.replication.NodeIncarnation;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.cluster.agreement.MemberAgreement;
import dev.pharos.server.cluster.agreement.SharedSetting;
import dev.pharos.server.cluster.agreement.StoreAgreement;
import dev.pharos.server.cluster.membership.ClusterCheck;
import dev.pharos.server.cluster.membership.ClusterMembership;
import dev.pharos.server.cluster.membership.ClusterStateFile;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.seed.SeedListWatcher;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.cluster.transport.PeerConnections;
import dev.pharos.server.cluster.transport.PeerSettings;
import dev.pharos.server.diagnosis.ClusterDiagnosis;
import dev.pharos.server.folder.ClusterSecretFile;
import dev.pharos.server.folder.StartCounterFile;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.finding.Diagnosis;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.tls.TlsPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects this node to its cluster. It holds the peer connections, the membership and the cluster
 * secret.
 */
public final class ClusterRuntime implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final Duration PING_INTERVAL = Duration.ofSeconds(1);
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(5);

    private final Optional<TlsPort> tls;
    private final PeerConnections connections;
    private final Findings findings;
    private final ClusterMembership membership;
    private final SeedListWatcher seedWatcher;
    private final Handshake self;
    private final FindingWatch watch;
    private final NodeIncarnation incarnation;
    private final StoreAgreement store;
    private final MemberAgreement agreement;

    /**
     * The values that this node compares with the other members: its memory limits, where it stores
     * configurations, and its settings.
     */
    public record Compared(
            StateMemoryLimits memory, StoreAgreement store, List<SharedSetting> settings) {}

    /**
     * Opens the peer port. The node does not take part in the cluster until its {@link #membership}
     * is started.
     *
     * @param stateFile the file that stores this node's cluster state
     * @param id the id of this node
     * @param findings receives the problems of the cluster
     * @throws IOException if the node list, the state file or the port cannot be used
     */
    public ClusterRuntime(
            NodeRuntime runtime,
            MembershipPlan plan,
            Path stateFile,
            NodeId id,
            Compared compared,
            Findings findings)
            throws IOException {
        this.findings = findings;
        this.store = compared.store();
        this.seedWatcher = new SeedListWatcher(runtime, plan.lists());
        PeerBinding binding = PeerBinding.of(plan, seedWatcher.current().seeds());
        this.self =
                new Handshake(
                        id,
                        runtime.random().nextLong(),
                        Optional.empty(),
                        binding.address(),
                        plan.grpcPort(),
                        binding.bind().getPort());
        this.incarnation =
                NodeIncarnation.of(id, new StartCounterFile(folder(stateFile)).next(), self.boot());
        ClusterStateFile state = ClusterStateFile.open(stateFile);
        ClusterSecretFile secretFile = new ClusterSecretFile(folder(stateFile));
        // A cluster that has generated its own secret keeps it in the secret file.
        boolean hasMadeSecret = plan.makesSecret() && state.content().cluster().isPresent();
        Optional<String> secret = hasMadeSecret ? secretFile.read() : plan.secret();
        this.tls = TlsPorts.open(runtime, plan.tls(), TlsPort.Protocol.PEER, findings);
        PeerSettings settings =
                new PeerSettings(
                        binding.bind(),
                        new Phrase("?raft_port= in the node list"),
                        secret,
                        plan.previousSecret(),
                        PING_INTERVAL,
                        PEER_TIMEOUT,
                        tls);
        this.connections = PeerConnections.open(runtime, settings, self);
        var dependencies =
                new ClusterMembership.Dependencies(
                        connections,
                        self,
                        seedWatcher,
                        state,
                        () -> onFormed(plan, secretFile),
                        compared.memory(),
                        plan.probe());
        var timing = ClusterMembership.Timing.standard(plan.portOffset());
        this.membership = new ClusterMembership(runtime, dependencies, timing);
        this.agreement =
                new MemberAgreement(runtime, membership, store, compared.settings(), findings);
        this.watch = ClusterCheck.watch(runtime, membership, seedWatcher, findings);
        LOG.info(
                "node={} at={} peers={} list={} source=\"{}\"",
                id,
                self.address(),
                binding.bind(),
                seedWatcher.current().seeds(),
                seedWatcher.current().source());
        if (secret.isEmpty() && binding.isOpen()) {
            findings.report(FindingKind.PEER_PORT_OPEN.at(port()));
        }
        if (plan.previousSecret().isPresent()) {
            findings.report(FindingKind.PREVIOUS_SECRET_ACCEPTED.at(self.address()));
        }
    }

    private static Path folder(Path file) {
        return Objects.requireNonNull(
                file.toAbsolutePath().getParent(), "the cluster state file has no parent folder");
    }

    private Phrase port() {
        return new Phrase("port {port} of {address}")
                .with("port", connections.port())
                .with("address", self.address());
    }

    private void onFormed(MembershipPlan plan, ClusterSecretFile file) throws IOException {
        if (plan.makesSecret()) {
            connections.setSecret(file.make());
            findings.withdraw(FindingKind.PEER_PORT_OPEN, port().english());
            LOG.info(
                    "generated the cluster secret and saved it in {}. The other nodes need this"
                            + " secret; run pharos cluster token to print it",
                    file);
        }
    }

    /**
     * Returns whether a standalone node may use the data folder that contains this cluster state
     * file.
     *
     * @throws IOException if the file is damaged
     */
    public static boolean isStandalone(Path stateFile, NodeId id) throws IOException {
        return isStandalone(ClusterStateFile.open(stateFile).content(), id);
    }

    private static boolean isStandalone(ClusterStateFile.Content content, NodeId id) {
        return content.stage() != ClusterStateFile.Stage.JOINING
                && Set.of(id).containsAll(content.known().keySet());
    }

    /**
     * Checks that the data folder does not belong to a cluster with several nodes.
     *
     * @throws IOException if the folder belongs to such a cluster
     */
    public static void requireStandalone(Path stateFile, NodeId id) throws IOException {
        ClusterStateFile.Content content = ClusterStateFile.open(stateFile).content();
        if (!isStandalone(content, id)) {
            throw new PhrasedException(
                    new Phrase(
                                    "the data folder {folder} belongs to a node of the cluster"
                                            + " {cluster}, whose other nodes are at {addresses}"
                                            + " (expected: cluster mode, or another data folder)."
                                            + " If those nodes are permanently lost, run pharos"
                                            + " backup on this folder, and then pharos restore to"
                                            + " create a standalone node")
                            .with("folder", folder(stateFile))
                            .with("cluster", content.cluster().orElse(""))
                            .with(
                                    "addresses",
                                    content.known().entrySet().stream()
                                            .filter(one -> !one.getKey().equals(id))
                                            .map(one -> one.getValue().toString())
                                            .toList()));
        }
    }

    /**
     * Resolves a host name, and returns an empty list if the name is unknown. Blocks the caller.
     */
    public static List<String> addresses(String name) {
        try {
            return Arrays.stream(InetAddress.getAllByName(name))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    /** Returns the message transport to the peers. */
    public PeerConnections network() {
        return connections;
    }

    /** Returns the source of the current list of nodes and their status. */
    public ClusterView view() {
        return membership.view();
    }

    /** Returns the findings of all nodes. */
    public Diagnosis diagnosis() {
        return new ClusterDiagnosis(this::findingsByNode, true);
    }

    /** Returns the findings of this node, and of each other node that has shared its findings. */
    private Map<NodeAddress, List<Finding>> findingsByNode() {
        ClusterObservation observation = membership.currentStatus().observation();
        Map<NodeAddress, List<Finding>> all = new HashMap<>();
        for (SeedStatus seed : observation.reportingOthers()) {
            seed.findings().ifPresent(shared -> all.put(seed.seed().address(), shared));
        }
        all.put(observation.ownAddress(), findings.now());
        return all;
    }

    /**
     * Returns the component that checks that this node stores configurations in the same place as
     * the other members: in the data folder, or in the same database.
     */
    public StoreAgreement store() {
        return store;
    }

    /** Tells the other members whether this node's client ports are open. */
    public void setServing(boolean isOpen) {
        agreement.setServing(isOpen);
    }

    public ClusterMembership membership() {
        return membership;
    }

    /** Returns the identity that this node sends to its peers. */
    public Handshake self() {
        return self;
    }

    /**
     * Returns an id that identifies the current process of this node. The id changes with each
     * restart.
     */
    public NodeIncarnation incarnation() {
        return incarnation;
    }

    @Override
    public void close() {
        watch.close();
        agreement.close();
        membership.close();
        connections.close();
        tls.ifPresent(TlsPort::close);
    }
}
