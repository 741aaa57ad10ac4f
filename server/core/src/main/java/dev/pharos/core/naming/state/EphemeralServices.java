package dev.pharos.core.naming.state;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.contact.ClientInfo;
import dev.pharos.core.contact.ClientInfo.Kind;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.contact.Loss;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.memory.MemoryTotal;
import dev.pharos.core.memory.SizedMap;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Deregister;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.core.naming.SilentClient;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
import dev.pharos.core.naming.state.NamingState.Registrations.ServiceRegistrations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ephemeral instances of a {@link NamingState}, indexed by client and by service.
 *
 * <p>If a connection is silent, ends without an orderly close, or its node fails, its registrations
 * become <i>orphans</i>. An orphan is removed when a new connection registers the same address.
 * Until then, {@link ExpiryCheck} decides how long the orphan stays listed.
 */
public final class EphemeralServices {

    private final SizedMap<ServiceName, ServiceState> services;
    private final Set<ServiceName> changed;
    private final MemoryTotal total;
    private final RetentionRule rule;
    private final Map<ClientId, TreeSet<ServiceName>> servicesByClient = new LinkedHashMap<>();
    private final OrphanedConnections orphans = new OrphanedConnections();
    private NamingState.RegistrationListener registrationListener = (_, _, _) -> {};
    private Predicate<ClientId> ownedClients = _ -> true;
    private long lastOrder;
    private boolean hasUncheckedLoss;

    /** The connections of any node that are marked as silent. */
    private final Set<ClientId> silentConnections = new TreeSet<>();

    /** The silent connections of this node that have lost a registration. */
    private final Set<ClientId> replacedConnections = new TreeSet<>();

    EphemeralServices(
            SizedMap<ServiceName, ServiceState> services,
            Set<ServiceName> changed,
            MemoryTotal total,
            RetentionRule rule) {
        this.services = services;
        this.changed = changed;
        this.total = total;
        this.rule = rule;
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
            case Sweep _ -> hasUncheckedLoss = false;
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

    /** Returns whether a client was lost since the last expiry check, and needs a quick verdict. */
    boolean hasUncheckedLoss() {
        return hasUncheckedLoss;
    }

    /** Records a return, if a new connection has registered the address of another connection. */
    private void noteReturn(ServiceState service, ClientRegistration registration, long atMillis) {
        if (registration.sendsHeartbeats) {
            return;
        }
        List<ClientRegistration> lost = orphansAt(service, registration.instances).toList();
        lost.forEach(orphan -> rule.returns().record(orphan.contact.firstLossMillis, atMillis));
        if (!lost.isEmpty() || service.isShared(registration)) {
            registration.contact.hasReturned = true;
        }
        // A node that is cut off moves its clients again and again, and they keep coming back.
        lost.stream()
                .filter(orphan -> orphan.contact.wasMoved && orphan.isChangingNode())
                .forEach(orphan -> registration.contact.continueFrom(orphan.contact));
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
            NamingState.RegistrationStatus status,
            long atMillis) {
        ServiceState service = service(name);
        ClientId client = registration.client();
        raiseOrder(registration.order());
        ClientRegistration known = service.ephemeral.get(client);
        ClientContact contact = known == null ? new ClientContact(client, atMillis) : known.contact;
        var adopted =
                new ClientRegistration(
                        registration.instances(),
                        registration.sendsHeartbeats(),
                        registration.order(),
                        contact);
        adopted.owned = adopted.sendsHeartbeats ? ownedClients.test(client) : status.owned();
        adopted.hidden = status.hidden() || staysHidden(known, registration, status);
        contact.home = status.home();
        if (registration.info().kind() != Kind.UNKNOWN) {
            contact.info = registration.info();
            contact.path = contact.path.isEmpty() ? registration.info().path() : contact.path;
        }
        if (known == null
                || known.order != adopted.order
                || (adopted.isInService() && status.loss().isEmpty())) {
            contact.restartTimeout(atMillis);
        }
        publish(service, client, adopted);
        LossCause cause = status.loss().orElse(null);
        if (cause == null) {
            setLoss(service, client, adopted, null);
            if (known == null) {
                noteReturn(service, adopted, atMillis);
            }
        } else if (adopted.owned ? contact.loss == null : !contact.hasLoss(cause)) {
            // A known loss is not replaced, because its time and the owner's cause are more exact.
            setLoss(service, client, adopted, new Loss(cause, atMillis));
        }
    }

    /**
     * Returns whether a registration from an unreachable node must stay hidden. When that node is
     * back, the client may be dead, so its instances wait for its answer to a roll call. A new
     * registration is shown, because it may replace a registration that its client had at another
     * node.
     */
    private static boolean staysHidden(
            @Nullable ClientRegistration known,
            Registration now,
            NamingState.RegistrationStatus status) {
        if (known == null || !known.hidden) {
            return false;
        }
        boolean canBePinged = !now.client().remoteIp().isEmpty();
        return status.loss()
                .map(cause -> cause != LossCause.NODE_AWAY)
                .orElse(canBePinged && known.order == now.order());
    }

    /**
     * Records that the contact with a client is lost, or that it is restored if {@code loss} is
     * null.
     */
    private void setLoss(
            ServiceState service,
            ClientId client,
            ClientRegistration registration,
            @Nullable Loss loss) {
        if (loss != null && registration.contact.loss == null) {
            registration.contact.firstLossMillis = loss.sinceMillis();
        }
        registration.contact.loss = loss;
        if (loss == null || registration.sendsHeartbeats) {
            orphans.remove(service.name, client, registration.instances);
            return;
        }
        orphans.add(service.name, client, registration.instances);
        var lost = new LostRegistration(service, client, registration, loss);
        hasUncheckedLoss |= lost.isJudgedHere() && loss.cause() != LossCause.CONNECTION_SILENT;
    }

    /**
     * Records another node's report about a silent client. The report is valid until {@code
     * expiryMillis}.
     */
    public void acceptReport(SilentClient report, long expiryMillis) {
        find(report.service(), report.client())
                .ifPresent(
                        registration -> {
                            registration.contact.accept(report, expiryMillis);
                            if (!registration.sendsHeartbeats
                                    && registration.contact.loss == null) {
                                silentConnections.add(report.client());
                            }
                        });
    }

    /**
     * Marks the registrations of silent connections, and clears the marks that no longer apply.
     *
     * @param silentHere the time of the last message on each silent connection of this node
     */
    public void updateSilentConnections(Map<ClientId, Long> silentHere, long nowMillis) {
        silentConnections.addAll(silentHere.keySet());
        silentConnections.removeIf(
                client ->
                        !markSilence(
                                client, Optional.ofNullable(silentHere.get(client)), nowMillis));
    }

    /** Returns whether any registration of the connection is now marked as silent. */
    private boolean markSilence(ClientId client, Optional<Long> silentHereSince, long nowMillis) {
        boolean isSilent = false;
        for (ServiceName name : servicesOf(client, Optional.empty()).toList()) {
            ClientRegistration registration = find(name, client).orElseThrow();
            ClientContact contact = registration.contact;
            if (contact.loss == null || contact.hasLoss(LossCause.CONNECTION_SILENT)) {
                Optional<Loss> loss =
                        silentHereSince
                                .or(
                                        () ->
                                                Optional.ofNullable(contact.report(nowMillis))
                                                        .map(SilentClient::sinceMillis))
                                .map(since -> new Loss(LossCause.CONNECTION_SILENT, since));
                if (loss.isEmpty() && contact.loss != null) {
                    rule.returns().record(contact.firstLossMillis, nowMillis);
                    contact.resume(nowMillis);
                }
                setLoss(service(name), client, registration, loss.orElse(null));
                isSilent |= loss.isPresent();
            }
        }
        return isSilent;
    }

    /**
     * Returns the silent connections that have lost a registration to another connection since the
     * last call. The caller must close them, so that a client that still uses such a connection
     * registers again.
     */
    public List<ClientId> drainReplacedConnections() {
        List<ClientId> replaced = List.copyOf(replacedConnections);
        replacedConnections.clear();
        return replaced;
    }

    private void noteReplaced(ClientId client, ClientRegistration registration) {
        if (registration.owned && registration.contact.hasLoss(LossCause.CONNECTION_SILENT)) {
            replacedConnections.add(client);
        }
    }

    void removeOrphan(ServiceName name, ClientId client, ClientRegistration orphan) {
        noteReplaced(client, orphan);
        withdraw(client, name, false);
    }

    /** Hides or shows a registration on this node only. */
    void setHidden(
            ServiceState service,
            ClientId client,
            ClientRegistration registration,
            boolean isHidden) {
        ClientRegistration next = registration.withInstances(registration.instances);
        next.hidden = isHidden;
        publish(service, client, next);
    }

    void setHealthy(
            ServiceState service,
            ClientId client,
            ClientRegistration registration,
            boolean healthy) {
        if (service.setHealthy(client, registration, healthy)) {
            changed.add(service.name);
            registrationListener.changed(service.name, client, false);
        }
    }

    /** Removes a registration that another node has removed. Does not notify the listener. */
    public void dropRemote(ServiceName name, ClientId client) {
        find(name, client).ifPresent(registration -> noteReplaced(client, registration));
        removeRegistration(name, client);
    }

    /** Sets the clients whose heartbeats this node checks. */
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
                            registration.contact.startListening(atMillis);
                        } else if (!now && registration.owned) {
                            registration.contact.stopListening(
                                    registration.policy(service), atMillis);
                        }
                        registration.owned = now;
                    });
        }
    }

    /**
     * Restarts all heartbeat timeouts. Call this after a period in which heartbeats could not
     * arrive. The time is on the clock of {@link EphemeralCommand#atMillis}.
     */
    void restartTimeouts(long atMillis) {
        for (ServiceState service : services.values()) {
            for (ClientRegistration registration : service.ephemeral.values()) {
                registration.contact.startListening(atMillis);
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
                .filter(registration -> registration.contact.lastHeardMillis < sinceMillis)
                .isPresent();
    }

    /**
     * Returns whether the connection that made a registration has ended or is silent. Such a
     * registration is replaced as soon as any client registers the same address.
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
                                                client,
                                                name,
                                                one.instances,
                                                one.contact.lastHeardMillis))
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
            known.confirm(service, register.info().path(), rule.returns(), register.atMillis());
            return;
        }
        ClientContact contact =
                known == null
                        ? new ClientContact(register.client(), register.atMillis())
                        : known.contact;
        if (known == null) {
            contact.confirm(register.info().path(), register.atMillis());
        } else {
            known.confirm(service, register.info().path(), rule.returns(), register.atMillis());
        }
        // The second registration of a script counts as a heartbeat.
        boolean isHeartbeat = known != null && register.info().kind() == Kind.SCRIPT;
        setInfo(
                service,
                contact,
                isHeartbeat ? new ClientInfo(Kind.STANDARD, contact.path) : register.info());
        ClientRegistration registration =
                new ClientRegistration(
                        register.instances(), register.sendsHeartbeats(), ++lastOrder, contact);
        registration.owned = !register.sendsHeartbeats() || ownedClients.test(register.client());
        publish(service, register.client(), registration);
        registrationListener.changed(service.name, register.client(), false);
        if (known == null) {
            noteReturn(service, registration, register.atMillis());
        }
        if (!orphans.isEmpty() && removeOrphans(service.name, addresses(register.instances()))) {
            contact.reconnectedMillis = register.atMillis();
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
                && known.contact.loss == null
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
        } else {
            orphans.remove(service.name, client, before.instances);
        }
        if (registration.isOrphaned()) {
            orphans.add(service.name, client, registration.instances);
        }
        if (!isSame || service.isShared(registration)) {
            changed.add(service.name);
        }
    }

    /**
     * Removes a registration whose connection has ended, or makes it an orphan if the client may
     * return.
     */
    private void endConnection(Disconnect disconnect, ServiceName name) {
        ClientId client = disconnect.client();
        ClientRegistration registration = find(name, client).orElseThrow();
        Optional<LossCause> cause = causeOf(disconnect, registration.contact);
        if (cause.isEmpty() || registration.sendsHeartbeats) {
            withdraw(client, name, false);
        } else {
            registration.contact.absence().setClose(disconnect.details());
            registration.contact.wasMoved = disconnect.end() == ConnectionEnd.MOVED;
            setLoss(
                    service(name),
                    client,
                    registration,
                    new Loss(cause.get(), disconnect.atMillis()));
            registrationListener.changed(name, client, false);
        }
    }

    private Optional<LossCause> causeOf(Disconnect disconnect, ClientContact contact) {
        // After a failure, a Nacos 2.x client may connect twice and close its first connection.
        boolean hasJustReturned =
                disconnect.atMillis() - contact.reconnectedMillis
                        < contact.info.kind().returnMillis();
        return switch (disconnect.end()) {
            case ORDERLY -> Optional.of(LossCause.RECONNECTING).filter(_ -> hasJustReturned);
            case MOVED -> Optional.of(LossCause.RECONNECTING);
            case BROKEN -> ifProtecting(LossCause.CONNECTION_BROKE);
            case TIMED_OUT -> ifProtecting(LossCause.CONNECTION_TIMED_OUT);
            case REPLACED -> ifProtecting(LossCause.RECONNECTING);
        };
    }

    private Optional<LossCause> ifProtecting(LossCause cause) {
        return Optional.of(cause).filter(_ -> rule.isProtecting());
    }

    /** Removes a registration and notifies the listener. */
    void withdraw(ClientId client, ServiceName name, boolean silent) {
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
     * Removes the instances at these addresses whose connection has ended or is silent. Returns
     * whether any instance was removed.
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
        noteReplaced(client, before);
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
        registration.confirm(service, renew.path(), rule.returns(), renew.atMillis());
        if (registration.owned && registration.contact.info.kind() != Kind.STANDARD) {
            setInfo(
                    service,
                    registration.contact,
                    new ClientInfo(Kind.STANDARD, registration.contact.path));
            registrationListener.changed(service.name, renew.client(), false);
        }
        setHealthy(service, renew.client(), registration, true);
        return Outcome.DONE;
    }

    /** Marks the service as changed if the kind is new, so that the registration is saved. */
    private void setInfo(ServiceState service, ClientContact contact, ClientInfo info) {
        if (contact.info.kind() != info.kind()) {
            changed.add(service.name);
        }
        contact.info = info;
    }

    private static List<Instance.Address> addresses(List<Instance> instances) {
        return instances.stream().map(Instance::address).toList();
    }
}
