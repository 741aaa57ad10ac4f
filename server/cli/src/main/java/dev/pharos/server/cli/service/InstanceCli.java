package dev.pharos.server.cli.service;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.server.api.console.InstanceStatus;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The base class of the commands that change one instance of a service. */
abstract sealed class InstanceCli implements Callable<Integer> {
    private static final Pattern ADDRESS = Pattern.compile("\\[?(.+?)]?:([0-9]{1,5})");
    private static final String STAYS = "stays";
    private static final String INSTANCE = "/v3/admin/ns/instance";

    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ServiceOptions service = new ServiceOptions();

    @Parameters(index = "1", paramLabel = "IP:PORT", description = "The address of the instance.")
    private String address = "";

    @Option(
            names = "--cluster",
            defaultValue = "DEFAULT",
            paramLabel = "NAME",
            description =
                    "The cluster of the instance, as printed by service show (default: DEFAULT).")
    private String cluster = "";

    /**
     * Changes an instance, and returns the exit code.
     *
     * @param place the request parameters that identify the instance
     */
    abstract int change(NodeClient node, Map<String, String> place, InstanceStatus instance)
            throws IOException;

    @Override
    public Integer call() throws IOException {
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            throw new PhrasedException(
                    new Phrase("{address} (expected: IP:PORT)").with("address", address));
        }
        Map<String, String> place = Forms.with(service.parameters(), "clusterName", cluster);
        NodeClient node = command.node();
        Map<String, String> search = Forms.with(place, "address", address);
        NodeClient.Response response = node.find("/v3/console/ops/instance/list", search);
        List<InstanceStatus> found =
                response.isMissingService() ? List.of() : instances(node, response);
        if (found.isEmpty()) {
            String hint = command.suggest("service find " + address);
            return command.negative(
                    new Phrase(
                                    "pharos: {service} has no instance {address} in the cluster"
                                            + " {cluster} (see {command})")
                            .with("service", service.name())
                            .with("address", address)
                            .with("cluster", cluster)
                            .with("command", hint));
        }
        place.put("ip", parts.group(1));
        place.put("port", parts.group(2));
        return change(node, place, found.getFirst());
    }

    /** Prints the message, or {@code outcome} for {@code --json}, and returns the exit code. */
    int report(String outcome, Phrase message) {
        command.line(message);
        command.result(json -> json.text("instance", outcome));
        return outcome.equals(STAYS) ? ExitCodes.NEGATIVE : 0;
    }

    static List<InstanceStatus> instances(NodeClient node, NodeClient.Response page)
            throws IOException {
        return node.object(page)
                .object("data")
                .orElseThrow()
                .list("pageItems", InstanceStatus.class);
    }

    /** Returns the command line that runs another subcommand on the same instance. */
    String command(String verb) {
        String words = "service " + verb + " " + Words.quoted(service.name()) + " " + address;
        String place = service.options();
        return command.suggest(words + place + " --cluster " + Words.quoted(cluster));
    }

    Phrase name() {
        return new Phrase("{address} of {service}")
                .with("address", address)
                .with("service", service.name());
    }

    static void setEnabled(NodeClient node, Map<String, String> place, boolean isEnabled)
            throws IOException {
        place.put("enabled", String.valueOf(isEnabled));
        place.put("lasting", "true");
        var _ = node.object(node.put(INSTANCE + "/partial", place));
    }

    @Command(
            name = "disable",
            description =
                    "Stop clients from calling an instance. It stays disabled even if it registers"
                            + " again.",
            footer = "  pharos service disable orders 10.0.0.7:8080")
    static final class Disable extends InstanceCli {
        @Override
        int change(NodeClient node, Map<String, String> place, InstanceStatus instance)
                throws IOException {
            setEnabled(node, place, false);
            return report(
                    "disabled",
                    new Phrase("disabled {instance}; to undo this: {command}")
                            .with("instance", name())
                            .with("command", command("enable")));
        }
    }

    @Command(
            name = "enable",
            description = "Let clients call a disabled instance again.",
            footer = "  pharos service enable orders 10.0.0.7:8080")
    static final class Enable extends InstanceCli {
        @Override
        int change(NodeClient node, Map<String, String> place, InstanceStatus instance)
                throws IOException {
            setEnabled(node, place, true);
            return report("enabled", new Phrase("enabled {instance}").with("instance", name()));
        }
    }

    @Command(
            name = "deregister",
            description =
                    "Remove an instance. An instance that was registered over an open gRPC"
                            + " connection cannot be removed; disable it instead.",
            footer = "  pharos service deregister orders 10.0.0.7:8080")
    static final class Deregister extends InstanceCli {
        @Override
        int change(NodeClient node, Map<String, String> place, InstanceStatus instance)
                throws IOException {
            boolean isEphemeral = instance.ephemeral();
            String origin = instance.metadata().getOrDefault(CopyMark.ORIGIN_KEY, "");
            if (!origin.isEmpty() && instance.ownedByConnection()) {
                return report(
                        STAYS,
                        new Phrase(
                                        "{instance} stays registered, because it is a copy of an"
                                                + " instance at {origin}. Deregister the original"
                                                + " instance. To stop calls to the instance, run:"
                                                + " {command}")
                                .with("instance", name())
                                .with("origin", origin)
                                .with("command", command("disable")));
            }
            if (instance.ownedByConnection()) {
                return report(
                        STAYS,
                        new Phrase(
                                        "{instance} stays registered, because only the gRPC client"
                                                + " that registered it can deregister it. To stop"
                                                + " calls to the instance, run: {command}")
                                .with("instance", name())
                                .with("command", command("disable")));
            }
            place.put("ephemeral", String.valueOf(isEphemeral));
            var _ = node.object(node.delete(INSTANCE, place));
            Phrase message =
                    isEphemeral
                            ? new Phrase(
                                    "deregistered {instance}; if its client still runs, the next"
                                            + " heartbeat registers it again")
                            : new Phrase("deregistered {instance}");
            return report("deregistered", message.with("instance", name()));
        }
    }
}
