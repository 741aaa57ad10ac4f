package dev.pharos.server.remote.link;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.instances.Refusals;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.StoredService;
import dev.pharos.server.service.link.side.WrittenValues;
import dev.pharos.server.spi.NodeRuntime;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The copies of one service that a link registers one by one. These are all copies on a server
 * without batches, and the persistent copies on Nacos. Thread-safe. Its methods block.
 *
 * <p>Such a registration replaces any instance at the same address, and a deregistration can remove
 * any instance there. So this class reads the service before it writes, to be sure that it touches
 * only its own copies. Nacos 1 and r-nacos store an edit in the instance itself, so each
 * registration repeats the edited values.
 */
final class SingleCopies {
    private static final long HEARTBEAT_MILLIS_MAX = 5_000;

    private final NodeRuntime runtime;
    private final RemoteCatalog catalog;
    private final InstanceApi api;
    private final ServiceName service;
    private final CopyMark mark;
    private final Refusals refusals;
    private final Map<Instance.Address, Instance> written = new HashMap<>();

    /**
     * The copies that r-nacos lists without the mark, because it remembers other metadata for their
     * addresses.
     */
    private final Set<Instance.Address> unmarked = new HashSet<>();

    private volatile long heartbeatDueMillis = Long.MAX_VALUE;

    SingleCopies(
            NodeRuntime runtime,
            RemoteCatalog catalog,
            InstanceApi api,
            ServiceName service,
            CopyMark mark) {
        this.runtime = runtime;
        this.catalog = catalog;
        this.api = api;
        this.service = service;
        this.mark = mark;
        this.refusals = new Refusals(runtime);
    }

    /**
     * Returns all instances of the service. All copies of this session have the mark in the result.
     */
    synchronized List<Instance> read() throws IOException {
        return catalog.instances(service).stream().map(this::marked).toList();
    }

    private Instance marked(Instance listed) {
        Instance copy = written.get(listed.address());
        return copy != null && unmarked.contains(listed.address()) && !mark.isOn(listed)
                ? WrittenValues.withEntryOf(mark.addTo(listed), copy)
                : listed;
    }

    /** See {@link OtherSide#writeCopies}. */
    synchronized Map<Instance.Address, Phrase> write(
            List<Instance> wanted,
            List<Instance> listed,
            Set<Instance.Address> removable,
            boolean leads)
            throws IOException {
        Map<Instance.Address, Instance> next = new HashMap<>();
        refusals.toTry(wanted).forEach(one -> next.put(one.address(), one));
        if (next.equals(written) && CopyRules.addresses(listed).equals(next.keySet())) {
            return refusals.reasons();
        }
        List<Instance> current = read();
        for (Instance copy : current) {
            if ((leads || api.endsWithConnection())
                    && owns(copy)
                    && (written.containsKey(copy.address()) || removable.contains(copy.address()))
                    && !next.containsKey(copy.address())) {
                api.deregister(service, copy);
            }
        }
        written.keySet().retainAll(next.keySet());
        Map<Instance.Address, List<Instance>> byAddress =
                current.stream().collect(Collectors.groupingBy(Instance::address));
        for (Instance copy : next.values()) {
            try {
                write(copy, byAddress.getOrDefault(copy.address(), List.of()));
            } catch (RefusedException e) {
                written.remove(copy.address());
                refusals.add(copy, e);
            }
        }
        unmarked.retainAll(written.keySet());
        if (api.endsWithConnection()) {
            catalog.instances(service).stream()
                    .filter(one -> written.containsKey(one.address()) && !mark.isOn(one))
                    .forEach(one -> unmarked.add(one.address()));
        }
        heartbeatDueMillis = Math.min(heartbeatDueMillis, nextHeartbeatMillis());
        return refusals.reasons();
    }

    /** Returns whether an instance is a copy of this link that is not part of a batch. */
    private boolean owns(Instance instance) {
        return mark.isOn(instance)
                && !(instance.ephemeral() && catalog.product().kind().takesBatches());
    }

    private void write(Instance copy, List<Instance> atAddress) throws IOException {
        if (atAddress.stream().anyMatch(one -> CopyRules.keepsAddress(one, copy, mark))) {
            written.remove(copy.address());
            return;
        }
        Optional<Instance> old = atAddress.stream().filter(this::owns).findFirst();
        Instance before = written.get(copy.address());
        // A persistent copy of an earlier session is not registered again, because that would reset
        // its health.
        boolean isCurrent =
                old.isPresent()
                        && (before == null
                                ? !copy.ephemeral() && StoredService.isSame(old.get(), copy)
                                : before.equals(copy));
        if (!isCurrent) {
            api.register(service, keepingEdits(copy, old), old);
        }
        written.put(copy.address(), copy);
    }

    private static Instance keepingEdits(Instance copy, Optional<Instance> old) {
        return old.map(listed -> WrittenValues.keepingEdits(copy, listed)).orElse(copy);
    }

    boolean isHeartbeatDue() {
        return runtime.steadyMillis() >= heartbeatDueMillis;
    }

    /** Keeps the ephemeral copies alive. */
    synchronized void sendHeartbeats() throws IOException {
        heartbeatDueMillis = nextHeartbeatMillis();
        List<Instance> expiring = new ArrayList<>();
        for (Instance copy : written.values()) {
            if (copy.ephemeral() && !api.keepAlive(service, copy)) {
                expiring.add(copy);
            }
        }
        List<Instance> current = expiring.isEmpty() ? List.of() : read();
        for (Instance copy : expiring) {
            List<Instance> atAddress =
                    current.stream().filter(one -> one.address().equals(copy.address())).toList();
            if (atAddress.stream().noneMatch(one -> CopyRules.keepsAddress(one, copy, mark))) {
                Optional<Instance> old = atAddress.stream().filter(this::owns).findFirst();
                api.register(service, keepingEdits(copy, old), Optional.empty());
            }
        }
    }

    private long nextHeartbeatMillis() {
        long now = runtime.steadyMillis();
        return written.values().stream()
                .filter(Instance::ephemeral)
                .map(one -> HeartbeatPolicy.of(one.metadata()))
                .mapToLong(policy -> now + Math.min(HEARTBEAT_MILLIS_MAX, policy.intervalMillis()))
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
