package dev.pharos.core.naming;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.memory.MemoryTotal;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.NamingState.Registrations.Registration;
import dev.pharos.core.naming.NamingState.Registrations.ServiceRegistrations;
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
 * The ephemeral instances of a {@link NamingState}, indexed by client and by service.
 *
 * <p>After this node restarts, it restores the instances from a snapshot, and their clients must
 * confirm them. An HTTP client confirms its instances with its next heartbeat. If no heartbeat
 * arrives, the instances expire after the usual timeout, counted from the restart. A gRPC client
 * opens a new connection and registers the same addresses again, which removes the instances of its
 * old connection.
 *
 * <p>Normally, instances are removed as soon as their connection ends. They are kept for a few more
 * seconds in two cases where the client is likely to come back: if the client had only just
 * reconnected, and if it was asked to move to another node.
 */
public final class EphemeralServices {
    /**
     * How long instances are kept if a client reconnects and then quickly disconnects again. This
     * can happen after a node fails. The time allows the Java client to register again, which it
     * tries every 3 s.
     */
    private static final long RETURN_MILLIS = 6_000;

    /**
     * How long instances are kept for a client that was asked to move to another node. The move can
     * take several attempts, because a proxy may route the client back to its old node.
     */
    private static final long MOVE_MILLIS = 10_000;

    /**
     * The maximum number of registrations that one check for expired instances may change. If more
     * have expired, the check is split into steps, so that other commands can run between the
     * steps.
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

    /**
     * An index of registrations by instance address. It contains only registrations that lost their
     * connection when this node restarted or another node failed.
     */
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

        List<ClientId> at(ServiceName name, List<Instance.Address> places) {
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

    Outcome apply(EphemeralCommand command) {
        switch (command) {
            case Register register -> register(register);
            case Deregister deregister -> {
                withdraw(deregister.client(), deregister.service(), false);
                removeOrphans(deregister.service(), deregister.earlierAddresses());
            }
            case Renew renew -> {
                return renew(renew);
            }
            case Disconnect disconnect ->
                    servicesOf(disconnect.client(), disconnect.after())
                            .limit(disconnect.max())
                            .toList()
                            .forEach(name -> endConnection(disconnect, name));
            case Sweep sweep -> sweep(sweep.atMillis());
        }
        return Outcome.DONE;
    }

    /**
     * Returns the services for which a client has registered instances, in sorted order. If {@code
     * after} is present, the result starts after that service.
     */
    Stream<ServiceName> servicesOf(ClientId client, Optional<ServiceName> after) {
        TreeSet<ServiceName> names = servicesByClient.getOrDefault(client, new TreeSet<>());
        return after.map(last -> names.tailSet(last, false).stream()).orElseGet(names::stream);
    }

    List<ServiceRegistrations> registrations() {
        return services.values().stream()
                .filter(service -> !service.ephemeral.isEmpty())
                .map(service -> new ServiceRegistrations(service.name, service.registrations()))
                .toList();
    }

    private ClientRegistration of(Registration registration, long heardMillis) {
        lastOrder = Math.max(lastOrder, registration.order());
        return new ClientRegistration(
                registration.instances(),
                registration.sendsHeartbeats(),
                registration.order(),
                heardMillis);
    }

    /** Sets the listener that is notified when a command changes ephemeral instances. */
    public void setListener(NamingState.RegistrationListener others) {
        registrationListener = others;
    }

    /**
     * Skips {@code more} sequence numbers for registrations. Call this after a restart.
     *
     * <p>If two registrations have the same address, the higher number wins. Other nodes kept
     * counting while this node was down. Without the skip, a new registration on this node could
     * lose to an older registration on another node.
     */
    public void skipOrders(long more) {
        lastOrder += more;
    }

    /**
     * Ensures that future registrations get a sequence number above {@code order}, even if the
     * registration with that number no longer exists.
     */
    public void raiseOrder(long order) {
        lastOrder = Math.max(lastOrder, order);
    }

    /** Starts the grace period during which registrations from before the restart are kept. */
    public void keepRestored(GracePeriod grace) {
        restartGrace = grace;
        restoredUntilMillis = grace.endMillis(ClientRegistration.NEVER);
    }

    /**
     * Returns whether the grace period after the restart has been extended because clients are
     * still reconnecting.
     */
    public boolean isRestartGraceProlonged(long nowMillis) {
        return nowMillis >= restartGrace.endMillis(ClientRegistration.NEVER)
                && nowMillis < restoredUntilMillis
                && !orphans.isEmpty();
    }

    /** Returns when a client last registered again after its node had failed or restarted. */
    public long lastReturnMillis() {
        return lastReturnMillis;
    }

    /**
     * Extends the grace period if this registration comes from a client whose node has failed or
     * restarted. During the grace period, the old instances of such clients stay listed. When one
     * client comes back, more clients are probably about to follow.
     *
     * <p>An ordinary reconnect does not extend the period. Otherwise one unstable client could keep
     * all dead instances listed forever.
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
     * Until {@code endMillis}, an instance without heartbeats is only marked as unhealthy, and is
     * not removed. Used after a network partition, when other nodes may still report heartbeats for
     * the instance. The time uses the same clock as {@link EphemeralCommand#atMillis}.
     */
    public void keepSilentUntil(long endMillis) {
        silentUntilMillis = endMillis;
    }

    /** Returns the registration of a client for a service. */
    public Optional<Registration> findRegistration(ServiceName name, ClientId client) {
        return find(name, client).map(registration -> registration.toRegistration(client));
    }

    /**
     * Stores a registration that was replicated from another node. Does not notify the registration
     * listener. The time is on the clock of {@link EphemeralCommand#atMillis}.
     */
    public void adoptRemote(
            ServiceName name,
            Registration registration,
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

    /** Removes a registration that another node has removed. Does not notify the listener. */
    public void dropRemote(ServiceName name, ClientId client) {
        removeRegistration(name, client);
    }

    /**
     * Sets the clients whose heartbeats this node checks. For each client that is new to this set,
     * the heartbeat timeout starts again.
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
     * Restarts all heartbeat timeouts. Call this after a period in which heartbeats could not
     * arrive. The time is on the clock of {@link EphemeralCommand#atMillis}.
     */
    public void restartTimeouts(long atMillis) {
        for (ServiceState service : services.values()) {
            for (ClientRegistration registration : service.ephemeral.values()) {
                registration.lastHeardMillis = Math.max(registration.lastHeardMillis, atMillis);
            }
        }
    }

    /**
     * Returns whether the client has sent a heartbeat directly to this node, and that heartbeat has
     * not timed out yet.
     */
    public boolean isAliveHere(ServiceName name, ClientId client, long nowMillis) {
        ServiceState service = services.get(name);
        ClientRegistration registration = service == null ? null : service.ephemeral.get(client);
        return service != null
                && registration != null
                && registration.isAliveHere(service, nowMillis);
    }

    /**
     * Returns whether no heartbeat has arrived from an address since {@code sinceMillis}. A restart
     * of the heartbeat timeout counts as a heartbeat.
     */
    public boolean isSilentSince(ServiceName name, ClientId client, long sinceMillis) {
        return find(name, client)
                .filter(registration -> registration.lastHeardMillis < sinceMillis)
                .isPresent();
    }

    /**
     * Returns whether the connection that made a registration has ended. Such a registration is
     * replaced as soon as any client registers the same address.
     */
    public boolean isOrphaned(ServiceName name, ClientId client) {
        return find(name, client).filter(ClientRegistration::isOrphaned).isPresent();
    }

    private Optional<ClientRegistration> find(ServiceName name, ClientId client) {
        return Optional.ofNullable(services.get(name))
                .flatMap(service -> Optional.ofNullable(service.ephemeral.get(client)));
    }

    /** Returns the number of distinct addresses on this node that send heartbeats. */
    public int heartbeatClients() {
        return Math.toIntExact(
                servicesByClient.keySet().stream().filter(ClientId::isEphemeralAddress).count());
    }

    /**
     * Returns the visible registrations of all clients. Clients are ordered by the time of their
     * first registration.
     */
    public List<PublishedService> published() {
        List<PublishedService> published = new ArrayList<>();
        for (var entry : servicesByClient.entrySet()) {
            ClientId client = entry.getKey();
            for (ServiceName name : entry.getValue()) {
                find(name, client)
                        .filter(one -> !one.hidden)
                        .map(
                                one ->
                                        new PublishedService(
                                                client, name, one.instances, one.lastHeardMillis))
                        .ifPresent(published::add);
            }
        }
        return published;
    }

    private ServiceState service(ServiceName name) {
        ServiceState service = services.computeIfAbsent(name, _ -> new ServiceState(name, total));
        service.removed = false;
        return service;
    }

    private void register(Register register) {
        if (register.instances().isEmpty()) {
            withdraw(register.client(), register.service(), false);
            return;
        }
        ServiceState service = service(register.service());
        register.instances().forEach(one -> service.idleSinceMillis.remove(one.address()));
        ClientRegistration known = service.ephemeral.get(register.client());
        if (known != null && isRepeated(service, known, register)) {
            known.lastHeardMillis = register.atMillis();
            known.lastContactMillis = register.atMillis();
            return;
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
        if (!orphans.isEmpty() && removeOrphans(service.name, addresses(register.instances()))) {
            registration.reconnectedMillis = register.atMillis();
        }
    }

    /**
     * Returns whether a gRPC client only repeats its current registration, which then need not be
     * replicated. Returns false if another client has registered one of the same addresses.
     *
     * <p>Also returns false for HTTP clients. Their repeated registration counts as a heartbeat, so
     * other nodes need it to keep the instance alive.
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
        return orphans.at(service.name, addresses(instances)).stream()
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
        if (!isSame || service.isShared(registration)) {
            changed.add(service.name);
        }
    }

    /**
     * Removes a registration whose connection has ended. If the client is expected to reconnect,
     * keeps the registration briefly instead.
     */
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
     * Removes the instances at these addresses whose connection has ended. Returns whether any
     * instance was removed.
     */
    private boolean removeOrphans(ServiceName name, List<Instance.Address> addresses) {
        ServiceState service = services.get(name);
        if (service == null || orphans.isEmpty()) {
            return false;
        }
        TreeSet<Instance.Address> gone = new TreeSet<>(addresses);
        List<ClientId> clients = orphans.at(name, addresses);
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

    private Outcome renew(Renew renew) {
        ServiceState service = services.get(renew.service());
        ClientRegistration registration =
                service == null ? null : service.ephemeral.get(renew.client());
        if (service == null || registration == null) {
            return new Outcome.Refused(
                    new Fault.NotFound(new Phrase("instance of"), renew.client().value()));
        }
        registration.lastHeardMillis = Math.max(registration.lastHeardMillis, renew.atMillis());
        registration.lastContactMillis = registration.lastHeardMillis;
        registration.unconfirmed = false;
        if (service.setHealthy(renew.client(), registration, true)) {
            changed.add(renew.service());
            registrationListener.changed(renew.service(), renew.client(), false);
        }
        return Outcome.DONE;
    }

    /**
     * Returns whether the last check for expired instances handled all of them. The check stops
     * early after {@link #CHANGES_MAX} changes.
     */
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
     * Returns whether the registration of an ended connection is obsolete, because its client has
     * reconnected and registered the same instances again.
     *
     * <p>Normally, the new registration removes the old registration at once. Both exist only if
     * the client's new node did not yet know about the disconnect.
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

    private static List<Instance.Address> addresses(List<Instance> instances) {
        return instances.stream().map(Instance::address).toList();
    }
}
