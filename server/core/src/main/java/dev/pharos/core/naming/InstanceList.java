package dev.pharos.core.naming;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ClientId;
import java.util.AbstractList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An immutable list of the instances of a service. Ephemeral instances come before persistent
 * instances, and clients get them in this order. Successive lists of a service share their
 * unchanged parts.
 */
public final class InstanceList extends AbstractList<Instance> {
    /**
     * The ephemeral instances in the order of registration, if they all come from one client.
     * Otherwise this list is empty, and {@link #ephemeral} holds them.
     */
    private final List<Instance> published;

    /**
     * The ephemeral instances by address, if they come from several clients. Otherwise this map is
     * empty, and {@link #published} holds them.
     */
    private final ImmutableTreeMap<Instance.Address, Instance> ephemeral;

    private final ImmutableTreeMap<ClientId, Instance> persistent;
    private final int healthy;

    /**
     * The instances that differ between two lists.
     *
     * @param before the removed and changed instances, as they are in the earlier list
     * @param after the added and changed instances, as they are in the later list
     */
    public record Difference(
            Map<Instance.Address, Instance> before, Map<Instance.Address, Instance> after) {}

    private InstanceList(
            List<Instance> published,
            ImmutableTreeMap<Instance.Address, Instance> ephemeral,
            ImmutableTreeMap<ClientId, Instance> persistent,
            int healthy) {
        this.published = published;
        this.ephemeral = ephemeral;
        this.persistent = persistent;
        this.healthy = healthy;
    }

    public static InstanceList of(List<Instance> instances) {
        return instances instanceof InstanceList same
                ? same
                : of(List.copyOf(instances), ImmutableTreeMap.empty(), 0);
    }

    /**
     * Creates a list whose ephemeral instances come from a single client.
     *
     * @param healthy the number of healthy persistent instances
     */
    public static InstanceList of(
            List<Instance> published,
            ImmutableTreeMap<ClientId, Instance> persistent,
            int healthy) {
        int all = healthy;
        for (Instance instance : published) {
            all += instance.healthy() ? 1 : 0;
        }
        return new InstanceList(published, ImmutableTreeMap.empty(), persistent, all);
    }

    /**
     * Creates a list whose ephemeral instances come from several clients.
     *
     * @param healthy the total number of healthy instances
     */
    public static InstanceList of(
            ImmutableTreeMap<Instance.Address, Instance> ephemeral,
            ImmutableTreeMap<ClientId, Instance> persistent,
            int healthy) {
        return new InstanceList(List.of(), ephemeral, persistent, healthy);
    }

    /** Returns the number of healthy instances. */
    public int healthy() {
        return healthy;
    }

    @Override
    public int size() {
        return published.size() + ephemeral.size() + persistent.size();
    }

    @Override
    public Instance get(int index) {
        int first = published.size() + ephemeral.size();
        if (index >= first) {
            return persistent.values().get(index - first);
        }
        return published.isEmpty() ? ephemeral.values().get(index) : published.get(index);
    }

    @Override
    public Iterator<Instance> iterator() {
        Iterator<Instance> first =
                published.isEmpty() ? ephemeral.values().iterator() : published.iterator();
        return persistent.isEmpty()
                ? first
                : new Concatenation(first, persistent.values().iterator());
    }

    private record Concatenation(Iterator<Instance> first, Iterator<Instance> second)
            implements Iterator<Instance> {
        @Override
        public boolean hasNext() {
            return first.hasNext() || second.hasNext();
        }

        @Override
        public Instance next() {
            return first.hasNext() ? first.next() : second.next();
        }
    }

    /**
     * Finds the instance at an address. The search is linear if all ephemeral instances come from
     * one client, and takes O(log n) otherwise.
     */
    public Optional<Instance> find(String ip, int port, String cluster) {
        for (Instance instance : published) {
            if (instance.isAt(ip, port, cluster)) {
                return Optional.of(instance);
            }
        }
        Optional<Instance> found =
                ephemeral.isEmpty()
                        ? Optional.empty()
                        : ephemeral.get(new Instance.Address(ip, port, cluster));
        return found.isPresent() || persistent.isEmpty()
                ? found
                : persistent
                        .get(ClientId.address(ip, port, false))
                        .filter(instance -> instance.isAt(ip, port, cluster));
    }

    /**
     * Finds an ephemeral instance by IP address and port, in any cluster. This is as fast as {@link
     * #find}.
     */
    public Optional<Instance> findEphemeral(String ip, int port) {
        return Stream.concat(
                        published.stream(),
                        ephemeral.ceiling(new Instance.Address(ip, port, "")).stream())
                .filter(Instance::ephemeral)
                .filter(instance -> instance.ip().equals(ip) && instance.port() == port)
                .findFirst();
    }

    /**
     * Quickly checks whether a later list has the same instances. False means that the lists may
     * differ.
     */
    boolean sharesAllWith(InstanceList later) {
        return ephemeral.isKnownSame(later.ephemeral)
                && persistent.isKnownSame(later.persistent)
                && published.equals(later.published);
    }

    /** Compares this list with a later list of the same service. */
    public Difference differenceTo(InstanceList later) {
        Map<Instance.Address, Instance> before = new LinkedHashMap<>();
        Map<Instance.Address, Instance> after = new LinkedHashMap<>();
        published.forEach(instance -> before.put(instance.address(), instance));
        later.published.forEach(instance -> after.put(instance.address(), instance));
        ephemeral.compare(later.ephemeral, before::put, after::put);
        persistent.compare(
                later.persistent,
                (_, instance) -> before.put(instance.address(), instance),
                (_, instance) -> after.put(instance.address(), instance));
        return new Difference(before, after);
    }
}
