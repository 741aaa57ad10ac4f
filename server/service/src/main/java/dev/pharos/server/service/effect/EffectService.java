package dev.pharos.server.service.effect;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.effect.Receivers.Loss;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.cluster.ClusterView;
import dev.pharos.server.spi.cluster.NodeAnswer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tells who has received a change, and who has disappeared afterwards, at any node.
 *
 * <p>Errors are reported as in {@link ConfigService}. An unreachable node never causes a failure.
 * The class is thread-safe, and blocks the caller.
 *
 * @param peers asks any node for its periods, including this node
 */
public record EffectService(
        NodeRuntime runtime,
        ConfigService configs,
        Supplier<ClusterView.Cluster> cluster,
        ListenPeriod.Peers peers) {
    private static final int NAMED_MAX = 20;
    private static final int VERSIONS_MAX = 100;

    /** The time that a node may need to notice that the client of an instance is gone. */
    private static final Duration NOTICED_WITHIN = Duration.ofMinutes(1);

    /**
     * A client that has received a content, has disconnected, and has not reconnected to any node.
     *
     * @param receivedAt when the client got the content
     * @param afterMillis the time from then until the client disconnected
     * @param restarts how often the client has started with this content and left again soon
     * @param replaced whether a new client of the same application runs in its place
     * @param withProxy whether all clients of its proxy have disconnected at the same time
     */
    public record Departure(
            String ip,
            String app,
            long receivedAt,
            long afterMillis,
            int restarts,
            boolean replaced,
            boolean withProxy) {
        static Departure of(Loss loss) {
            ListenPeriod period = loss.period();
            return new Departure(
                    period.client().ip(),
                    period.client().app(),
                    period.fromMillis(),
                    period.length().toMillis(),
                    loss.restarts(),
                    loss.isReplaced(),
                    loss.isWithProxy());
        }
    }

    /**
     * The fate of the clients that have received a content.
     *
     * @param receivers the number of clients that have received the content
     * @param disconnected the number of receivers that have disconnected afterwards
     * @param missing the number of disconnected receivers that no new client has replaced
     * @param departures the first 20 disconnected receivers, beginning with the missing receivers
     */
    public record Effect(int receivers, int disconnected, int missing, List<Departure> departures) {
        static Effect of(Receivers all, Predicate<ListenPeriod.Content> contents, Duration within) {
            List<ListenPeriod> receivers = all.of(contents);
            List<Loss> losses = all.losses(receivers, within);
            return new Effect(
                    receivers.size(),
                    losses.size(),
                    (int) losses.stream().filter(one -> !one.isReplaced()).count(),
                    losses.stream()
                            .sorted(Comparator.comparing(Loss::isReplaced))
                            .limit(NAMED_MAX)
                            .map(Departure::of)
                            .toList());
        }
    }

    /**
     * The effect of one publication in the two minutes after each client has received it.
     *
     * @param at the time of the publication
     * @param md5 empty for a deletion
     * @param grayName the name of the gray release, or empty for the main version
     */
    public record VersionEffect(long at, String md5, String grayName, Effect effect) {}

    /**
     * The effects of the publications that the nodes remember, newest first.
     *
     * @param since the time from which the nodes know all disconnects
     * @param silentNodes the nodes that have not answered. A client that has moved to such a node
     *     is shown as disconnected.
     */
    public record Effects(List<VersionEffect> versions, long since, List<String> silentNodes) {}

    /** A client that has disconnected soon after it received a change of this configuration. */
    public record Suspect(ConfigKey key, Departure departure) {}

    /** The disconnects at some IP addresses. See {@link Effects} for the silent nodes. */
    public record Suspects(List<Suspect> all, List<String> silentNodes) {
        /** Returns the last change that may explain why an instance has failed at a time. */
        public Optional<Suspect> before(String ip, long atMillis) {
            return all.stream()
                    .filter(one -> one.departure.ip.equals(ip))
                    .filter(
                            one -> {
                                long sinceMillis = atMillis - one.departure.receivedAt;
                                return sinceMillis >= 0
                                        && sinceMillis
                                                <= one.departure.afterMillis
                                                        + NOTICED_WITHIN.toMillis();
                            })
                    .max(Comparator.comparingLong(one -> one.departure.receivedAt));
        }
    }

    /** The periods of all nodes, on the wall clock of this node. */
    record Survey(
            Map<ConfigKey, List<ListenPeriod>> periods,
            long sinceMillis,
            long graySinceMillis,
            Set<String> workingRoutes,
            List<String> silentNodes) {
        Receivers of(ConfigKey key) {
            return new Receivers(periods.getOrDefault(key, List.of()), sinceMillis, workingRoutes);
        }

        /** Returns the effect of a running gray release, however late its clients have left. */
        Effect of(ConfigKey key, GrayRelease gray) {
            var all =
                    new Receivers(
                            periods.getOrDefault(key, List.of()), graySinceMillis, workingRoutes);
            return Effect.of(all, content -> isOf(gray, content), ChronoUnit.FOREVER.getDuration());
        }
    }

    static boolean isOf(GrayRelease gray, ListenPeriod.Content content) {
        return content.gray().equals(gray.rule().name())
                && content.md5().equals(gray.content().md5());
    }

    public Effects of(Caller caller, ConfigKey key) {
        var _ = configs.find(caller, key);
        Survey survey = survey(List.of(key));
        Receivers all = survey.of(key);
        List<VersionEffect> versions =
                all.contents().reversed().stream()
                        .limit(VERSIONS_MAX)
                        .map(
                                one ->
                                        new VersionEffect(
                                                one.publishedMillis(),
                                                one.md5(),
                                                one.gray(),
                                                Effect.of(all, one::equals, Receivers.SOON)))
                        .toList();
        return new Effects(versions, survey.sinceMillis(), survey.silentNodes());
    }

    /** Returns the suspects at these addresses, for the configurations that the caller may read. */
    public Suspects at(Caller caller, List<String> ips) {
        if (ips.isEmpty()) {
            return new Suspects(List.of(), List.of());
        }
        Survey survey = survey(new ListenPeriod.Filter(List.of(), ips));
        List<Suspect> found = new ArrayList<>();
        for (ConfigKey key : survey.periods().keySet()) {
            if (configs.mayRead(caller, key)) {
                Receivers all = survey.of(key);
                all.losses(all.of(_ -> true), Receivers.SOON)
                        .forEach(loss -> found.add(new Suspect(key, Departure.of(loss))));
            }
        }
        return new Suspects(found, survey.silentNodes());
    }

    Survey survey(List<ConfigKey> keys) {
        return survey(new ListenPeriod.Filter(keys, List.of()));
    }

    private Survey survey(ListenPeriod.Filter filter) {
        long askedMillis = runtime.millis();
        List<NodeAnswer<ListenPeriod.Report>> answers =
                StageFailures.await(
                        NodeAnswer.askAll(cluster.get(), node -> peers.ask(node, filter)));
        Map<ConfigKey, List<ListenPeriod>> periods = new TreeMap<>();
        Set<String> routes = new HashSet<>();
        long sinceMillis = 0;
        long graySinceMillis = 0;
        for (ListenPeriod.Report report :
                answers.stream().flatMap(one -> one.value().stream()).toList()) {
            long shift = askedMillis - report.nowMillis();
            sinceMillis = Math.max(sinceMillis, report.sinceMillis() + shift);
            graySinceMillis = Math.max(graySinceMillis, report.graySinceMillis() + shift);
            routes.addAll(report.workingRoutes());
            for (ListenPeriod period : report.periods()) {
                periods.computeIfAbsent(period.key(), _ -> new ArrayList<>())
                        .add(period.shifted(shift));
            }
        }
        return new Survey(
                periods, sinceMillis, graySinceMillis, routes, NodeAnswer.silent(answers));
    }
}
