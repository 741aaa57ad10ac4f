package dev.pharos.server.bootstrap;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.cluster.MembershipPlan;
import dev.pharos.server.bootstrap.cluster.PeerBinding;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.ListenPorts;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.process.ProcessMemory;
import dev.pharos.server.bootstrap.settings.Arguments;
import dev.pharos.server.bootstrap.settings.AuthSettings;
import dev.pharos.server.bootstrap.settings.ComponentSettings;
import dev.pharos.server.bootstrap.settings.DirectorySettings;
import dev.pharos.server.bootstrap.settings.SettingsLoader;
import dev.pharos.server.bootstrap.settings.SignOnSettings;
import dev.pharos.server.bootstrap.storage.DatabaseStorage;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.cluster.SeedNode;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.storage.StorageSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Loads and validates the settings in the same way as a real start, without starting a node. */
public final class StartCheck {
    /**
     * The settings that a node would start with.
     *
     * @param seedList the node list of the cluster, or empty for a standalone node
     */
    public record Checked(LoadedSettings loaded, Optional<SeedList> seedList) {}

    /** A check that throws an exception if the node would not start. */
    interface Step {
        void run() throws IOException, SettingException;
    }

    private static final Phrase GRPC_KEY =
            new Phrase("{key} (now {port}; the gRPC port is this value plus an offset){lists}");
    private static final Phrase IN_LISTS =
            new Phrase(", and update the port in this node's entry in the node list on all nodes");
    private static final Phrase PEER_KEY =
            new Phrase(
                    "the entry {address}?raft_port=PORT for this node, in the node list on all"
                            + " nodes");
    private static final Phrase PEER_KEY_OF_NAME =
            new Phrase(
                    "?raft_port=PORT after the DNS name in the node list on all nodes, and restart"
                            + " them");

    private StartCheck() {}

    /**
     * Returns the validated settings that a node would start with.
     *
     * @param flags the flags of the command {@code start}
     * @param home the folder that contains {@code conf} and {@code logs}, or empty for the current
     *     folder
     * @throws IOException if the node would not start because of its memory or its node list
     * @throws SettingException if the node would not start because of a setting
     */
    public static Checked run(List<String> flags, Path home) throws IOException, SettingException {
        LoadedSettings loaded = load(flags, home);
        Settings settings = loaded.settings();
        require(loaded);
        return new Checked(
                loaded,
                settings.of(SettingKeys.STANDALONE)
                        ? Optional.empty()
                        : Optional.of(plan(settings).lists().read()));
    }

    /** Loads the settings for these start flags, without running the checks of {@link #require}. */
    static LoadedSettings load(List<String> flags, Path home) throws IOException, SettingException {
        List<String> words = Stream.concat(Stream.of("start"), flags.stream()).toList();
        return switch (Arguments.parse(words)) {
            case Arguments.Start start -> new SettingsLoader(start, home).read();
            case Arguments.Wrong wrong -> throw new SettingException(wrong.line());
            case Arguments.Help _, Arguments.Version _ ->
                    throw new IllegalArgumentException(words.toString());
        };
    }

    /**
     * Returns the database settings of a node.
     *
     * @throws SettingException if the node stores its configurations in the data folder
     */
    public static StorageSettings database(LoadedSettings loaded) throws SettingException {
        Phrase none =
                new Phrase(
                        "these settings store configurations in the data"
                                + " folder, not a database (expected:"
                                + " db.num in cluster mode, or"
                                + " spring.sql.init.platform=mysql or postgresql)");
        return DatabaseStorage.settings(loaded).orElseThrow(() -> new SettingException(none));
    }

    /**
     * Returns one {@link Finding} for each port that the node needs and another process is already
     * using.
     */
    static List<Finding> takenPorts(Settings settings) throws IOException, SettingException {
        return Stream.concat(takenClientPorts(settings).stream(), takenPeerPort(settings).stream())
                .toList();
    }

    static List<Finding> takenClientPorts(Settings settings) throws SettingException {
        ListenPorts ports = ListenPorts.of(settings);
        Phrase lists = settings.of(SettingKeys.STANDALONE) ? Phrase.EMPTY : IN_LISTS;
        List<Finding> all = new ArrayList<>();
        ListenPorts.taken(ports.httpSocket(), Phrase.of(SettingKeys.PORT).plus(lists))
                .ifPresent(all::add);
        ListenPorts.taken(
                        ports.grpcSocket(),
                        GRPC_KEY.with("key", SettingKeys.PORT)
                                .with("port", ports.http())
                                .with("lists", lists))
                .ifPresent(all::add);
        if (settings.of(SettingKeys.DNS_ENABLED)) {
            ListenPorts.taken(ListenPorts.dnsSocket(settings), SettingKeys.DNS_PORT)
                    .ifPresent(all::add);
        }
        return all;
    }

    /**
     * Returns a {@link Finding} if another process is using the peer port, on which nodes connect
     * to each other. The finding does not advise changing the port offset, because all nodes must
     * use the same offset.
     */
    static Optional<Finding> takenPeerPort(Settings settings) throws IOException, SettingException {
        if (settings.of(SettingKeys.STANDALONE)) {
            return Optional.empty();
        }
        MembershipPlan plan = plan(settings);
        SeedList list = plan.lists().read();
        PeerBinding binding = PeerBinding.of(plan, list.seeds());
        return ListenPorts.taken(
                binding.bind(),
                list.dnsName().isPresent()
                        ? PEER_KEY_OF_NAME
                        : PEER_KEY.with("address", binding.address()));
    }

    /**
     * Returns the mistakes in a node list that can be found without contacting the nodes. Blocks
     * during DNS lookups.
     */
    static List<Finding> listMistakes(Settings settings, SeedList list) throws SettingException {
        List<Finding> all = new ArrayList<>();
        List<SeedNode> seeds = list.seeds().seeds();
        seeds.stream()
                .filter(seed -> ClusterRuntime.addresses(seed.address().host()).isEmpty())
                .map(FindingKind.ENTRY_UNRESOLVED::at)
                .forEach(all::add);
        list.repetition().ifPresent(all::add);
        NodeAddress own = plan(settings).announced();
        if (list.dnsName().isEmpty() && PeerBinding.findEntry(list.seeds(), own).isEmpty()) {
            all.add(FindingKind.NODE_NOT_LISTED.at(list.source()).with("address", own));
        }
        if (list.dnsName().isEmpty() && seeds.size() == 2) {
            all.add(FindingKind.EVEN_MEMBERS.at(list.source()));
        }
        return all;
    }

    /**
     * Checks the settings for ports, memory, logins and TLS. Call this before changing any file.
     */
    static void require(LoadedSettings loaded) throws IOException, SettingException {
        for (Step step : requirements(loaded)) {
            step.run();
        }
    }

    /** Returns the checks that {@link #require} runs. The checks do not depend on each other. */
    static List<Step> requirements(LoadedSettings loaded) {
        Settings settings = loaded.settings();
        ProcessMemory memory = ProcessMemory.ofThisProcess();
        ComponentSettings components = new ComponentSettings(settings);
        return List.of(
                () -> ListenPorts.of(settings),
                memory::require,
                () -> components.requireRoom(memory.heapMax()),
                () -> AuthSettings.require(loaded),
                () -> new DirectorySettings(settings).require(),
                () -> new SignOnSettings(settings).require(),
                () -> new TlsPorts(settings).require());
    }

    /** Reads the settings that the node needs to join or form a cluster. */
    static MembershipPlan plan(Settings settings) throws SettingException {
        AdvertisedEndpoints endpoints = AdvertisedEndpoints.of(settings, ListenPorts.of(settings));
        return MembershipPlan.of(
                settings, endpoints.address(), endpoints.grpcPort(), new TlsPorts(settings).peer());
    }
}
