package dev.pharos.core.naming;

import dev.pharos.core.memory.MemoryTotal;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Ephemeral instances of a {@link NamingState}, by client and service.
 *
 * <p>After a restart, the instances of a snapshot are unconfirmed until their clients respond. A
 * client with heartbeats confirms its instances by the next one; without any, they expire after the
 * usual timeout, counted from the restart. A gRPC client returns with a new connection: when it
 * registers the same addresses again, the instances of its old connection are removed. Since such a
 * client may reconnect once more right away, the instances of its first new connection are kept for
 * a moment after it ends. So are those of a client that was asked to move to another node.
 */
public final class EphemeralServices {
    /**
     * Time that a client whose node is gone may take from its first new connection until it has
     * registered over a second one; nacos-client checks that every 3 s. Unit: milliseconds.
     */
    private static final long RETURN_MILLIS = 6_000;

    /**
     * The same for a client that was asked to move, which a proxy may lead back a few times. Unit:
     * milliseconds.
     */
    private static final long MOVE_MILLIS = 10_000;

    /**
     * Limit of changes in one sweep; a larger one is done in steps, so that other commands are
     * applied in between.
     */
    private static final int CHANGES_MAX = 500;

    private final SizedMap<ServiceName, ServiceState> services;
    private final Set<ServiceName> changed;
    private final MemoryTotal total;
    private final boolean removesExpired;
    private final Map<ClientId, TreeSet<ServiceName>> servicesByClient = new LinkedHashMap<>();
    private final OrphanedConnections orphans = new OrphanedConnections();
    private NamingState.RegistrationListener registrationListener = (_, _, _) -> {};
    private Predicate<ClientId> ownedClients = _ -> true;
    private long lastOrder;
    private int sweptChanges;
    private GracePeriod restartGrace = new GracePeriod(ClientRegistration.NEVER, 0);
    private long restoredUntilMillis = Long.MIN_VALUE;
    private long lastReturnMillis = ClientRegistration.NEVER;
    private long silentUntilMillis = Long.MIN_VALUE;

    /** Registrations whose connections ended with a restart or with another node, by address. */
    private static final class OrphanedConnections {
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

        List<ClientId> at(ServiceName name, Set<Instance.Address> places) {
            var addresses = all.getOrDefault(name, new TreeMap<>());
            TreeSet<ClientId> clients = new TreeSet<>();
            for (Instance.Address place : places) {
                clients.addAll(addresses.getOrDefault(place, new TreeSet<>()));
            }
            return List.copyOf(clients);
        }
    }

    EphemeralServices(
            SizedMap<ServiceName, ServiceState> services,
            Set<ServiceName> changed,
            MemoryTotal total,
            boolean removesExpired) {
        this.services = services;
        this.changed = changed;
        this.total = total;
        this.removesExpired = removesExpired;
    }

    NamingOutcome apply(EphemeralCommand command) {
        return switch (command) {
            case Register register -> register(register);
            case Deregister deregister -> {
                withdraw(deregister.client(), deregister.service(), false);
                removeOrphans(deregister.service(), deregister.earlierAddresses());
                yield NamingOutcome.DONE;
            }
            case Renew renew -> renew(renew);
            case Disconnect disconnect -> {
                servicesOf(disconnect.client(), disconnect.after())
                        .limit(disconnect.max())
                        .toList()
                        .forEach(name -> endConnection(disconnect, name));
                yield NamingOutcome.DONE;
            }
            case Sweep sweep -> {
                sweep(sweep.atMillis());
                yield NamingOutcome.DONE;
            }
        };
    }

    /**
     * Returns the services for which a client has registered instances, in order; only those that
     * follow {@code after}, if it is present.
     */
    Stream<ServiceName> servicesOf(ClientId client, Optional<ServiceName> after) {
        TreeSet<ServiceName> names = servicesByClient.getOrDefault(client, new TreeSet<>());
        return after.map(last -> names.tailSet(last, false).stream()).orElseGet(names::stream);
    }

    List<NamingState.Registrations.ServiceRegistrations> registrations() {
        return services.values().stream()
                .filter(service -> !service.ephemeral.isEmpty())
                .map(
                        service ->
                                new NamingState.Registrations.ServiceRegistrations(
                                        service.name, service.registrations()))
                .toList();
    }

    private ClientRegistration of(
            NamingState.Registrations.Registration registration, long heardMillis) {
        lastOrder = Math.max(lastOrder, registration.order());
        return new ClientRegistration(
                registration.instances(),
                registration.sendsHeartbeats(),
                registration.order(),
                heardMillis);
    }

    /** Sets the listener for changes of ephemeral instances by commands. */
    public void setListener(NamingState.RegistrationListener others) {
        registrationListener = others;
    }

    /** Leaves a gap in the order of registrations, because some may be missing here. */
    public void skipOrders(long more) {
        lastOrder += more;
    }

    /**
     * Makes further registrations newer than {@code order}, even if that registration no longer
     * exists.
     */
    public void raiseOrder(long order) {
        lastOrder = Math.max(lastOrder, order);
    }

    /** Begins the time for which registrations from before the restart are kept. */
    public void keepRestored(GracePeriod grace) {
        restartGrace = grace;
        restoredUntilMillis = grace.endMillis(ClientRegistration.NEVER);
    }

    /** Returns whether instances from before the restart are kept only because clients return. */
    public boolean isRestartGraceProlonged(long nowMillis) {
        return nowMillis >= restartGrace.endMillis(ClientRegistration.NEVER)
                && nowMillis < restoredUntilMillis
                && !orphans.isEmpty();
    }

    /** Returns when a client of a lost node has last registered again, at any node. */
    public long lastReturnMillis() {
        return lastReturnMillis;
    }

    /**
     * Notes a return if these instances replace some whose connection was lost with its node. Other
     * reconnects do not count: one client that flaps would keep every dead instance listed.
     */
    private void noteReturn(ServiceState service, List<Instance> instances, long atMillis) {
        if (orphansAt(service, instances).allMatch(orphan -> orphan.disconnected)) {
            return;
        }
        lastReturnMillis = Math.max(lastReturnMillis, atMillis);
        if (atMillis < restoredUntilMillis) {
            restoredUntilMillis = restartGrace.endMillis(lastReturnMillis);
        }
    }

    /**
     * Sets the time until which instances without heartbeats stay, unhealthy: other nodes may have
     * received heartbeats and not forwarded them yet. Unit: milliseconds of the commands' clock.
     */
    public void keepSilentUntil(long endMillis) {
        silentUntilMillis = endMillis;
    }

    /** Returns the registration of a client for a service. */
    public Optional<NamingState.Registrations.Registration> findRegistration(
            ServiceName name, ClientId client) {
        return find(name, client)
                .map(
                        registration ->
                                new NamingState.Registrations.Registration(
                                        client,
                                        registration.sendsHeartbeats,
                                        registration.instances,
                                        registration.order));
    }

    /**
     * Takes over a registration from another node. Like {@link #dropRemote}, does not notify the
     * listener. Unit: milliseconds of the commands' clock.
     */
    public void adoptRemote(
            ServiceName name,
            NamingState.Registrations.Registration registration,
            NamingState.RegistrationStatus visibility,
            long atMillis) {
        ServiceState service = service(name);
        ClientRegistration adopted = of(registration, atMillis);
        adopted.unconfirmed = visibility.unconfirmed();
        adopted.disconnected = visibility.disconnected();
        adopted.hidden = visibility.hidden();
        adopted.owned =
                adopted.sendsHeartbeats
                        ? ownedClients.test(registration.client())
                        : visibility.owned();
        find(name, registration.client())
                .ifPresent(before -> adopted.lastContactMillis = before.lastContactMillis);
        publish(service, registration.client(), adopted);
        if (!adopted.unconfirmed) {
            noteReturn(service, adopted.instances, atMillis);
        }
    }

    /** Drops a registration that was removed at another node. */
    public void dropRemote(ServiceName name, ClientId client) {
        removeRegistration(name, client);
    }

    /**
     * Sets the addresses that this node checks for heartbeats. The timeouts of newly assigned ones
     * start anew.
     */
    public void setOwned(Predicate<ClientId> clients, long atMillis) {
        ownedClients = clients;
        for (ServiceState service : services.values()) {
            service.ephemeral.forEach(
                    (client, registration) -> {
                        boolean now =
                                registration.sendsHeartbeats
                                        ? ownedClients.test(client)
                                        : registration.owned;
                        if (now && !registration.owned) {
                            registration.lastHeardMillis = atMillis;
                        }
                        registration.owned = now;
                    });
        }
    }

    /**
     * Restarts all heartbeat timeouts, because no heartbeat could arrive for a while. Unit:
     * milliseconds of the commands' clock.
     */
    public void restartTimeouts(long atMillis) {
        for (ServiceState service : services.values()) {
            for (ClientRegistration registration : service.ephemeral.values()) {
                registration.lastHeardMillis = Math.max(registration.lastHeardMillis, atMillis);
            }
        }
    }

    /**
     * Returns whether this node itself has received a heartbeat so recently that the address must
     * be healthy.
     */
    public boolean isAliveHere(ServiceName name, ClientId client, long nowMillis) {
        ServiceState service = services.get(name);
        ClientRegistration registration = service == null ? null : service.ephemeral.get(client);
        return service != null
                && registration != null
                && registration.isAliveHere(service, nowMillis);
    }

    /**
     * Returns whether no heartbeat of an address has arrived, and its timeout was not restarted,
     * since {@code sinceMillis}.
     */
    public boolean isSilentSince(ServiceName name, ClientId client, long sinceMillis) {
        return find(name, client)
                .filter(registration -> registration.lastHeardMillis < sinceMillis)
                .isPresent();
    }

    /**
     * Returns whether the client's connection has ended, so that a client that registers the same
     * address takes it over.
     */
    public boolean isOrphaned(ServiceName name, ClientId client) {
        return find(name, client).filter(ClientRegistration::isOrphaned).isPresent();
    }

    private Optional<ClientRegistration> find(ServiceName name, ClientId client) {
        return Optional.ofNullable(services.get(name))
                .flatMap(service -> Optional.ofNullable(service.ephemeral.get(client)));
    }

    /** Returns the number of addresses on this node that send heartbeats, each counted once. */
    public int heartbeatClients() {
        return Math.toIntExact(
                servicesByClient.keySet().stream().filter(ClientId::isEphemeralAddress).count());
    }

    /** Returns what each client has registered, in the order of their first registrations. */
    public List<PublishedService> published() {
        List<PublishedService> published = new ArrayList<>();
        servicesByClient.forEach(
                (client, names) -> {
                    for (ServiceName name : names) {
                        find(name, client)
                                .map(
                                        registration ->
                                                new PublishedService(
                                                        client,
                                                        name,
                                                        registration.instances,
                                                        registration.lastHeardMillis))
                                .ifPresent(published::add);
                    }
                });
        return published;
    }

    private ServiceState service(ServiceName name) {
        ServiceState service = services.computeIfAbsent(name, _ -> new ServiceState(name, total));
        service.removed = false;
        return service;
    }

    private NamingOutcome register(Register register) {
        if (register.instances().isEmpty()) {
            withdraw(register.client(), register.service(), false);
            return NamingOutcome.DONE;
        }
        ServiceState service = service(register.service());
        register.instances().forEach(one -> service.idleSinceMillis.remove(one.address()));
        ClientRegistration known = service.ephemeral.get(register.client());
        if (known != null && isRepeated(service, known, register)) {
            known.lastHeardMillis = register.atMillis();
            known.lastContactMillis = register.atMillis();
            return NamingOutcome.DONE;
        }
        ClientRegistration registration =
                new ClientRegistration(
                        register.instances(),
                        register.sendsHeartbeats(),
                        ++lastOrder,
                        register.atMillis());
        registration.lastContactMillis = register.atMillis();
        registration.owned = !register.sendsHeartbeats() || ownedClients.test(register.client());
        publish(service, register.client(), registration);
        registrationListener.changed(service.name, register.client(), false);
        noteReturn(service, register.instances(), register.atMillis());
        if (!orphans.isEmpty()
                && removeOrphans(
                        service.name,
                        register.instances().stream().map(Instance::address).toList())) {
            registration.reconnectedMillis = register.atMillis();
        }
        return NamingOutcome.DONE;
    }

    /**
     * Returns whether a connection repeats its registration, and no other client has one at these
     * addresses; then other nodes need not hear of it. An address with heartbeats always registers
     * anew, because another node may be removing it.
     */
    private boolean isRepeated(ServiceState service, ClientRegistration known, Register register) {
        return !register.sendsHeartbeats()
                && !known.sendsHeartbeats
                && known.owned
                && !known.unconfirmed
                && !known.hidden
                && known.instances.equals(register.instances())
                && !service.isShared(known)
                && orphansAt(service, known.instances).findAny().isEmpty();
    }

    private Stream<ClientRegistration> orphansAt(ServiceState service, List<Instance> instances) {
        if (orphans.isEmpty()) {
            return Stream.empty();
        }
        TreeSet<Instance.Address> addresses = new TreeSet<>();
        instances.forEach(instance -> addresses.add(instance.address()));
        return orphans.at(service.name, addresses).stream()
                .flatMap(client -> Stream.ofNullable(service.ephemeral.get(client)));
    }

    /**
     * Stores a registration. Unchanged instances are reused, so that they take no additional
     * memory.
     */
    private void publish(ServiceState service, ClientId client, ClientRegistration registration) {
        ClientRegistration known = service.ephemeral.get(client);
        boolean isSame = known != null && known.looksLike(registration);
        if (known != null && isSame) {
            registration.instances = known.instances;
        }
        ClientRegistration before = service.putRegistration(client, registration);
        if (before == null) {
            servicesByClient.computeIfAbsent(client, _ -> new TreeSet<>()).add(service.name);
        } else if (before.isOrphaned()) {
            orphans.remove(service.name, client, before.instances);
        }
        if (before != null) {
            registration.reconnectedMillis =
                    Math.max(registration.reconnectedMillis, before.reconnectedMillis);
            registration.keptUntilMillis =
                    Math.max(registration.keptUntilMillis, before.keptUntilMillis);
        }
        if (registration.isOrphaned()) {
            orphans.add(service.name, client, registration.instances);
        }
        if (isSame && !service.isShared(registration)) {
            return;
        }
        changed.add(service.name);
    }

    /** Removes a registration whose connection has ended, unless its client is expected back. */
    private void endConnection(Disconnect disconnect, ServiceName name) {
        ServiceState service = service(name);
        ClientRegistration registration = service.ephemeral.get(disconnect.client());
        if (registration == null
                || (!disconnect.moves()
                        && disconnect.atMillis() - registration.reconnectedMillis
                                >= RETURN_MILLIS)) {
            withdraw(disconnect.client(), name, false);
            return;
        }
        ClientRegistration remaining = registration.withInstances(registration.instances);
        remaining.unconfirmed = true;
        remaining.disconnected = true;
        remaining.keptUntilMillis =
                disconnect.atMillis() + (disconnect.moves() ? MOVE_MILLIS : RETURN_MILLIS);
        publish(service, disconnect.client(), remaining);
        registrationListener.changed(name, disconnect.client(), false);
    }

    /** Removes a registration and notifies the listener. */
    private void withdraw(ClientId client, ServiceName name, boolean silent) {
        if (removeRegistration(name, client)) {
            registrationListener.changed(name, client, silent);
        }
    }

    private boolean removeRegistration(ServiceName name, ClientId client) {
        ServiceState service = services.get(name);
        ClientRegistration before = service == null ? null : service.removeRegistration(client);
        if (before == null) {
            return false;
        }
        if (before.isOrphaned()) {
            orphans.remove(name, client, before.instances);
        }
        if (!before.hidden) {
            changed.add(name);
        }
        TreeSet<ServiceName> names = servicesByClient.get(client);
        if (names != null && names.remove(name) && names.isEmpty()) {
            servicesByClient.remove(client);
        }
        return true;
    }

    /**
     * Removes what ended connections had registered at these addresses, because their clients have
     * returned. Returns whether there was any.
     */
    private boolean removeOrphans(ServiceName name, List<Instance.Address> addresses) {
        ServiceState service = services.get(name);
        if (service == null || orphans.isEmpty()) {
            return false;
        }
        TreeSet<Instance.Address> gone = new TreeSet<>(addresses);
        List<ClientId> clients = orphans.at(name, gone);
        for (ClientId client : clients) {
            ClientRegistration before = service.ephemeral.get(client);
            if (before != null) {
                removeAddresses(service, client, before, gone);
            }
        }
        return !clients.isEmpty();
    }

    private void removeAddresses(
            ServiceState service,
            ClientId client,
            ClientRegistration before,
            Set<Instance.Address> gone) {
        List<Instance> others =
                before.instances.stream().filter(one -> !gone.contains(one.address())).toList();
        if (others.isEmpty()) {
            withdraw(client, service.name, false);
        } else {
            publish(service, client, before.withInstances(others));
            registrationListener.changed(service.name, client, false);
        }
    }

    private NamingOutcome renew(Renew renew) {
        ServiceState service = services.get(renew.service());
        ClientRegistration registration =
                service == null ? null : service.ephemeral.get(renew.client());
        if (service == null || registration == null) {
            return new NamingOutcome.Refused(
                    new Fault.NotFound("instance of", renew.client().value()));
        }
        registration.lastHeardMillis = Math.max(registration.lastHeardMillis, renew.atMillis());
        registration.lastContactMillis = registration.lastHeardMillis;
        registration.unconfirmed = false;
        if (service.setHealthy(renew.client(), registration, true)) {
            changed.add(renew.service());
            registrationListener.changed(renew.service(), renew.client(), false);
        }
        return NamingOutcome.DONE;
    }

    /** Returns whether the last sweep was complete. */
    boolean isSweepComplete() {
        return sweptChanges < CHANGES_MAX;
    }

    private void sweep(long nowMillis) {
        record Expired(ClientId client, ServiceName name, boolean sentHeartbeats) {}
        sweptChanges = 0;
        List<Expired> expired = new ArrayList<>();
        for (ServiceState service : services.values()) {
            service.ephemeral.forEach(
                    (client, registration) -> {
                        if (!registration.owned || registration.hidden || !isSweepComplete()) {
                            return;
                        }
                        if (isExpired(service, registration, nowMillis)) {
                            sweptChanges++;
                            expired.add(
                                    new Expired(
                                            client, service.name, registration.sendsHeartbeats));
                        } else if (registration.status(service, nowMillis)
                                        != HeartbeatPolicy.Status.HEALTHY
                                && service.setHealthy(client, registration, false)) {
                            sweptChanges++;
                            changed.add(service.name);
                            registrationListener.changed(service.name, client, false);
                        }
                    });
        }
        expired.forEach(gone -> withdraw(gone.client(), gone.name(), gone.sentHeartbeats()));
    }

    private boolean isExpired(
            ServiceState service, ClientRegistration registration, long nowMillis) {
        if (registration.unconfirmed && nowMillis < keptUntilMillis(registration)) {
            return isTakenOver(service, registration);
        }
        if (!registration.sendsHeartbeats) {
            return registration.unconfirmed;
        }
        return removesExpired
                && nowMillis >= silentUntilMillis
                && registration.status(service, nowMillis) == HeartbeatPolicy.Status.EXPIRED;
    }

    private long keptUntilMillis(ClientRegistration left) {
        return left.keptUntilMillis == ClientRegistration.NEVER
                ? restoredUntilMillis
                : left.keptUntilMillis;
    }

    /**
     * Returns whether the client of an ended connection has registered all addresses again at a
     * node that did not know of that end yet, and so did not remove them.
     */
    private static boolean isTakenOver(ServiceState service, ClientRegistration left) {
        if (left.keptUntilMillis == ClientRegistration.NEVER || !service.isShared(left)) {
            return false;
        }
        return service.ephemeral.values().stream()
                .anyMatch(
                        other ->
                                other.order > left.order
                                        && !other.unconfirmed
                                        && !other.sendsHeartbeats
                                        && other.looksLike(left));
    }
}
