package dev.pharos.server.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.DataFolderOption;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.folder.ClusterSecretFile;
import dev.pharos.server.logging.LogText;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.text.TextLines;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code cluster}: forms a cluster, checks its list, moves its lead, prints its secret. */
@Command(
        name = "cluster",
        description = "Form a cluster, check a list of nodes, move the lead, or print the secret.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  pharos cluster form --without 10.0.0.13:8848",
            "  pharos cluster check conf/cluster.conf.new",
            "  pharos cluster transfer-leader 10.0.0.12:8848",
            "  pharos cluster token >> conf/application.properties"
        })
public final class ClusterCli {
    private static final String VARIABLE = "PHAROS_CLUSTER_SECRET";

    @Command(description = "Form the cluster without listed nodes that do not answer.")
    int form(
            @Mixin NodeCommand command,
            @Option(
                            names = "--without",
                            required = true,
                            split = ",",
                            paramLabel = "HOST:PORT",
                            description = "The nodes not to wait for; they can join later.")
                    List<String> without)
            throws IOException {
        NodeClient node = command.node();
        String nodes = String.join(",", without);
        NodeClient.Response response =
                node.send("/v1/core/cluster/form", Map.of(), Map.of("without", nodes));
        if (!response.isSuccess()) {
            throw node.refused(response);
        }
        if (command.json()) {
            command.print(json -> json.text("without", nodes));
        } else {
            command.out().println("the cluster forms without waiting for " + nodes);
        }
        return 0;
    }

    @Command(
            description =
                    "Show what a list of nodes does once all members have it. Changes"
                            + " nothing; exits with 1 if the list has mistakes.")
    int check(
            @Mixin NodeCommand command,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "FILE",
                            description = "The edited list; by default the one that the node uses.")
                    Optional<Path> file)
            throws IOException {
        Map<String, String> list = file.isPresent() ? Map.of("list", read(file.get())) : Map.of();
        JsonObject preview = post(command.node(), "/v3/admin/core/cluster/check", list);
        List<String> mistakes = preview.texts("mistakes");
        if (command.json()) {
            command.out().println(preview.json());
        } else {
            TextTable table = new TextTable("NODE", "CHANGE", "WHEN");
            for (JsonObject node : preview.objects("nodes")) {
                table.row(
                        node.text("address", ""), node.text("change", ""), node.text("detail", ""));
            }
            table.print(command.out());
            command.out()
                    .printf(
                            "afterwards: %d members, of which durable writes need %d%n",
                            preview.number("members", 0), preview.number("majority", 0));
            mistakes.forEach(one -> command.out().println("mistake: " + LogText.escape(one)));
        }
        return mistakes.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    /** Ends the text with a comment, because the node takes an empty one for none. */
    private static String read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(file + " cannot be read (expected: a list of nodes)");
        }
        return TextLines.of(Files.readAllBytes(file)).text() + "\n#";
    }

    @Command(
            name = "transfer-leader",
            description = "Move the lead to another node. Any node can be asked.")
    int transferLeader(
            @Mixin NodeCommand command,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "HOST:PORT",
                            description = "The new leader; by default a follower without trouble.")
                    Optional<String> to)
            throws IOException {
        Map<String, String> wanted = to.map(one -> Map.of("to", one)).orElse(Map.of());
        JsonObject done = post(command.node(), "/v3/admin/core/cluster/leader", wanted);
        command.out().println(command.json() ? done.json() : done.text("leader", "") + " leads");
        return 0;
    }

    /** Calls the admin API, and returns the {@code data} of its response. */
    static JsonObject post(NodeClient node, String path, Map<String, String> parameters)
            throws IOException {
        return node.object(node.send(path, Map.of(), parameters))
                .object("data")
                .orElseThrow(() -> new IOException(node.base() + " answers without data"));
    }

    /**
     * Reads the secret from local files only, never over the network: users who can read the
     * settings of a node can read it anyway.
     */
    @Command(
            description = {
                "Print the secret of this node's cluster as a line for the"
                        + " conf/application.properties of every other node. Without a secret,"
                        + " print a"
                        + " new one for all nodes."
            })
    int token(@Mixin DataFolderOption dataFolderOption, @Mixin OutputFormat format)
            throws IOException {
        String secret = secret(dataFolderOption.path());
        boolean made = secret.isBlank();
        if (made) {
            secret = ClusterSecretFile.random();
        }
        String line = SettingKeys.CLUSTER_SECRET + "=" + secret;
        if (format.json()) {
            format.print(json -> json.text("line", line).flag("made", made));
        } else {
            format.out().println(line);
        }
        if (made) {
            format.err()
                    .println(
                            "pharos: this node has no secret yet, so this is a new one: put the"
                                    + " line into conf/application.properties of every node, then"
                                    + " restart all of them");
        }
        return 0;
    }

    private static String secret(Path data) throws IOException {
        Path beside = data.toAbsolutePath().normalize().resolveSibling("conf");
        Path file = beside.resolve("application.properties");
        Properties properties = new Properties();
        if (Files.exists(file)) {
            try (Reader reader = Files.newBufferedReader(file, UTF_8)) {
                properties.load(reader);
            }
        }
        String set =
                System.getenv()
                        .getOrDefault(
                                VARIABLE,
                                properties.getProperty(SettingKeys.CLUSTER_SECRET.name(), ""));
        ClusterSecretFile made = new ClusterSecretFile(data);
        Optional<String> kept = made.read();
        if (set.equals(SettingKeys.SECRET_MADE) && kept.isEmpty()) {
            throw new IOException(
                    made
                            + " does not exist: the node that forms the cluster creates it, so run"
                            + " this command there, after the cluster has formed");
        }
        return set.isBlank() || set.equals(SettingKeys.SECRET_MADE) ? kept.orElse("") : set;
    }
}
