package dev.pharos.server.remote.link;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.api.http.HttpLimits.Counts;
import dev.pharos.server.service.link.instances.BatchWriter;
import dev.pharos.server.service.link.instances.WorkQueue;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.OtherSide;
import dev.pharos.server.service.link.side.Pace;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.StoredAccounts;
import dev.pharos.server.service.link.side.StoredService;
import dev.pharos.server.service.link.side.WrittenValues;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A session with a Nacos, an r-nacos or a Pharos. It chooses the best API that the product has for
 * each task.
 */
final class RemoteServer implements OtherSide {
    private static final int WRITES_PER_SECOND = 1_000;
    private static final int HEARTBEAT_THREADS = 16;
    private static final Duration HEARTBEAT_STEP = Duration.ofMillis(500);

    /** The longest expected delay between registering a copy and seeing it in the server's list. */
    private static final long LISTING_MILLIS = 10_000;

    /** The batch of a service, and the time when it was last sent. */
    private final class Batch {
        private final ServiceName service;
        private final BatchWriter writer = new BatchWriter(runtime, this::send);
        private long sentMillis;

        Batch(ServiceName service) {
            this.service = service;
        }

        private void send(List<Instance> batch) throws IOException {
            pace.await();
            sentMillis = runtime.steadyMillis();
            batchConnections.send(service, batch, writer.accepted());
        }

        Map<Instance.Address, Phrase> write(List<Instance> wanted, List<Instance> listed)
                throws IOException {
            List<Instance> replacing = replaceLeftBehind(wanted, listed);
            Map<Instance.Address, Phrase> refused = writer.write(wanted);
            for (Instance copy : replacing) {
                api.deregister(service, copy);
            }
            Set<Instance.Address> addresses =
                    listed.stream()
                            .filter(mark::isOn)
                            .map(Instance::address)
                            .collect(Collectors.toSet());
            if (runtime.steadyMillis() - sentMillis > LISTING_MILLIS
                    && writer.accepted().stream()
                            .anyMatch(one -> !addresses.contains(one.address()))) {
                writer.resend();
            }
            return refused;
        }

        /**
         * Registers each new copy over HTTP if its application has left an expiring instance at the
         * same address. Returns these copies, which the caller deregisters once the batch contains
         * them.
         *
         * <p>In Nacos, an HTTP registration replaces the old instance. A batch alone would make
         * Nacos list the address twice.
         */
        private List<Instance> replaceLeftBehind(List<Instance> wanted, List<Instance> listed)
                throws IOException {
            Set<Instance.Address> expiring = new HashSet<>();
            for (Instance one : listed) {
                if (!CopyMark.isCopy(one) && one.ephemeral() && !one.healthy()) {
                    expiring.add(one.address());
                }
            }
            writer.accepted().forEach(one -> expiring.remove(one.address()));
            List<Instance> replacing = new ArrayList<>();
            for (Instance copy : wanted) {
                if (expiring.contains(copy.address()) && product.kind() != Product.Kind.PHAROS) {
                    try {
                        api.register(service, copy, Optional.empty());
                        replacing.add(copy);
                    } catch (RefusedException _) {
                        // The old instance then expires by itself. If the server refuses the copy
                        // in the batch too, the link reports that.
                    }
                }
            }
            return replacing;
        }
    }

    private final NodeRuntime runtime;
    private final String address;
    private final CopyMark mark;
    private final Product product;
    private final RemoteCatalog catalog;
    private final RemoteConfigs configs;
    private final NamingConnections connections;
    private final BatchConnections batchConnections;
    private final Pace pace;
    private final HttpInstances http;
    private final InstanceApi api;
    private final Map<ServiceName, Batch> batches = new ConcurrentHashMap<>();
    private final Map<ServiceName, SingleCopies> singles = new ConcurrentHashMap<>();
    private final RepeatingTimer timer = new RepeatingTimer();

    RemoteServer(
            NodeRuntime runtime,
            Link link,
            String address,
            RemoteCatalog catalog,
            NamingConnections.Opener opener) {
        this.runtime = runtime;
        this.address = address;
        this.mark = link.exportMark();
        this.product = catalog.product();
        this.catalog = catalog;
        this.connections = new NamingConnections(opener);
        this.configs =
                new RemoteConfigs(
                        catalog.pages(),
                        "link " + link.site(),
                        Optional.of(connections).filter(_ -> product.kind().pushes()));

        this.batchConnections = new BatchConnections(connections);
        this.pace = new Pace(runtime, WRITES_PER_SECOND);
        this.http = new HttpInstances(catalog, pace);
        this.api =
                product.kind() == Product.Kind.R_NACOS
                        ? new RNacosInstances(connections, pace)
                        : http;
    }

    /**
     * Checks that the login and gRPC work, and starts the heartbeats of copies if the server needs
     * them.
     */
    void start(Namespace first) throws IOException {
        configs.namespaces();
        catalog.requireAccess(first);
        if (pushes()) {
            connections.withRoom(first);
        }
        if (!product.kind().takesBatches() && !api.endsWithConnection()) {
            WorkQueue<SingleCopies> heartbeats =
                    new WorkQueue<>(runtime.tasks(), HEARTBEAT_THREADS, this::sendHeartbeats);
            timer.start(
                    runtime,
                    HEARTBEAT_STEP,
                    runtime.tasks(),
                    () ->
                            singles.values().stream()
                                    .filter(SingleCopies::isHeartbeatDue)
                                    .forEach(heartbeats::add));
        }
    }

    private void sendHeartbeats(SingleCopies copies) {
        try {
            if (copies.isHeartbeatDue() && !timer.isClosed()) {
                copies.sendHeartbeats();
            }
        } catch (IOException | RuntimeException _) {
            // If a copy expires, the next poll notices it. The link then registers it again, or
            // reports why it cannot.
        }
    }

    @Override
    public Phrase description() {
        return new Phrase("{product} at {address}")
                .with("product", product.name())
                .with("address", address);
    }

    @Override
    public Optional<String> pharosId() {
        return product.pharosId();
    }

    @Override
    public boolean requiresLogin() throws IOException {
        String path = product.isV3() ? "/v3/client/cs/config" : "/v1/cs/configs";
        return catalog.http()
                .askWithoutLogin(path + "?dataId=pharos-link-check&group=G&groupName=G")
                .isDenied();
    }

    @Override
    public void checkLogin() throws IOException {
        catalog.http().checkLogin();
    }

    @Override
    public boolean pushes() {
        return product.kind().pushes();
    }

    @Override
    public ConfigSide configs() {
        return configs;
    }

    @Override
    public Set<Namespace> namespacesOfServices() throws IOException {
        return catalog.namespaces();
    }

    @Override
    public Map<ServiceName, Counts> services(Namespace namespace) throws IOException {
        return catalog.services(namespace);
    }

    @Override
    public List<Instance> instances(ServiceName service) throws IOException {
        SingleCopies copies = singles.get(service);
        return copies == null ? catalog.instances(service) : copies.read();
    }

    @Override
    public StoredService service(ServiceName service) throws IOException {
        return catalog.service(service).orElse(StoredService.NONE);
    }

    @Override
    public Optional<StoredAccounts> accounts() throws IOException {
        return new RemoteAccounts(catalog.pages()).read();
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public Pushed subscribe(ServiceName service) throws IOException {
        return connections.of(service).subscribe(service, true);
    }

    @Override
    public void forget(ServiceName service) throws IOException {
        if (pushes()) {
            try {
                connections.of(service).subscribe(service, false);
            } catch (RefusedException _) {
                // The server has refused the subscription too, so there is nothing to end.
            }
            connections.release(service);
        }
        batches.remove(service);
        singles.remove(service);
    }

    @Override
    public Map<Instance.Address, Phrase> writeCopies(
            ServiceName service,
            List<Instance> wanted,
            List<Instance> listed,
            Set<Instance.Address> removable,
            boolean leads)
            throws IOException {
        List<Instance> adapted = wanted.stream().flatMap(this::adapt).toList();
        Predicate<Instance> isBatched = one -> one.ephemeral() && product.kind().takesBatches();
        List<Instance> batch = adapted.stream().filter(isBatched).toList();
        List<Instance> single = adapted.stream().filter(isBatched.negate()).toList();
        List<Instance> listedSingle =
                listed.stream().filter(isBatched.negate().and(mark::isOn)).toList();
        Map<Instance.Address, Phrase> refused = new TreeMap<>();
        if (!batch.isEmpty() || batches.containsKey(service)) {
            refused.putAll(batches.computeIfAbsent(service, Batch::new).write(batch, listed));
        }
        if (!single.isEmpty() || !listedSingle.isEmpty() || singles.containsKey(service)) {
            SingleCopies copies =
                    singles.computeIfAbsent(
                            service, _ -> new SingleCopies(runtime, catalog, api, service, mark));
            refused.putAll(copies.write(single, listedSingle, removable, leads));
        }
        return refused;
    }

    /**
     * Returns a copy in the form that the server can hold. Ephemeral copies keep the health of the
     * original, so they are preferred. But Nacos does not accept both kinds of instances in one
     * service. r-nacos gets no disabled copies, because it would not list them.
     */
    private Stream<Instance> adapt(Instance copy) {
        return switch (product.kind()) {
            case PHAROS -> Stream.of(copy.withEphemeral(true));
            case R_NACOS -> Stream.of(copy.withEphemeral(true)).filter(Instance::enabled);
            case HTTP_ONLY, NACOS_2_0, NACOS_2, NACOS_3 -> Stream.of(copy);
        };
    }

    @Override
    public void edit(ServiceName service, Instance values, Map<String, String> registered)
            throws IOException {
        http.change(
                service,
                product.hasOverrides() ? WrittenValues.asOverride(values, registered) : values);
    }

    @Override
    public boolean keepsMarks() {
        return product.hasOverrides() && product.pharosId().isEmpty();
    }

    @Override
    public List<String> subscribers(ServiceName service) throws IOException {
        return catalog.subscribers(service, connections::includes);
    }

    @Override
    public List<String> listeners(ConfigKey key) throws IOException {
        return configs.listeners(key);
    }

    @Override
    public void close() {
        timer.close();
        connections.close();
        catalog.http().close();
    }
}
