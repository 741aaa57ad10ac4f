package dev.pharos.server.bootstrap;

import dev.pharos.server.bootstrap.cluster.ClusterRuntime;
import dev.pharos.server.bootstrap.cluster.MembershipPlan;
import dev.pharos.server.bootstrap.cluster.PeerBinding;
import dev.pharos.server.bootstrap.storage.MysqlStorage;
import dev.pharos.server.cluster.SeedList;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.FindingKind;
import dev.pharos.server.spi.Findings.Finding;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.Phrase;
import dev.pharos.server.spi.SeedNode;
import dev.pharos.server.storage.mysql.MysqlSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Loads and validates the settings as a start does, without starting a node. */
public final class StartCheck {
    /**
     * Settings that a node would start with.
     *
     * @param seedList nodes of its cluster; absent for a standalone node
     */
    public record Checked(LoadedSettings loaded, Optional<SeedList> seedList) {}

    private static final Phrase MOVES =
            new Phrase(
                    "{key} (now {port}), which the gRPC port follows",
                    "{key}（当前为 {port}，gRPC 端口随之变化）");

    private StartCheck() {}

    /**
     * Returns what a node would start with.
     *
     * @param flags flags of {@code start}
     * @param home folder with {@code conf} and {@code logs}; empty for the current folder
     * @throws IOException when the node would not start because of memory or the list of nodes
     * @throws SettingException when the node would not start because of a setting
     */
    public static Checked run(List<String> flags, Path home) throws IOException, SettingException {
        List<String> words = Stream.concat(Stream.of("start"), flags.stream()).toList();
        return switch (Arguments.parse(words)) {
            case Arguments.Start start -> run(start, home);
            case Arguments.Wrong wrong -> throw new SettingException(wrong.line());
            case Arguments.Help _, Arguments.Version _ ->
                    throw new IllegalArgumentException(words.toString());
        };
    }

    /**
     * Returns the database of a node with these settings.
     *
     * @throws SettingException when it keeps its configurations in the data folder
     */
    public static MysqlSettings database(LoadedSettings loaded) throws SettingException {
        return MysqlStorage.settings(loaded)
                .orElseThrow(
                        () ->
                                new SettingException(
                                        "these settings choose the data folder, not a database"
                                                + " (expected: db.num in cluster mode, or"
                                                + " spring.sql.init.platform=mysql)"));
    }

    private static Checked run(Arguments.Start start, Path home)
            throws IOException, SettingException {
        LoadedSettings loaded = new SettingsLoader(start, home).read();
        Settings settings = loaded.settings();
        require(settings);
        return new Checked(
                loaded,
                settings.of(SettingKeys.STANDALONE)
                        ? Optional.empty()
                        : Optional.of(ClusterRuntime.readSeedList(plan(settings))));
    }

    /** Returns a finding for each port of a node that another process has. */
    public static List<Finding> takenPorts(Settings settings) throws IOException, SettingException {
        ListenPorts ports = ListenPorts.of(settings);
        List<Finding> all = new ArrayList<>();
        ListenPorts.taken(ports.httpSocket(), SettingKeys.PORT).ifPresent(all::add);
        ListenPorts.taken(ports.grpcSocket(), MOVES.with(SettingKeys.PORT, ports.http()))
                .ifPresent(all::add);
        if (!settings.of(SettingKeys.STANDALONE)) {
            MembershipPlan plan = plan(settings);
            InetSocketAddress peers =
                    PeerBinding.of(
                                    plan,
                                    ClusterRuntime.readSeedList(plan).seeds(),
                                    plan.announced())
                            .bind();
            ListenPorts.taken(peers, SettingKeys.PEER_PORT_OFFSET).ifPresent(all::add);
        }
        return all;
    }

    /**
     * Returns the mistakes in a list that show without asking its nodes. Blocks for name lookups.
     */
    public static List<Finding> listMistakes(Settings settings, SeedList list)
            throws SettingException {
        List<Finding> all = new ArrayList<>();
        List<SeedNode> seeds = list.seeds().seeds();
        seeds.stream()
                .filter(seed -> ClusterRuntime.addresses(seed.address().host()).isEmpty())
                .map(FindingKind.ENTRY_UNRESOLVED::at)
                .forEach(all::add);
        NodeAddress own = plan(settings).announced();
        if (list.dnsName().isEmpty() && PeerBinding.findEntry(list.seeds(), own).isEmpty()) {
            all.add(FindingKind.NODE_NOT_LISTED.at(list.source(), own));
        }
        if (list.dnsName().isEmpty() && seeds.size() % 2 == 0) {
            all.add(FindingKind.EVEN_MEMBERS.at(list.source(), seeds.size(), seeds.size() - 1));
        }
        return all;
    }

    /** Checks ports and memory. Runs before a start changes any file. */
    static void require(Settings settings) throws IOException, SettingException {
        ListenPorts.of(settings);
        ProcessMemory memory = ProcessMemory.ofThisProcess();
        memory.require();
        ComponentSettings components = new ComponentSettings(settings);
        components.requireRoom(memory.heapMax());
        components.auth().require();
        new TlsPorts(settings).require();
    }

    /** Returns the cluster configuration from the settings. */
    static MembershipPlan plan(Settings settings) throws SettingException {
        AdvertisedEndpoints endpoints = AdvertisedEndpoints.of(settings, ListenPorts.of(settings));
        return MembershipPlan.of(
                settings,
                new NodeAddress(endpoints.host(), endpoints.httpPort()),
                endpoints.grpcPort(),
                new TlsPorts(settings).peer());
    }
}
