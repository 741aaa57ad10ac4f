package dev.pharos.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code service}: lists services and shows their instances. */
@Command(
        name = "service",
        description = "List services and show their instances.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  pharos service list --namespace dev",
            "  pharos service show orders --group shop --json"
        })
final class ServiceCli {
    @Command(
            description = "List the services of a namespace.",
            footer = {
                "",
                "Examples:",
                "  pharos service list",
                "  pharos service list --namespace dev --json"
            })
    int list(
            @Mixin TargetNode target,
            @Mixin OutputFormat format,
            @Option(names = "--namespace", defaultValue = "public", paramLabel = "ID")
                    String namespace)
            throws IOException {
        List<JsonObject> services = all(target.node(), namespace);
        if (format.json()) {
            format.print(json -> json.raw("services", TargetNode.toJsonArray(services)));
        } else {
            TextTable table = new TextTable("GROUP", "SERVICE", "INSTANCES", "HEALTHY");
            for (JsonObject service : services) {
                table.row(
                        group(service),
                        name(service),
                        service.text("ipCount", "0"),
                        String.valueOf(healthy(service)));
            }
            table.print(format.out());
        }
        return 0;
    }

    @Command(
            description = "Show a service with its instances.",
            footer = {"", "Examples:", "  pharos service show orders --group shop"})
    int show(
            @Mixin TargetNode target,
            @Mixin OutputFormat format,
            @Parameters(paramLabel = "SERVICE") String service,
            @Option(names = "--group", defaultValue = "DEFAULT_GROUP", paramLabel = "NAME")
                    String group,
            @Option(names = "--namespace", defaultValue = "public", paramLabel = "ID")
                    String namespace)
            throws IOException {
        NodeClient node = target.node();
        Map<String, String> parameters =
                Map.of("serviceName", service, "groupName", group, "namespaceId", namespace);
        NodeClient.Response profile = node.find("/v1/ns/service", parameters);
        if (!profile.isSuccess()) {
            format.err().println("pharos: " + profile.body().strip());
            return isMissing(node, parameters) ? CliMain.NEGATIVE : CliMain.FAILED;
        }
        List<JsonObject> hosts = new ArrayList<>();
        for (JsonObject cluster : Json.parse(profile.body()).objects("clusters")) {
            Map<String, String> where = new HashMap<>(parameters);
            where.put("clusterName", cluster.text("name", ""));
            hosts.addAll(node.pages("/v1/ns/catalog/instances", where, "list"));
        }
        if (format.json()) {
            byte[] body = profile.body().getBytes(UTF_8);
            format.print(
                    json ->
                            json.raw("service", body)
                                    .raw("instances", TargetNode.toJsonArray(hosts)));
        } else {
            instances(hosts).print(format.out());
        }
        return 0;
    }

    /** Asks the API v2, whose refusals have codes. */
    private static boolean isMissing(NodeClient node, Map<String, String> service)
            throws IOException {
        return node.find("/v2/ns/service", service).isMissingService();
    }

    private static TextTable instances(List<JsonObject> hosts) {
        TextTable table =
                new TextTable(
                        "ADDRESS", "WEIGHT", "HEALTHY", "ENABLED", "EPHEMERAL", "CLUSTER", "META");
        for (JsonObject host : hosts) {
            table.row(
                    host.text("ip", "") + ":" + host.text("port", ""),
                    host.text("weight", ""),
                    host.text("healthy", ""),
                    host.text("enabled", ""),
                    host.text("ephemeral", ""),
                    host.text("clusterName", ""),
                    host.textMap("metadata").toString());
        }
        return table;
    }

    private static List<JsonObject> all(NodeClient node, String namespace) throws IOException {
        Map<String, String> parameters = Map.of("namespaceId", namespace, "withInstances", "false");
        return node.pages("/v1/ns/catalog/services", parameters, "serviceList");
    }

    private static String group(JsonObject service) {
        return service.text("groupName", "");
    }

    private static String name(JsonObject service) {
        return service.text("name", "");
    }

    private static long healthy(JsonObject service) {
        return service.number("healthyInstanceCount", 0);
    }
}
