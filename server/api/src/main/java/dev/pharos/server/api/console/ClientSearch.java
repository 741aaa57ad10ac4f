package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;
import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.ClientInterests;
import dev.pharos.server.spi.client.ClientDirectory.NodeClients;
import dev.pharos.server.spi.client.ClientDirectory.Program;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lists client programs with their registrations, subscriptions and configuration listeners.
 *
 * <p>A registration over gRPC is listed under the program that opened the connection. For a
 * registration over HTTP, the node knows only the address of the instance, and not which program
 * sent the request. So HTTP registrations are listed separately, with one entry for each address.
 */
public record ClientSearch(ClientDirectory clients, InstanceService instances)
        implements Endpoints {
    /**
     * Puts programs that have an application name first. An entry without an application name is an
     * address that was registered manually or by a script.
     */
    private static final Comparator<Program> ORDER =
            comparing((Program one) -> one.app().isEmpty())
                    .thenComparing(Program::app)
                    .thenComparing(one -> AddressOrder.key(one.ip()))
                    .thenComparing(Program::connection);

    /**
     * The placeholder that is used as the connection id of HTTP registrations and persistent
     * instances. They have no connection, so they are listed by their IP address.
     */
    private static final String BY_ADDRESS = "by-address";

    private static final Param<String> SEARCH =
            text("search").about("a part of an address or of an application name").or("");

    /**
     * A program at an address.
     *
     * @param app the application name, or empty if the program has sent no name
     * @param agent the client libraries and their versions, separated by commas
     * @param byAddress if true, the entry is not a program. It holds the instances at this address
     *     that were registered without gRPC.
     * @param grpcPorts the client's ports of its gRPC connections
     * @param nodes the addresses of the nodes that serve the program. Empty if byAddress is true.
     */
    public record Client(
            String ip,
            String app,
            String agent,
            boolean byAddress,
            Set<String> grpcPorts,
            Set<String> nodes,
            Set<ServiceName> registered,
            Set<ServiceName> subscribed,
            List<ListenedConfig> listened) {}

    /** A configuration, with the md5 of the content that the client has. */
    public record ListenedConfig(@JsonUnwrapped ConfigKey key, String md5) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                ADMIN,
                                "Searches for client programs, and shows the services and"
                                        + " configurations that they use")
                        .at("/v3/console/ops/clients")
                        .takes(SEARCH, PAGE)
                        .answersPage(Client.class, this::find));
    }

    private Page<Client> find(Request request) {
        String search = request.get(SEARCH);
        var connected = clients.programs(search);
        List<PublishedService> published = StageFailures.await(instances.published());
        Set<Program> all = new HashSet<>(StageFailures.await(connected));
        published.stream()
                .filter(one -> isByAddress(one) && IpAddresses.matchesSearch(ip(one), search))
                .forEach(one -> all.add(byAddress(one)));
        Page<Program> page = Page.of(all.stream().sorted(ORDER).toList(), request.get(PAGE));

        // Only the programs on this page are looked up, because a large cluster has many clients.
        List<String> ips = page.items().stream().map(Program::ip).distinct().toList();
        Map<Program, List<ClientInterests>> interests = new HashMap<>();
        Map<Program, Set<String>> nodes = new HashMap<>();
        Map<String, Program> connections = new HashMap<>();
        for (NodeClients served : StageFailures.await(clients.interestsByNode(ips))) {
            for (ClientInterests one : served.clients()) {
                Program program = Program.of(one.client());
                interests.computeIfAbsent(program, _ -> new ArrayList<>()).add(one);
                nodes.computeIfAbsent(program, _ -> new TreeSet<>()).add(served.node().toString());
                connections.put(one.client().id(), program);
            }
        }

        Map<Program, Set<ServiceName>> registered = new HashMap<>();
        page.items().forEach(one -> registered.put(one, new TreeSet<>()));
        for (PublishedService one : published) {
            Program program =
                    isByAddress(one) ? byAddress(one) : connections.get(one.client().value());
            Optional.ofNullable(program)
                    .map(registered::get)
                    .ifPresent(services -> services.add(one.service()));
        }
        return page.map(
                one ->
                        describe(
                                one,
                                interests.getOrDefault(one, List.of()),
                                nodes.getOrDefault(one, Set.of()),
                                registered.getOrDefault(one, Set.of())));
    }

    private static Client describe(
            Program program,
            List<ClientInterests> connections,
            Set<String> nodes,
            Set<ServiceName> registered) {
        Set<String> agents = new TreeSet<>();
        Set<String> grpcPorts = new TreeSet<>();
        Set<ServiceName> subscribed = new TreeSet<>();
        Map<ConfigKey, ListenedConfig> listened = new TreeMap<>();
        for (ClientInterests one : connections) {
            agents.add(one.client().agent());
            if (one.client().isGrpc()) {
                grpcPorts.add(String.valueOf(one.client().port()));
            }
            subscribed.addAll(one.services());
            one.configs().forEach((key, md5) -> listened.put(key, new ListenedConfig(key, md5)));
        }
        return new Client(
                program.ip(),
                program.app(),
                agents.stream().filter(one -> isUseful(one, agents)).collect(joining(", ")),
                program.connection().equals(BY_ADDRESS),
                grpcPorts,
                nodes,
                registered,
                subscribed,
                List.copyOf(listened.values()));
    }

    /**
     * Returns false for a bare version number that another user agent already contains, and for the
     * unresolved Maven placeholder that nacos-client 1.1.3 sends.
     */
    private static boolean isUseful(String agent, Set<String> all) {
        return !agent.startsWith("${")
                && all.stream().noneMatch(other -> !other.equals(agent) && other.endsWith(agent));
    }

    /** Returns whether the registration was made over HTTP, or is persistent. */
    private static boolean isByAddress(PublishedService registered) {
        return registered.client().value().contains("#") && !registered.instances().isEmpty();
    }

    private static String ip(PublishedService registered) {
        return registered.instances().getFirst().ip();
    }

    private static Program byAddress(PublishedService registered) {
        return new Program(ip(registered), "", BY_ADDRESS);
    }
}
