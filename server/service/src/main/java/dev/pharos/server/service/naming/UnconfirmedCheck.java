package dev.pharos.server.service.naming;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.UnconfirmedInstance.Reason;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.naming.UnconfirmedInstances;
import dev.pharos.server.spi.naming.UnconfirmedReasons;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Reports one finding while this node lists unconfirmed instances.
 *
 * @param setting the key of the setting that limits how long they stay. It is the place of the
 *     finding on all nodes, so that a cluster shows only one finding.
 */
public record UnconfirmedCheck(
        NodeRuntime runtime, UnconfirmedInstances instances, String setting) {
    /** Clients that reconnect within a few seconds need no operator. */
    private static final int CHECKS_NEEDED = 4;

    private static final int NAMED_MAX = 5;

    public FindingWatch start(Findings findings) {
        return FindingWatch.start(
                runtime, findings, CHECKS_NEEDED, this::check, () -> instances.list().isEmpty());
    }

    List<Finding> check() {
        List<UnconfirmedInstance> all = instances.list();
        if (all.isEmpty()) {
            return List.of();
        }
        long firstMillis =
                all.stream().mapToLong(UnconfirmedInstance::untilMillis).min().orElseThrow();
        Instant until =
                Instant.ofEpochMilli(firstMillis + runtime.millis() - runtime.steadyMillis());
        List<ServiceName> services =
                all.stream().map(UnconfirmedInstance::service).distinct().toList();
        List<ServiceName> named = services.stream().limit(NAMED_MAX).toList();
        Finding finding = describe(all, until, names(named, services.size()));
        return List.of(
                finding.naming(
                        named.stream().map(Resource::of).toList(),
                        describe(all, until, Findings.HIDDEN)));
    }

    private static Reason mostCommonReason(List<UnconfirmedInstance> all) {
        Map<Reason, Integer> counts = new EnumMap<>(Reason.class);
        all.forEach(one -> counts.merge(one.reason(), 1, Integer::sum));
        return Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private Finding describe(List<UnconfirmedInstance> all, Instant until, Phrase services) {
        Reason reason = mostCommonReason(all);
        Instant time = until.truncatedTo(ChronoUnit.SECONDS);
        return reason == Reason.NODE_UNREACHABLE
                ? FindingKind.INSTANCES_OF_MISSING_NODE
                        .at(setting)
                        .with("count", all.size())
                        .with("time", time)
                        .with("services", services)
                : FindingKind.INSTANCES_UNCONFIRMED
                        .at(setting)
                        .with("event", UnconfirmedReasons.describe(reason))
                        .with("target", target(all))
                        .with("count", all.size())
                        .with("time", time)
                        .with("services", services);
    }

    /** Names a proxy only if providers of several hosts have come from its address. */
    private static Phrase target(List<UnconfirmedInstance> all) {
        List<String> proxies =
                all.stream()
                        .flatMap(one -> one.proxy().stream())
                        .distinct()
                        .sorted()
                        .limit(NAMED_MAX)
                        .toList();
        if (proxies.isEmpty()) {
            return new Phrase("the nodes");
        }
        Phrase target =
                all.stream().allMatch(one -> one.proxy().isPresent())
                        ? new Phrase("the nodes through the proxy or gateway at {addresses}")
                        : new Phrase("the nodes. Some of them use the proxy at {addresses}");
        return target.with("addresses", Phrase.list(proxies));
    }

    private static Phrase names(List<ServiceName> named, int total) {
        return total == named.size()
                ? Phrase.list(named)
                : new Phrase("{services} and {count} more")
                        .with("services", Phrase.list(named))
                        .with("count", total - named.size());
    }
}
