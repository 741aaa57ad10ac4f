package dev.pharos.server.service;

import dev.pharos.core.model.AllowedCharacters;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reports names, ports and metadata that Nacos 2.5.1 would refuse. Pharos accepts them, so a client
 * with an unfilled placeholder as its namespace gets no error.
 *
 * <p>The check scans the instances, subscriptions, listeners and configurations, so it covers all
 * protocols and adds no work to requests. It reports one example for each namespace. Checks run one
 * at a time.
 */
public final class NacosRulesCheck {
    private static final int FINDINGS_MAX = 10;
    private static final int SHOWN_MAX = 100;

    /** The pause between scans grows with the number of items, so that a large node stays idle. */
    private static final long PAUSE_MILLIS_PER_ITEM = 5;

    private static final long PAUSE_MAX_MILLIS = 60_000;
    private static final int PORT_MAX = 65_535;
    private static final int METADATA_MAX = 1_024;
    private static final Rule NAMESPACE = new Rule("namespaceId", AllowedCharacters.WORD, 64);
    private static final Rule GROUP = new Rule("groupName", AllowedCharacters.PLAIN, 128);
    private static final Rule DATA_ID = new Rule("dataId", AllowedCharacters.PLAIN, 256);
    private static final Rule SERVICE = new Rule("serviceName", AllowedCharacters.NARROW, 512);
    private static final Rule CLUSTER = new Rule("clusterName", AllowedCharacters.WORD, 64);
    private static final Rule IP = new Rule("ip", AllowedCharacters.NARROW, 128);

    private final NodeRuntime runtime;
    private final ConfigStateMachine configs;
    private final NamingStateMachine naming;
    private final PushDispatcher dispatcher;
    private Map<Namespace, Finding> latest = Map.of();

    /** The result of the scan before. It covers a client that is between two long polls. */
    private Map<Namespace, Finding> previous = Map.of();

    private long dueMillis;

    private record Rule(String field, AllowedCharacters allowed, int lengthMax) {
        Optional<String> violation(String value) {
            return value.isBlank()
                    ? Optional.empty()
                    : allowed.expected(value, lengthMax).map(_ -> field + "=" + value);
        }
    }

    public NacosRulesCheck(
            NodeRuntime runtime,
            ConfigStateMachine configs,
            NamingStateMachine naming,
            PushDispatcher dispatcher) {
        this.runtime = runtime;
        this.configs = configs;
        this.naming = naming;
        this.dispatcher = dispatcher;
    }

    public FindingWatch start(Findings findings) {
        // The first scan of a large store would compete with the clients that return after a start.
        pauseFor(configs.count());
        return FindingWatch.start(runtime, findings, 1, this::check, () -> true);
    }

    private List<Finding> check() {
        if (runtime.steadyMillis() >= dueMillis) {
            scan();
        }
        Map<Namespace, Finding> both = new TreeMap<>(previous);
        both.putAll(latest);
        // NamespaceNameCheck has better advice for clients that use the name of a namespace.
        NamespaceNameCheck.idsByName(configs.namespaces()).keySet().forEach(both::remove);
        return List.copyOf(both.values());
    }

    private void scan() {
        previous = latest;
        latest = new TreeMap<>();
        long items = 0;
        for (var view : naming.services()) {
            ServiceName service = view.value().name();
            Optional<String> ofName = violation(service);
            items++;
            for (Instance instance : view.value().instances()) {
                ofName.or(() -> violation(instance))
                        .ifPresent(text -> add(Resource.of(service), text));
                items++;
            }
        }
        for (ServiceName service : dispatcher.subscribedServices()) {
            violation(service).ifPresent(text -> add(Resource.of(service), text));
            items++;
        }
        for (ConfigKey key : dispatcher.listenedConfigs()) {
            violation(key).ifPresent(text -> add(Resource.of(key), text));
            items++;
        }
        for (var view : configs.configs()) {
            ConfigKey key = view.value().key();
            // The names of agents and prompts have their own rules, and Nacos 2 has no API for
            // them.
            violation(key)
                    .filter(_ -> view.value().formal().filter(InternalConfig::is).isEmpty())
                    .ifPresent(text -> add(Resource.of(key), text));
            items++;
        }
        pauseFor(items);
    }

    private void pauseFor(long items) {
        dueMillis =
                runtime.steadyMillis() + Math.min(items * PAUSE_MILLIS_PER_ITEM, PAUSE_MAX_MILLIS);
    }

    private static Optional<String> violation(ServiceName service) {
        String name = service.name();
        if (name.startsWith("@") || name.contains(ServiceName.SEPARATOR)) {
            return Optional.of(SERVICE.field() + "=" + name);
        }
        return NAMESPACE
                .violation(service.namespace().id())
                .or(() -> GROUP.violation(service.group()))
                .or(() -> SERVICE.violation(name));
    }

    private static Optional<String> violation(Instance instance) {
        return instance.port() > PORT_MAX
                ? Optional.of("port=" + instance.port())
                : CLUSTER.violation(instance.cluster())
                        .or(() -> IP.violation(instance.ip()))
                        .or(() -> metadataViolation(instance));
    }

    /** Ignores copies, because a link adds its own entries to their metadata. */
    private static Optional<String> metadataViolation(Instance instance) {
        int length = 0;
        for (Map.Entry<String, String> entry : instance.metadata().entrySet()) {
            length += entry.getKey().length() + entry.getValue().length();
        }
        return length > METADATA_MAX && !CopyMark.isCopy(instance)
                ? Optional.of("metadata.length=" + length)
                : Optional.empty();
    }

    private static Optional<String> violation(ConfigKey key) {
        return NAMESPACE
                .violation(key.namespace().id())
                .or(() -> GROUP.violation(key.group()))
                .or(() -> DATA_ID.violation(key.dataId()));
    }

    private void add(Resource used, String violation) {
        if (latest.size() < FINDINGS_MAX) {
            latest.computeIfAbsent(used.namespace(), _ -> finding(used, violation));
        }
    }

    private static Finding finding(Resource used, String violation) {
        FindingKind kind = FindingKind.NACOS_WOULD_REFUSE;
        return kind.at(shown(used.namespace().id()))
                .with("example", shown(violation) + " (" + shown(used.name()) + ")")
                .naming(List.of(used), kind.at(Findings.HIDDEN).with("example", Findings.HIDDEN));
    }

    /** Shortens a client's text and replaces control characters, because terminals show it. */
    private static String shown(String text) {
        return text.codePoints()
                .limit(SHOWN_MAX)
                .mapToObj(c -> Character.isISOControl(c) ? "?" : Character.toString(c))
                .collect(Collectors.joining());
    }
}
