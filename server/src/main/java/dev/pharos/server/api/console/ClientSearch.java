package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.ADMIN;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;
import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.PublishedService;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.naming.ServiceHistoryEndpoints;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.spi.client.ClientDirectory;
import dev.pharos.server.spi.client.ClientDirectory.ClientInterests;
import dev.pharos.server.spi.client.ClientDirectory.Program;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;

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

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(
                                ADMIN,
                                "Searches for client programs, and shows the services and"
                                        + " configurations that they use")
                        .at("/v3/console/ops/clients")
                        .takes(SEARCH, PAGE)
                        .async(this::find));
    }

    private CompletionStage<HttpResponse> find(Request request) {
        String search = request.get(SEARCH);
        return clients.programs(search)
                .thenCombine(
                        instances.published(),
                        (connected, registered) -> {
                            Set<Program> all = new HashSet<>(connected);
                            registered.stream()
                                    .filter(one -> isByAddress(one) && ip(one).contains(search))
                                    .forEach(one -> all.add(byAddress(one)));
                            List<Program> sorted = all.stream().sorted(ORDER).toList();
                            return describe(Page.of(sorted, request.get(PAGE)), registered);
                        })
                .thenCompose(answer -> answer);
    }

    /**
     * Adds the registrations, subscriptions and listeners to one page of client programs. Only the
     * programs on this page are looked up, because a lookup for all clients of a large cluster
     * would be expensive.
     */
    private CompletionStage<HttpResponse> describe(
            Page<Program> page, List<PublishedService> registered) {
        return clients.interests(page.items().stream().map(Program::ip).distinct().toList())
                .thenApply(found -> response(page, found, registered));
    }

    private static HttpResponse response(
            Page<Program> page, List<ClientInterests> found, List<PublishedService> registered) {
        Map<Program, Details> details = new HashMap<>();
        page.items().forEach(one -> details.put(one, new Details(one)));
        addInterests(details, found);
        addRegistered(details, found, registered);
        return Results.page(page, (json, one) -> write(json, requireNonNull(details.get(one))));
    }

    private static void addInterests(Map<Program, Details> details, List<ClientInterests> found) {
        for (ClientInterests one : found) {
            Details program = details.get(Program.of(one.client()));
            if (program != null) {
                program.agents().add(one.client().agent());
                if (one.client().isGrpc()) {
                    program.grpcPorts().add(String.valueOf(one.client().port()));
                }
                program.subscribed().addAll(one.services());
                program.listened().putAll(one.configs());
            }
        }
    }

    private static void addRegistered(
            Map<Program, Details> details,
            List<ClientInterests> found,
            List<PublishedService> registered) {
        Map<String, Program> connections = new HashMap<>();
        found.forEach(one -> connections.put(one.client().id(), Program.of(one.client())));
        for (PublishedService one : registered) {
            Program program =
                    isByAddress(one) ? byAddress(one) : connections.get(one.client().value());
            Details known = program == null ? null : details.get(program);
            if (known != null) {
                known.registered().add(one.service());
            }
        }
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

    /** A client program, with the services and configurations that it uses. */
    private record Details(
            Program program,
            Set<String> agents,
            Set<String> grpcPorts,
            Set<ServiceName> registered,
            Set<ServiceName> subscribed,
            Map<ConfigKey, String> listened) {
        Details(Program program) {
            this(
                    program,
                    new TreeSet<>(),
                    new TreeSet<>(),
                    new TreeSet<>(),
                    new TreeSet<>(),
                    new TreeMap<>());
        }

        /**
         * Returns the program's user agents, without duplicates. Two useless values are left out: a
         * bare version number that another user agent already contains, and the unresolved Maven
         * placeholder that nacos-client 1.1.3 sends.
         */
        String versions() {
            return agents.stream()
                    .filter(one -> !one.startsWith("${") && !isShortForm(one))
                    .collect(joining(", "));
        }

        private boolean isShortForm(String agent) {
            return agents.stream().anyMatch(other -> !other.equals(agent) && other.endsWith(agent));
        }
    }

    private static void write(JsonWriter json, Details details) {
        json.text("ip", details.program().ip())
                .text("app", details.program().app())
                .text("agent", details.versions())
                .flag("byAddress", details.program().connection().equals(BY_ADDRESS))
                .texts("grpcPorts", List.copyOf(details.grpcPorts()));
        json.objects("registered", details.registered(), ServiceHistoryEndpoints::writeName);
        json.objects("subscribed", details.subscribed(), ServiceHistoryEndpoints::writeName);
        json.objects(
                "listened",
                details.listened().entrySet(),
                (members, config) ->
                        members.text("namespaceId", config.getKey().namespace().id())
                                .text("groupName", config.getKey().group())
                                .text("dataId", config.getKey().dataId())
                                .text("md5", config.getValue()));
    }
}
