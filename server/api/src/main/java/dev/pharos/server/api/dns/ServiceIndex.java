package dev.pharos.server.api.dns;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Finds services by their DNS names. The index contains a service only if it has instances and its
 * namespace is enabled for DNS.
 *
 * <p>A name has the form {@code service}, {@code service.group} or {@code service.group.namespace}.
 * A service whose own name contains dots can be found only with the last form. So {@code a.b}
 * always means the service {@code a} in the group {@code b}.
 *
 * <p>Any thread may read the index, but only one thread at a time may change it.
 */
public final class ServiceIndex {
    private final DnsSettings settings;
    private final Findings findings;
    private final Namespace defaultNamespace;
    private final String namespaceKey;
    private final String groupKey;

    /**
     * The services by their normalized DNS name. DNS ignores case, so several services share an
     * entry if their names differ only in case.
     */
    private final NavigableMap<String, List<ServiceName>> byKey = new ConcurrentSkipListMap<>();

    public ServiceIndex(DnsSettings settings, Findings findings) {
        this.settings = settings;
        this.findings = findings;
        this.defaultNamespace = settings.namespaces().getFirst();
        this.namespaceKey = key(List.of(Labels.of(defaultNamespace.id())));
        this.groupKey = namespaceKey + key(List.of(Labels.of(settings.defaultGroup())));
    }

    /** Records whether a service has instances. */
    public void set(ServiceName service, boolean hasInstances) {
        if (!settings.namespaces().contains(service.namespace())) {
            return;
        }
        List<String> labels = new ArrayList<>(Labels.split(service.name()));
        labels.add(Labels.of(service.group()));
        labels.add(Labels.of(service.namespace().id()));
        String key = key(labels);
        List<ServiceName> before = at(key);
        List<ServiceName> now = new ArrayList<>(before);
        now.remove(service);
        if (hasInstances) {
            now.add(service);
        }
        if (now.isEmpty()) {
            byKey.remove(key);
        } else {
            byKey.put(key, List.copyOf(now));
        }
        if (before.size() > 1 || now.size() > 1) {
            reportAmbiguity(Labels.join(labels) + "." + settings.suffix(), now);
        }
    }

    private void reportAmbiguity(String name, List<ServiceName> services) {
        if (services.size() > 1) {
            Findings.Finding named = ambiguity(name, services.get(0), services.get(1));
            Findings.Finding hidden = ambiguity(Findings.HIDDEN, Findings.HIDDEN, Findings.HIDDEN);
            findings.report(named.naming(services.stream().map(Resource::of).toList(), hidden));
        } else {
            findings.withdraw(FindingKind.DNS_NAME_AMBIGUOUS, name);
        }
    }

    private static Findings.Finding ambiguity(Object name, Object one, Object other) {
        return FindingKind.DNS_NAME_AMBIGUOUS.at(name).with("one", one).with("other", other);
    }

    /**
     * Returns the services with this DNS name. The labels do not include the suffix of the zone.
     */
    List<ServiceName> find(List<String> labels) {
        String key = key(labels);
        return switch (labels.size()) {
            case 1 ->
                    inDefaultNamespace(groupKey + key).stream()
                            .filter(service -> service.group().equals(settings.defaultGroup()))
                            .toList();
            case 2 -> inDefaultNamespace(namespaceKey + key);
            default -> at(key);
        };
    }

    /** Returns whether the DNS name of any service is a subdomain of the given name. */
    boolean hasBelow(List<String> labels) {
        String key = key(labels);
        return hasLonger(key) || (labels.size() == 1 && hasLonger(namespaceKey + key));
    }

    private boolean hasLonger(String key) {
        String next = byKey.higherKey(key);
        return next != null && next.startsWith(key);
    }

    private List<ServiceName> inDefaultNamespace(String key) {
        return at(key).stream().filter(one -> one.namespace().equals(defaultNamespace)).toList();
    }

    private List<ServiceName> at(String key) {
        return byKey.getOrDefault(key, List.of());
    }

    /**
     * Builds the index key for a DNS name, from its labels in reverse order. Each label is preceded
     * by its length. For example, the key of {@code a.b} starts with the key of {@code b}, so
     * subdomains can be found by a prefix search.
     */
    private static String key(List<String> labels) {
        StringBuilder key = new StringBuilder();
        for (String label : labels.reversed()) {
            key.append((char) label.length()).append(label);
        }
        return key.toString();
    }
}
