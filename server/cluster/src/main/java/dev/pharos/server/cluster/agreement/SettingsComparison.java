package dev.pharos.server.cluster.agreement;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.transport.Handshake;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.PeerNetwork;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares this node's settings with the settings of the other members, and reports those that must
 * be equal but differ. Each member is asked once after each of its starts, because settings change
 * only with a restart.
 *
 * <p>{@link #findings} blocks while it asks the members, and must not be called concurrently.
 */
final class SettingsComparison {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Phrase VALUE_ON = new Phrase("{value} on {nodes}");
    private static final Phrase ONE_VALUE = new Phrase("one value");
    private static final Phrase OTHER_VALUE = new Phrase("a different value");

    private final PeerNetwork network;
    private final List<SharedSetting> own;

    /**
     * For each member, the settings whose values differ from this node's values. The key is the
     * random id that a member gets at each start.
     */
    private final Map<Long, Map<String, String>> differences = new HashMap<>();

    SettingsComparison(NodeRuntime runtime, PeerNetwork network, List<SharedSetting> own) {
        this.network = network;
        this.own = List.copyOf(own);
        network.handle(
                PeerNetwork.Topic.SETTINGS,
                (_, question) ->
                        CompletableFuture.supplyAsync(
                                () -> new SettingsExchange(own).answer(question), runtime.tasks()));
    }

    List<Finding> findings(ClusterObservation observation) {
        Map<NodeAddress, Map<String, String>> byNode = new TreeMap<>();
        Set<Long> runs = new HashSet<>();
        for (SeedStatus seed : observation.reportingOthers()) {
            Handshake node = seed.handshake().orElseThrow();
            if (!differences.containsKey(node.boot())) {
                ask(node);
            }
            runs.add(node.boot());
            Optional.ofNullable(differences.get(node.boot()))
                    .ifPresent(values -> byNode.put(seed.seed().address(), values));
        }
        differences.keySet().retainAll(runs);
        byNode.put(observation.ownAddress(), Map.of());
        Set<String> differing = new HashSet<>();
        byNode.values().forEach(values -> differing.addAll(values.keySet()));
        return own.stream()
                .filter(setting -> differing.contains(setting.name()))
                .map(setting -> finding(setting, byNode))
                .toList();
    }

    private void ask(Handshake node) {
        SettingsExchange exchange = new SettingsExchange(own);
        try {
            byte[] answer =
                    network.request(
                                    node.id(),
                                    PeerNetwork.Topic.SETTINGS,
                                    exchange.question(),
                                    TIMEOUT)
                            .toCompletableFuture()
                            .join();
            differences.put(node.boot(), exchange.differences(answer));
        } catch (RuntimeException e) { // The next check will retry.
            LOG.debug("could not compare settings with node={}: {}", node.id(), e.toString());
        }
    }

    private static Finding finding(
            SharedSetting setting, Map<NodeAddress, Map<String, String>> byNode) {
        Map<String, List<NodeAddress>> byValue = new LinkedHashMap<>();
        for (Map.Entry<NodeAddress, Map<String, String>> node : byNode.entrySet()) {
            String value = node.getValue().getOrDefault(setting.name(), setting.value());
            byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(node.getKey());
        }
        boolean isShown = setting.secrecy() == SharedSetting.Secrecy.PUBLIC;
        List<Phrase> groups = new ArrayList<>();
        for (Map.Entry<String, List<NodeAddress>> group : byValue.entrySet()) {
            Phrase hidden = groups.isEmpty() ? ONE_VALUE : OTHER_VALUE;
            groups.add(
                    VALUE_ON.with("value", isShown ? group.getKey() : hidden)
                            .with("nodes", Phrase.list(group.getValue())));
        }
        FindingKind kind =
                setting.guardsAccess() ? FindingKind.SECURITY_DIFFERS : FindingKind.SETTING_DIFFERS;
        return kind.at(setting.name()).with("values", Phrase.clauses(groups));
    }
}
