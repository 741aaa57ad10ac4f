package dev.pharos.server.service.mcp;

import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault.Topic;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.mcp.McpSpecification.Endpoints;
import dev.pharos.server.service.mcp.McpStore.VersionKey;
import dev.pharos.server.service.mcp.McpVersionWriter.Change;
import dev.pharos.server.service.versioned.VersionEndpoints;
import dev.pharos.server.service.versioned.VersionEndpoints.Client;
import dev.pharos.server.service.versioned.VersionStore;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The registry of MCP servers, which are stored as configurations.
 *
 * <p>Errors are reported as a {@code FaultException}, which is either thrown or fails the returned
 * stage. The class is thread-safe and never blocks.
 */
public final class McpService {
    private final VersionStore versions;
    private final McpStore store;
    private final McpFormat format;
    private final VersionEndpoints endpoints;
    private final McpVersionWriter writer;

    /** Identifies a server by its id, or by its name if the id is absent. */
    public record Reference(Namespace namespace, Optional<String> id, Optional<String> name) {
        public static Reference named(Namespace namespace, String name) {
            return new Reference(namespace, Optional.empty(), Optional.of(name));
        }

        @Override
        public String toString() {
            return id.or(() -> name).orElse("");
        }
    }

    /**
     * A version of an MCP server that a caller wants to publish.
     *
     * @param id the id for a new server, or empty to derive the id from the name
     * @param tools a JSON object with the tools, or empty to keep the existing tools
     * @param resources a JSON object with the resources, or empty to keep the existing resources
     * @param address the address of the server, or empty if the server registers itself or uses
     *     another service
     * @param wantsLatest false if a release must leave the latest version unchanged
     */
    public record Publication(
            Optional<String> id,
            McpSpecification specification,
            Optional<String> tools,
            Optional<String> resources,
            Optional<Instance.Address> address,
            boolean wantsLatest) {}

    /**
     * A version of an MCP server, as it is returned to clients.
     *
     * @param instances returns the healthy and enabled instances of an endpoint service
     */
    public record Detail(
            Namespace namespace,
            McpServer server,
            McpSpecification specification,
            Optional<String> tools,
            Optional<String> resources,
            Function<Endpoints, List<Instance>> instances) {}

    public McpService(
            AccessControl access,
            VersionStore versions,
            VersionEndpoints endpoints,
            McpFormat format) {
        this.versions = versions;
        this.store = new McpStore(versions, format);
        this.format = format;
        this.endpoints = endpoints;
        this.writer = new McpVersionWriter(versions, access, store, endpoints);
    }

    /** Returns the servers of a namespace whose names match, in the order of their creation. */
    public List<McpServer> servers(Caller caller, Namespace namespace, Predicate<String> names) {
        return store.servers(caller, namespace).stream()
                .filter(server -> names.test(server.name()))
                .toList();
    }

    /**
     * Returns a version of a server, or the latest version if {@code version} is empty. Fails with
     * {@code NotFound} if the server or the version does not exist.
     */
    public Detail detail(Caller caller, Reference reference, Optional<String> version) {
        McpServer server = require(caller, reference);
        VersionKey key =
                new VersionKey(reference.namespace(), server.id(), version.orElse(server.latest()));
        McpSpecification specification =
                server.version(key.number())
                        .flatMap(_ -> store.specification(caller, key))
                        .orElseThrow(() -> missing(server, key.number()));
        return new Detail(
                key.namespace(),
                server,
                specification,
                store.tools(caller, key, specification),
                store.resources(caller, key, specification),
                named -> endpoints.usable(caller, named.service()));
    }

    /** Returns the digest for an {@link ExpectedVersion}. */
    public String digest(Detail detail) {
        return store.digest(detail.specification(), detail.tools(), detail.resources());
    }

    /** Returns the digest of a server with all its versions, which a removal can expect. */
    public String wholeDigest(Caller caller, Detail detail) {
        return store.wholeDigest(
                caller,
                new VersionKey(
                        detail.namespace(), detail.server().id(), detail.specification().number()));
    }

    /**
     * Creates a server with its first version, and returns its id. Fails with {@code
     * FailedPrecondition} if a server with this name exists.
     */
    public CompletionStage<String> create(
            Caller caller, Namespace namespace, Publication publication) {
        return versions.supplyAfterCatchUp(() -> release(caller, namespace, publication, true));
    }

    /**
     * Publishes a new version, and returns the id of the server. Creates the server if necessary.
     * Fails with {@code FailedPrecondition} if the version exists.
     */
    public CompletionStage<String> release(
            Caller caller, Namespace namespace, Publication publication) {
        return versions.supplyAfterCatchUp(() -> release(caller, namespace, publication, false));
    }

    private String release(
            Caller caller, Namespace namespace, Publication publication, boolean isNew) {
        McpSpecification released = publication.specification();
        Optional<McpServer> known = find(caller, Reference.named(namespace, released.name()));
        if (isNew && known.isPresent() && known.get().version(released.number()).isEmpty()) {
            throw FaultException.failedPrecondition(
                    Topic.MCP_SERVER,
                    released.name(),
                    new Phrase("it already exists; update it instead"));
        }
        String id =
                known.map(McpServer::id)
                        .or(publication::id)
                        .orElseGet(() -> McpServer.newId(namespace, released.name()));
        McpVersionWriter.requireName(store.server(caller, namespace, id), released.name());
        if (known.flatMap(server -> server.version(released.number())).isPresent()) {
            throw FaultException.failedPrecondition(
                    Topic.MCP_VERSION, released.title(), new Phrase("it exists already"));
        }
        VersionKey key = new VersionKey(namespace, id, released.number());
        writer.publish(new Change(caller, key, publication, false, publication.wantsLatest()));
        return id;
    }

    /**
     * Changes a version, or adds it if it does not exist.
     *
     * <p>Fails with {@code NotFound} if the server does not exist, and with {@code
     * FailedPrecondition} if another request is publishing the same version, or if the version is
     * not as expected.
     */
    public CompletionStage<Void> update(
            Caller caller, Reference reference, Publication publication, boolean isLatest) {
        return versions.afterCatchUp(
                () -> writer.publish(change(caller, reference, publication, isLatest)));
    }

    private Change change(
            Caller caller, Reference reference, Publication publication, boolean isLatest) {
        McpServer server = require(caller, reference);
        McpSpecification sent = publication.specification();
        if (!sent.name().equals(server.name())) {
            throw FaultException.invalid("name", sent.name(), Phrase.of(server.name()));
        }
        VersionKey key = new VersionKey(reference.namespace(), server.id(), sent.number());
        boolean isListed = server.version(sent.number()).isPresent();
        return new Change(caller, key, publication, isListed, isLatest);
    }

    /**
     * Removes a version, or the whole server if {@code version} is empty. Fails with {@code
     * NotFound} if the server or the version does not exist.
     */
    public CompletionStage<Void> remove(
            Caller caller, Reference reference, Optional<String> version) {
        return versions.afterCatchUp(() -> removeNow(caller, reference, version));
    }

    private void removeNow(Caller caller, Reference reference, Optional<String> version) {
        List<VersionKey> removed =
                version.isPresent()
                        ? keys(reference, require(caller, reference)).stream()
                                .filter(key -> key.number().equals(version.get()))
                                .toList()
                        : allVersions(caller, reference);
        if (removed.isEmpty()) {
            throw missing(require(caller, reference), version.orElse(""));
        }
        writer.remove(caller, removed);
    }

    /** Includes unlisted versions, which an import or a damaged list of versions leaves behind. */
    private List<VersionKey> allVersions(Caller caller, Reference reference) {
        Namespace namespace = reference.namespace();
        Optional<String> damaged =
                store.damagedId(caller, namespace, reference.id().or(reference::name).orElse(""));
        if (damaged.isPresent()) {
            List<VersionKey> stored =
                    store.storedVersions(caller, namespace, damaged.get()).toList();
            // The key of any version lets the writer find the list.
            return stored.isEmpty()
                    ? List.of(new VersionKey(namespace, damaged.get(), "0"))
                    : stored;
        }
        McpServer server = require(caller, reference);
        return Stream.concat(
                        keys(reference, server).stream(),
                        store.storedVersions(caller, namespace, server.id()))
                .distinct()
                .toList();
    }

    /**
     * Registers the address of a client as an endpoint of an MCP server. If {@code version} is
     * empty, the latest version is used.
     *
     * <p>Fails with {@code NotFound} if the version does not exist. It also fails for a local MCP
     * server, which clients start themselves and which has no endpoints.
     */
    public CompletionStage<Void> register(
            Client client,
            Reference reference,
            Optional<String> version,
            Instance.Address address) {
        McpSpecification offered = detail(client.caller(), reference, version).specification();
        Optional<ServiceName> at = serviceForClients(reference.namespace(), offered);
        if (at.isEmpty()) {
            throw FaultException.notFound(
                    new Phrase("service for the endpoints of the MCP server version"),
                    offered.title());
        }
        ServiceName service = at.get();
        return endpoints.register(
                client, service, List.of(Instance.at(service, address.ip(), address.port())));
    }

    /**
     * Deregisters the address of a client from all versions. Does nothing if the address is not
     * registered.
     */
    public CompletionStage<Void> deregister(
            Client client, Reference reference, Instance.Address address) {
        Caller caller = client.caller();
        CompletionStage<Void> done = CompletableFuture.completedStage(null);
        Optional<McpServer> server = find(caller, reference);
        for (VersionKey key : server.map(one -> keys(reference, one)).orElse(List.of())) {
            Optional<ServiceName> at =
                    store.specification(caller, key)
                            .flatMap(one -> serviceForClients(key.namespace(), one));
            if (at.isPresent()) {
                done = done.thenCompose(_ -> endpoints.deregister(client, at.get(), address));
            }
        }
        return done;
    }

    /** Renews the endpoints of an HTTP client. Returns false if the client has none. Blocks. */
    public boolean renew(VersionEndpoints.HttpClient client) {
        return endpoints.renew(client);
    }

    /**
     * Returns the service in which clients register their endpoints. For a plain HTTP API, these
     * clients are its gateways, as in Nacos 3.
     */
    private Optional<ServiceName> serviceForClients(Namespace namespace, McpSpecification version) {
        return format.gateways(namespace, version)
                .or(() -> version.endpoints().map(Endpoints::service));
    }

    private static List<VersionKey> keys(Reference reference, McpServer server) {
        return server.versions().numbers().stream()
                .map(number -> new VersionKey(reference.namespace(), server.id(), number))
                .toList();
    }

    private McpServer require(Caller caller, Reference reference) {

        return find(caller, reference)
                .orElseThrow(() -> FaultException.notFound(Topic.MCP_SERVER, reference.toString()));
    }

    private Optional<McpServer> find(Caller caller, Reference reference) {
        Namespace namespace = reference.namespace();
        if (reference.id().isPresent()) {
            return store.server(caller, namespace, reference.id().get());
        }
        String name = reference.name().orElse("");
        return store.server(caller, namespace, McpServer.newId(namespace, name))
                .filter(server -> server.name().equals(name))
                .or(() -> servers(caller, namespace, name::equals).stream().findFirst());
    }

    private static FaultException missing(McpServer server, String version) {
        return FaultException.notFound(
                Topic.MCP_VERSION,
                new Phrase("{version} of {name}")
                        .with("version", version)
                        .with("name", server.name()));
    }
}
