package dev.pharos.core.naming.state;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** An index by instance address of the registrations whose connection has ended or is silent. */
final class OrphanedConnections {
    private final TreeMap<ServiceName, TreeMap<Instance.Address, TreeSet<ClientId>>> all =
            new TreeMap<>();

    boolean isEmpty() {
        return all.isEmpty();
    }

    void add(ServiceName name, ClientId client, List<Instance> instances) {
        var addresses = all.computeIfAbsent(name, _ -> new TreeMap<>());
        for (Instance instance : instances) {
            addresses.computeIfAbsent(instance.address(), _ -> new TreeSet<>()).add(client);
        }
    }

    void remove(ServiceName name, ClientId client, List<Instance> instances) {
        var addresses = all.get(name);
        if (addresses == null) {
            return;
        }
        for (Instance instance : instances) {
            TreeSet<ClientId> there = addresses.get(instance.address());
            if (there != null && there.remove(client) && there.isEmpty()) {
                addresses.remove(instance.address());
            }
        }
        if (addresses.isEmpty()) {
            all.remove(name);
        }
    }

    List<ClientId> at(ServiceName name, List<Instance.Address> places) {
        var addresses = all.getOrDefault(name, new TreeMap<>());
        TreeSet<ClientId> clients = new TreeSet<>();
        for (Instance.Address place : places) {
            clients.addAll(addresses.getOrDefault(place, new TreeSet<>()));
        }
        return List.copyOf(clients);
    }
}
