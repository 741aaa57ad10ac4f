package dev.pharos.core.naming.state;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceList;
import dev.pharos.core.naming.InstanceOverride;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An index of the visible instances of a service, by address. The index is updated incrementally,
 * so a change is about as cheap in a large service as in a small service.
 *
 * <p>If several clients have registered the same address, the newest registration is visible. A
 * persistent instance hides all ephemeral instances at its address. The index also applies the
 * changes that operators have made to instances ({@link InstanceOverride}).
 */
final class InstanceIndex {
    private final ServiceState service;
    private final TreeMap<Instance.Address, List<Candidate>> candidates = new TreeMap<>();
    private ImmutableTreeMap<Instance.Address, Instance> ephemeral = ImmutableTreeMap.empty();
    private ImmutableTreeMap<ClientId, Instance> persistent = ImmutableTreeMap.empty();
    private int healthyEphemeral;
    private int healthyPersistent;

    /** Instance as registered by one client. */
    private record Candidate(ClientId client, long order, Instance instance) {
        private static final Comparator<Candidate> NEWEST_LAST =
                Comparator.comparingLong(Candidate::order).thenComparing(Candidate::client);
    }

    InstanceIndex(ServiceState service) {
        this.service = service;
        service.ephemeral.forEach(this::add);
        service.persistent.values().forEach(instance -> refresh(instance.address()));
    }

    /**
     * Adds the instances of a client. They replace any instances that the same client had at the
     * same addresses.
     */
    void add(ClientId client, ClientRegistration registration) {
        if (!registration.hidden) {
            for (Instance instance : registration.instances) {
                Instance.Address address = instance.address();
                List<Candidate> others = others(address, client);
                Candidate offer = new Candidate(client, registration.order, instance);
                candidates.put(address, others.isEmpty() ? List.of(offer) : sorted(others, offer));
                refresh(address);
            }
        }
    }

    /** Removes the instances of a client. */
    void remove(ClientId client, ClientRegistration registration) {
        for (Instance instance : registration.instances) {
            Instance.Address address = instance.address();
            List<Candidate> others = others(address, client);
            if (others.isEmpty()) {
                candidates.remove(address);
            } else {
                candidates.put(address, others);
            }
            refresh(address);
        }
    }

    private List<Candidate> others(Instance.Address address, ClientId client) {
        List<Candidate> there = candidates.getOrDefault(address, List.of());
        return there.isEmpty() || (there.size() == 1 && there.getFirst().client().equals(client))
                ? List.of()
                : there.stream().filter(offer -> !offer.client().equals(client)).toList();
    }

    private static List<Candidate> sorted(List<Candidate> others, Candidate offer) {
        List<Candidate> all = new ArrayList<>(others);
        all.add(offer);
        all.sort(Candidate.NEWEST_LAST);
        return List.copyOf(all);
    }

    /** Returns whether several clients have registered this address. */
    boolean isShared(Instance.Address address) {
        return candidates.getOrDefault(address, List.of()).size() > 1;
    }

    List<ClientId> clientsAt(Instance.Address address) {
        return candidates.getOrDefault(address, List.of()).stream().map(Candidate::client).toList();
    }

    /** Updates the visible instance at an address. */
    void refresh(Instance.Address address) {
        Optional<Instance> durable = Optional.empty();
        if (!persistent.isEmpty() || !service.persistent.isEmpty()) {
            ClientId client = ClientId.address(address.ip(), address.port(), false);
            durable = Optional.ofNullable(service.persistent.get(client));
            showPersistent(client, durable.map(service::applyOverride));
        }
        List<Candidate> there = candidates.getOrDefault(address, List.of());
        boolean isHidden =
                there.isEmpty() || durable.filter(one -> one.address().equals(address)).isPresent();
        showEphemeral(
                address,
                isHidden ? Optional.empty() : Optional.of(service.applyOverride(visible(there))));
    }

    /**
     * Chooses among the instances at one address. The newest instance wins. But a copy from another
     * server loses to an original instance, unless only the copy is healthy.
     */
    private static Instance visible(List<Candidate> there) {
        Instance newest = there.getLast().instance();
        if (there.size() == 1) {
            return newest;
        }
        Instance original = newest(there, false).orElse(newest);
        return newest(there, true)
                .filter(copy -> copy.healthy() && !original.healthy())
                .orElse(original);
    }

    private static Optional<Instance> newest(List<Candidate> there, boolean isCopy) {
        return there.reversed().stream()
                .map(Candidate::instance)
                .filter(one -> CopyMark.isCopy(one) == isCopy)
                .findFirst();
    }

    private void showPersistent(ClientId client, Optional<Instance> now) {
        Optional<Instance> before = persistent.get(client);
        if (!now.equals(before)) {
            persistent =
                    now.map(instance -> persistent.with(client, instance))
                            .orElseGet(() -> persistent.without(client));
            healthyPersistent += healthy(now) - healthy(before);
        }
    }

    private void showEphemeral(Instance.Address address, Optional<Instance> now) {
        Optional<Instance> before = ephemeral.get(address);
        if (!now.equals(before)) {
            ephemeral =
                    now.map(instance -> ephemeral.with(address, instance))
                            .orElseGet(() -> ephemeral.without(address));
            healthyEphemeral += healthy(now) - healthy(before);
        }
    }

    private static int healthy(Optional<Instance> instance) {
        return instance.filter(Instance::healthy).isPresent() ? 1 : 0;
    }

    /** Returns all visible instances. */
    InstanceList list() {
        return InstanceList.of(ephemeral, persistent, healthyEphemeral + healthyPersistent);
    }

    /** Returns the persistent instances together with the given ephemeral ones. */
    InstanceList list(List<Instance> published) {
        return InstanceList.of(published, persistent, healthyPersistent);
    }
}
