package dev.pharos.server.cli.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.IpAddresses;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Listing;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.login.LoginReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code service}, which lists services and shows their instances and history. */
@Command(
        name = "service",
        description = "List services, show their instances and history, and disable instances.",
        subcommands = {
            InstanceCli.Disable.class,
            InstanceCli.Enable.class,
            InstanceCli.Deregister.class,
            RemoveUnconfirmedCli.class
        },
        footer = {
            "  pharos service list --namespace dev",
            "  pharos service show orders --group shop --json",
            "  pharos service history orders --group shop",
            "  pharos service find 10.0.0.7",
            "  pharos service disable orders 10.0.0.7:8080"
        })
public final class ServiceCli {

    private static final Phrase GROUP = new Phrase("GROUP");
    private static final Phrase SERVICE = new Phrase("SERVICE");
    private static final Phrase ADDRESS = new Phrase("ADDRESS");
    private static final Phrase HEALTHY = new Phrase("HEALTHY");
    private static final Phrase ENABLED = new Phrase("ENABLED");
    private static final Phrase UNCONFIRMED = new Phrase("UNCONFIRMED");
    private static final Phrase REASON = new Phrase("REASON");
    private static final List<Phrase> FLAGS = List.of(new Phrase("true"), new Phrase("false"));

    @Command(
            description = "List the services of a namespace.",
            footer = {"  pharos service list", "  pharos service list --namespace dev --json"})
    void list(
            @Mixin NodeCommand command,
            @Option(
                            names = "--namespace",
                            defaultValue = "public",
                            paramLabel = "ID",
                            description = "The namespace (default: public).")
                    String namespace)
            throws IOException {
        Map<String, String> query = Map.of("namespaceId", namespace, "withInstances", "false");
        NodeClient node = command.node();
        List<JsonObject> services = node.pages("/v1/ns/catalog/services", query, "serviceList");
        if (services.isEmpty()) {
            new StoredConfigs(command.ops()).failIfUnknown(Namespace.of(namespace));
        }
        Optional<UnconfirmedCounts> unconfirmed = UnconfirmedCounts.find(node, namespace);
        BiConsumer<JsonWriter, JsonObject> members =
                (json, service) -> {
                    json.members(service);
                    unconfirmed.ifPresent(all -> json.number("unconfirmedCount", all.of(service)));
                };
        command.result(json -> json.objects("services", services, members));
        Listing<JsonObject> table =
                command.listing(services)
                        .column(GROUP, one -> one.text("groupName", ""))
                        .column(SERVICE, one -> one.text("name", ""))
                        .column(new Phrase("INSTANCES"), one -> one.text("ipCount", "0"))
                        .column(HEALTHY, one -> one.number("healthyInstanceCount", 0));
        if (command.json() || unconfirmed.isEmpty() || unconfirmed.get().byService().isEmpty()) {
            table.print();
            return;
        }
        table.column(UNCONFIRMED, unconfirmed.get()::of).print();
        command.note(
                new Phrase(
                        "pharos: note: unconfirmed instances count as healthy, although the contact"
                                + " with their clients is lost; pharos service show says why"));
    }

    /** The numbers of unconfirmed instances, by the group and the name of their service. */
    private record UnconfirmedCounts(Map<List<String>, Long> byService) {
        /** Returns empty if the user has not logged in. */
        static Optional<UnconfirmedCounts> find(NodeClient node, String namespace)
                throws IOException {
            NodeClient.Response response =
                    node.find(
                            "/v3/admin/ops/service/unconfirmed", Map.of("namespaceId", namespace));
            if (!response.isSuccess()) {
                return Optional.empty();
            }
            Map<List<String>, Long> counts = new HashMap<>();
            for (JsonObject one : node.object(response).objects("data")) {
                counts.put(
                        List.of(one.text("groupName", ""), one.text("serviceName", "")),
                        one.number("unconfirmedCount", 0));
            }
            return Optional.of(new UnconfirmedCounts(counts));
        }

        /** Returns the number for a service of Nacos' catalog. */
        long of(JsonObject service) {
            return byService.getOrDefault(
                    List.of(service.text("groupName", ""), service.text("name", "")), 0L);
        }
    }

    @Command(
            description = "Show a service with its instances.",
            footer = "  pharos service show orders --group shop")
    int show(@Mixin NodeCommand command, @Mixin ServiceOptions service) throws IOException {
        NodeClient node = command.node();
        Map<String, String> parameters = service.parameters();
        NodeClient.Response profile = node.find("/v1/ns/service", parameters);
        if (!profile.isSuccess()) {
            command.note(
                    Phrase.of("pharos: ")
                            .plus(profile.reason().withEnglish(profile.body().strip())));
            // Asks the v2 API whether the service exists, because its errors have codes.
            boolean isMissing = node.find("/v2/ns/service", parameters).isMissingService();
            return isMissing ? ExitCodes.NEGATIVE : ExitCodes.FAILED;
        }
        List<JsonObject> hosts = new ArrayList<>();
        for (JsonObject cluster : Json.parse(profile.body()).objects("clusters")) {
            Map<String, String> where =
                    Forms.with(parameters, "clusterName", cluster.text("name", ""));
            hosts.addAll(node.pages("/v1/ns/catalog/instances", where, "list"));
        }
        Optional<List<JsonObject>> unconfirmed = findUnconfirmed(node, parameters);
        command.result(
                json -> {
                    json.raw("service", profile.body().getBytes(UTF_8))
                            .objects("instances", hosts, JsonWriter::members);
                    unconfirmed.ifPresent(
                            all -> json.objects("unconfirmed", all, JsonWriter::members));
                });
        command.listing(hosts)
                .column(ADDRESS, ServiceCli::address)
                .column(new Phrase("WEIGHT"), one -> one.text("weight", ""))
                .column(HEALTHY, flag("healthy"))
                .column(ENABLED, flag("enabled"))
                .column(new Phrase("EPHEMERAL"), flag("ephemeral"))
                .column(new Phrase("CLUSTER"), one -> one.text("clusterName", ""))
                .column(new Phrase("META"), one -> one.textMap("metadata"))
                .print();
        if (command.json()) {
            return 0;
        }
        if (unconfirmed.isPresent() && !unconfirmed.get().isEmpty()) {
            printUnconfirmed(command, service, unconfirmed.get());
        } else if (hasGrpcOwner(node, parameters, hosts)) {
            command.note(
                    new Phrase(
                            "pharos: note: instances of gRPC clients cannot be deregistered over"
                                    + " HTTP; use pharos service disable to stop calls to them"));
        }
        return 0;
    }

    /** Returns empty if the user has not logged in. */
    private static Optional<List<JsonObject>> findUnconfirmed(
            NodeClient node, Map<String, String> service) throws IOException {
        NodeClient.Response response = node.find("/v3/admin/ops/instance/unconfirmed", service);
        return response.isSuccess()
                ? Optional.of(node.object(response).objects("data"))
                : Optional.empty();
    }

    private static void printUnconfirmed(
            NodeCommand command, ServiceOptions service, List<JsonObject> instances) {
        command.line("");
        command.listing(instances)
                .column(UNCONFIRMED, ServiceCli::address)
                .column(new Phrase("CLUSTER"), one -> one.text("clusterName", ""))
                .column(new Phrase("CONTACT LOST"), one -> Words.time(one.number("since", 0)))
                .column(new Phrase("KEPT UNTIL"), one -> Words.time(one.number("until", 0)))
                .column(REASON, one -> EventText.lostContact(one.text("reason", "")))
                .print();
        String selection = Words.quoted(service.name()) + service.options();
        command.note(
                new Phrase(
                                "pharos: note: consumers still call unconfirmed"
                                        + " instances; if you know that they are dead, run:"
                                        + " {command}")
                        .with(
                                "command",
                                command.suggest("service remove-unconfirmed " + selection)));
    }

    /**
     * Returns whether the service has an instance that was registered over gRPC. Checks only one
     * page of instances, in one cluster. Returns false if the node refuses the query, for example
     * because the user has not logged in.
     */
    private static boolean hasGrpcOwner(
            NodeClient node, Map<String, String> service, List<JsonObject> hosts)
            throws IOException {
        Optional<JsonObject> ephemeral =
                hosts.stream().filter(host -> host.flag("ephemeral", false)).findFirst();
        if (ephemeral.isEmpty()) {
            return false;
        }
        Map<String, String> search = new HashMap<>(service);
        search.put("clusterName", ephemeral.get().text("clusterName", ""));
        NodeClient.Response response = node.find("/v3/console/ops/instance/list", search);
        return response.isSuccess()
                && InstanceCli.instances(node, response).stream()
                        .anyMatch(one -> one.ownedByConnection());
    }

    @Command(
            description =
                    "Show what has happened to the instances of a service, and why. The newest"
                            + " events come first.",
            footer = {
                "  pharos service history orders --group shop",
                "  pharos service history orders --address 10.0.0.7:8080 --json"
            })
    int history(@Mixin NodeCommand command, @Mixin EventQuery query) throws IOException {
        JsonObject history = data(command, "/v3/admin/ns/service/history", query.parameters());
        List<JsonObject> events = history.objects("pageItems");
        List<String> silent = history.texts("silentNodes");
        List<JsonObject> refused = history.objects("refusedClients");
        boolean isUnknown =
                events.isEmpty()
                        && refused.isEmpty()
                        && silent.isEmpty()
                        && command.node()
                                .find("/v2/ns/service", query.service.parameters())
                                .isMissingService();
        int status = isUnknown ? ExitCodes.NEGATIVE : 0;
        if (command.json()) {
            command.result(
                    json ->
                            json.objects("events", events, JsonWriter::members)
                                    .objects("refusedClients", refused, JsonWriter::members)
                                    .texts("silentNodes", silent));
            return status;
        }
        if (!isUnknown) {
            command.listing(events)
                    .column(new Phrase("TIME"), ServiceCli::time)
                    .column(new Phrase("INSTANCE"), ServiceCli::address)
                    .column(new Phrase("EVENT"), EventText::kind)
                    .column(new Phrase("NODE"), one -> one.text("node", ""))
                    .column(REASON, EventText::reason)
                    .print();
        }
        refused.forEach(one -> command.line(EventText.refusal(one.as(LoginReport.Entry.class))));
        long older = history.number("totalCount", 0) - events.size();
        if (older > 0) {
            command.note(
                    new Phrase(
                                    "pharos: {count} older events are left out; to see them,"
                                            + " increase --last N")
                            .with("count", older));
        } else if (events.isEmpty() && refused.isEmpty()) {
            command.note(
                    new Phrase(
                            "pharos: no such event is known; check the service name, --group and"
                                    + " --namespace. Nodes keep only the latest events, and only"
                                    + " while they run"));
        }
        warnOfSilent(command, silent);
        List<String> unknown =
                history.texts("nodesWithoutChanges").stream()
                        .filter(node -> !silent.contains(node))
                        .toList();
        if (!unknown.isEmpty()) {
            command.note(
                    new Phrase(
                                    "pharos: these nodes have not said which changes"
                                            + " their clients received: {nodes}")
                            .with("nodes", Phrase.list(unknown)));
        }
        return status;
    }

    /** The options that select the events for {@code history}. */
    static final class EventQuery {
        @Mixin private ServiceOptions service = new ServiceOptions();

        @Option(
                names = "--address",
                paramLabel = "IP[:PORT]",
                description = "Show only the instances at this address.")
        private String address = "";

        @Option(
                names = "--last",
                defaultValue = "50",
                paramLabel = "N",
                description = "The number of events to show (default: 50).")
        private int last;

        Map<String, String> parameters() {
            return Forms.with(
                    Forms.with(service.parameters(), "address", address), "pageSize", last);
        }
    }

    @Command(
            description =
                    "Find the instances at an address in all namespaces. Also show the instances"
                            + " that were removed from that address, and why.",
            footer = {
                "  pharos service find 10.0.0.7",
                "  pharos service find 10.0.0.7:8080 --json"
            })
    int find(
            @Mixin NodeCommand command,
            @Parameters(paramLabel = "IP[:PORT]", description = "The address to search for.")
                    String address)
            throws IOException {
        Map<String, String> search =
                Map.of("address", address, "pageSize", String.valueOf(Integer.MAX_VALUE));
        JsonObject answer = data(command, "/v3/admin/ns/instance/search", search);
        List<JsonObject> found = answer.objects("pageItems");
        List<JsonObject> gone = answer.objects("gone");
        List<String> silent = answer.texts("silentNodes");
        boolean isTruncated = Boolean.parseBoolean(answer.text("goneTruncated", ""));
        int status = found.isEmpty() ? ExitCodes.NEGATIVE : 0;
        if (command.json()) {
            command.result(
                    json ->
                            json.objects("instances", found, JsonWriter::members)
                                    .objects("gone", gone, JsonWriter::members)
                                    .flag("goneTruncated", isTruncated)
                                    .texts("silentNodes", silent));
            return status;
        }
        if (found.isEmpty()) {
            Phrase message =
                    gone.isEmpty()
                            ? new Phrase(
                                    "pharos: no instance is at {address}, and no removal is"
                                            + " recorded for that address")
                            : new Phrase("pharos: no instance is at {address} now");
            command.note(message.with("address", address));
        } else {
            places(command, found)
                    .column(HEALTHY, flag("healthy"))
                    .column(ENABLED, flag("enabled"))
                    .print();
        }
        if (!gone.isEmpty()) {
            if (!found.isEmpty()) {
                command.line("");
            }
            places(command, gone)
                    .column(new Phrase("REMOVED"), ServiceCli::time)
                    .column(REASON, EventText::reason)
                    .print();
        }
        if (isTruncated) {
            command.note(
                    new Phrase(
                            "pharos: the list of removed instances may be incomplete; search for a"
                                    + " more specific address, such as IP:PORT"));
        }
        warnOfSilent(command, silent);
        return status;
    }

    /** Begins a table with the columns that say where each instance is. */
    private static Listing<JsonObject> places(NodeCommand command, List<JsonObject> instances) {
        return command.listing(instances)
                .column(new Phrase("NAMESPACE"), one -> one.text("namespaceId", ""))
                .column(GROUP, one -> one.text("groupName", ""))
                .column(SERVICE, one -> one.text("serviceName", ""))
                .column(ADDRESS, ServiceCli::address);
    }

    private static JsonObject data(NodeCommand command, String path, Map<String, String> query)
            throws IOException {
        Phrase missing = new Phrase("the node sent an answer without data");
        return command.node()
                .object(path, query)
                .object("data")
                .orElseThrow(() -> new PhrasedException(missing));
    }

    private static void warnOfSilent(OutputFormat format, List<String> silent) {
        if (!silent.isEmpty()) {
            format.note(
                    new Phrase(
                                    "pharos: events or reasons may be missing, because these nodes"
                                            + " did not answer: {nodes}")
                            .with("nodes", Phrase.list(silent)));
        }
    }

    private static String time(JsonObject event) {
        return Words.time(event.number("time", 0));
    }

    private static Function<JsonObject, Object> flag(String field) {
        return instance -> Words.translated(instance.text(field, ""), FLAGS);
    }

    private static String address(JsonObject instance) {
        return IpAddresses.withPort(instance.text("ip", ""), instance.integer("port", 0));
    }
}
