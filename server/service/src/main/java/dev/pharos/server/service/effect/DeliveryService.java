package dev.pharos.server.service.effect;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.ServicesByAddress;
import dev.pharos.server.service.config.ConfigListener;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.Listener;
import dev.pharos.server.spi.client.ClientDirectory.Listener.Origin;
import dev.pharos.server.spi.client.ClientDirectory.Listener.Presence;
import dev.pharos.server.spi.client.ClientDirectory.Listeners;
import dev.pharos.server.spi.client.ClientDirectory.PendingListener;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.Subscriber;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks whether the listeners on all nodes have received the content that they should have.
 *
 * <p>Errors are reported as in {@link ConfigService}. The class is thread-safe, and blocks the
 * caller.
 */
public record DeliveryService(
        ConfigService configs,
        ClientDirectory clients,
        EffectService effects,
        ServicesByAddress services) {

    private static final int NAMED_MAX = 100;

    /**
     * Tells how many listening clients have received the current contents of some configurations.
     * Each client is counted only once.
     *
     * @param upToDate the number of listeners that have the content that is meant for them
     * @param onGray the number of up-to-date listeners that get a gray release
     * @param heldByGray the number of listeners whose gray release differs from the version for all
     *     clients
     * @param lagging the first 100 listeners with outdated content
     * @param silentNodes the addresses of the nodes that have not answered. Their listeners are not
     *     counted.
     * @param stoppedNodes the addresses of the nodes that have stopped at least ten seconds ago.
     *     Their clients are counted at the nodes to which they have moved.
     * @param grays the state of each gray release of these configurations
     */
    public record Delivery(
            int listeners,
            int upToDate,
            int onGray,
            int heldByGray,
            List<LaggingListener> lagging,
            List<String> silentNodes,
            List<String> stoppedNodes,
            List<GrayState> grays) {
        /** Returns the number of listeners that are not up to date. */
        public int outdated() {
            return listeners - upToDate;
        }

        /** Returns whether all nodes have answered and all listeners are up to date. */
        public boolean isComplete() {
            return outdated() == 0 && silentNodes.isEmpty();
        }
    }

    /**
     * Tells whether the clients of a gray release are still there.
     *
     * @param grayName 'beta', or 'tag_TAG' for a gray release by tag
     * @param listeners the number of listeners that have the gray content now
     * @param silentNodes the nodes that have not said who has disconnected
     */
    public record GrayState(
            @JsonUnwrapped ConfigName name,
            String grayName,
            int listeners,
            EffectService.Effect effect,
            List<String> silentNodes) {
        /** Returns whether no client has the content, or whether a receiver is missing. */
        public boolean isDoubtful() {
            return listeners == 0 || effect.missing() > 0;
        }
    }

    /**
     * A listener with outdated content.
     *
     * @param away whether the client was told of the change, and has not polled again
     * @param pending whether the client has not listened since it has connected, so that its
     *     content is unknown
     */
    public record LaggingListener(
            @JsonUnwrapped ConfigListener client,
            @JsonUnwrapped ConfigName name,
            boolean away,
            boolean pending) {
        static LaggingListener of(Listener one) {
            return new LaggingListener(
                    ConfigListener.of(one.client(), one.md5()),
                    ConfigName.of(one.key()),
                    one.presence() == Presence.AWAY,
                    false);
        }

        static LaggingListener pending(Subscriber client, ConfigKey key) {
            return new LaggingListener(
                    ConfigListener.of(client, ConfigContent.NO_MD5),
                    ConfigName.of(key),
                    false,
                    true);
        }
    }

    public Delivery of(Caller caller, List<ConfigKey> keys) {
        keys.forEach(key -> configs.find(caller, key));
        StageFailures.await(configs.catchUp());
        // A client moves from the pending clients to the listeners, so this order misses none.
        List<PendingListener> pending = StageFailures.await(clients.pendingListeners());
        Listeners found = StageFailures.await(clients.allListeners(keys));
        Map<ConfigKey, Optional<ConfigView>> views = new HashMap<>();
        Set<String> all = new HashSet<>();
        Set<String> onGray = new HashSet<>();
        Set<String> heldByGray = new HashSet<>();
        Map<List<Object>, Integer> byGray = new HashMap<>();
        Map<String, LaggingListener> lagging = new LinkedHashMap<>();
        for (int node = 0; node < found.byNode().size(); node++) {
            Map<Origin, Integer> elsewhere = arrivals(found, node);
            for (Listener one : found.byNode().get(node)) {
                if (one.presence() == Presence.AWAY
                        && elsewhere.merge(one.origin(), -1, Integer::sum) >= 0) {
                    continue; // the client has moved to another node
                }
                String id = node + " " + one.client().id();
                Optional<ConfigView> view =
                        views.computeIfAbsent(
                                one.key(),
                                key -> configs.find(caller, key).map(EncodedValue::value));
                Optional<ConfigView.SelectedVersion> due =
                        view.flatMap(known -> known.select(reader(known, one)));
                all.add(id);
                if (!due.map(version -> version.content().md5())
                        .orElse(ConfigContent.NO_MD5)
                        .equals(one.md5())) {
                    lagging.putIfAbsent(id, LaggingListener.of(one));
                } else if (due.flatMap(ConfigView.SelectedVersion::gray).isPresent()) {
                    onGray.add(id);
                    String name = due.get().gray().get().rule().name();
                    byGray.merge(List.of(one.key(), name), 1, Integer::sum);
                    if (view.flatMap(ConfigView::formal)
                            .filter(formal -> formal.content().md5().equals(one.md5()))
                            .isEmpty()) {
                        heldByGray.add(id);
                    }
                }
            }
        }
        for (PendingListener one : pending) {
            keys.stream()
                    .filter(key -> !one.isGone() && key.namespace().equals(one.namespace()))
                    .findFirst()
                    .ifPresent(
                            key -> {
                                all.add(one.client().id());
                                lagging.put(
                                        one.client().id(),
                                        LaggingListener.pending(one.client(), key));
                            });
        }
        onGray.removeAll(lagging.keySet());
        heldByGray.removeAll(lagging.keySet());
        var registered =
                services.find(caller, lagging.values().stream().map(one -> one.client().ip()));
        return new Delivery(
                all.size(),
                all.size() - lagging.size(),
                onGray.size(),
                heldByGray.size(),
                lagging.values().stream()
                        .sorted(Comparator.comparing(one -> one.client().ip()))
                        .limit(NAMED_MAX)
                        .map(
                                one ->
                                        new LaggingListener(
                                                one.client().with(registered),
                                                one.name(),
                                                one.away(),
                                                one.pending()))
                        .toList(),
                found.silent().stream().map(NodeAddress::toString).toList(),
                found.stopped().stream().map(NodeAddress::toString).toList(),
                grays(caller, keys, byGray));
    }

    /** Describes the gray releases, given the number of listeners for each key and gray name. */
    private List<GrayState> grays(
            Caller caller, List<ConfigKey> keys, Map<List<Object>, Integer> listeners) {
        List<ConfigView> views =
                keys.stream()
                        .flatMap(key -> configs.find(caller, key).stream())
                        .map(EncodedValue::value)
                        .filter(view -> !view.grays().isEmpty())
                        .toList();
        if (views.isEmpty()) {
            return List.of();
        }
        EffectService.Survey survey = effects.survey(views.stream().map(ConfigView::key).toList());
        List<GrayState> states = new ArrayList<>();
        for (ConfigView view : views) {
            for (GrayRelease gray : view.grays()) {
                String name = gray.rule().name();
                states.add(
                        new GrayState(
                                ConfigName.of(view.key()),
                                name,
                                listeners.getOrDefault(List.of(view.key(), name), 0),
                                survey.of(view.key(), gray),
                                survey.silentNodes()));
            }
        }
        return states;
    }

    /**
     * Counts the waiting listeners for each {@link Origin}, on all nodes except the node at index
     * {@code except}. This is used to detect long-polling clients that have moved from that node to
     * another node.
     */
    private static Map<Origin, Integer> arrivals(Listeners found, int except) {
        Map<Origin, Integer> counts = new HashMap<>();
        for (int node = 0; node < found.byNode().size(); node++) {
            for (Listener one : node == except ? List.<Listener>of() : found.byNode().get(node)) {
                if (one.presence() == Presence.WAITING) {
                    counts.merge(one.origin(), 1, Integer::sum);
                }
            }
        }
        return counts;
    }

    /**
     * Returns the IP address and the tag of a listener, which decide the gray release that it gets.
     *
     * <p>The tag is guessed from the listener's md5, because nodes do not exchange tags. For
     * example, a listener that has the content of the gray release for the tag "blue" is assumed to
     * have the tag "blue".
     */
    private static ConfigReader reader(ConfigView view, Listener listener) {
        for (GrayRelease gray : view.grays()) {
            if (gray.rule() instanceof GrayRelease.TagRule(String tag)
                    && gray.content().md5().equals(listener.md5())) {
                return new ConfigReader(listener.client().ip(), Optional.of(tag), false);
            }
        }
        return ConfigReader.at(listener.client().ip());
    }
}
