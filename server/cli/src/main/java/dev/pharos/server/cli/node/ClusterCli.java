package dev.pharos.server.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.DataFolderOption;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.folder.ClusterSecretFile;
import dev.pharos.server.logging.LogText;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.PhrasedException;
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

/**
 * The command {@code cluster}, which forms or recovers a cluster, checks a list of nodes, transfers
 * the leadership, or prints the cluster's secret.
 */
@Command(
        name = "cluster",
        subcommands = RecoverCli.class,
        description =
                "Form or recover a cluster, check a list of nodes, change the leader,"
                        + " or print the cluster"
                        + " secret.",
        footer = {
            "  pharos cluster form --without 10.0.0.13:8848",
            "  pharos cluster recover",
            "  pharos cluster check conf/cluster.conf.new",
            "  pharos cluster transfer-leader 10.0.0.12:8848",
            "  pharos cluster token >> conf/application.properties"
        })
public final class ClusterCli {
    private static final String VARIABLE = "PHAROS_CLUSTER_SECRET";
    private static final List<Phrase> CHANGES =
            List.of(new Phrase("stays"), new Phrase("joins"), new Phrase("leaves"));

    @Command(
            description =
                    "Form a new cluster, even if some of the nodes in cluster.conf do"
                            + " not answer. The cluster does not get the data of these nodes, so"
                            + " the command refuses while one of them is running.")
    void form(
            @Mixin NodeCommand command,
            @Option(
                            names = "--without",
                            required = true,
                            split = ",",
                            paramLabel = "HOST:PORT",
                            description =
                                    "The nodes that the cluster should not wait for. They can join"
                                            + " later.")
                    List<String> without)
            throws IOException {
        NodeClient node = command.node();
        String nodes = String.join(",", without);
        NodeClient.Response response = node.post("/v1/core/cluster/form", Map.of("without", nodes));
        node.requireSuccess(response);
        command.result(json -> json.text("without", nodes));
        command.line(
                new Phrase(
                                "the cluster forms without waiting for {nodes}. If such"
                                        + " a node has data, the cluster does not get that data")
                        .with("nodes", nodes));
    }

    @Command(
            description =
                    "Preview how the cluster would change if all members used the given list of"
                            + " nodes. Nothing is changed. The exit code is 1 if the list has"
                            + " mistakes.")
    int check(
            @Mixin NodeCommand command,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "FILE",
                            description =
                                    "The file with the new list (default: the list that the node"
                                            + " uses now).")
                    Optional<Path> file)
            throws IOException {
        Map<String, String> list = file.isPresent() ? Map.of("list", read(file.get())) : Map.of();
        JsonObject preview = command.node().call("/v3/admin/core/cluster/check", list);
        List<Phrase> mistakes = preview.phrases("mistakes");
        command.result(json -> json.members(preview));

        command.listing(preview.objects("nodes"))
                .column(new Phrase("NODE"), one -> one.text("address", ""))
                .column(
                        Phrase.inContext("member", "CHANGE"),
                        one -> Words.translated(one.text("change", ""), CHANGES))
                .column(new Phrase("WHEN"), one -> one.phrase("detail"))
                .print();
        command.line(
                new Phrase(
                                "afterwards: {members} members, of which durable writes need"
                                        + " {majority}")
                        .with("members", preview.number("members", 0))
                        .with("majority", preview.number("majority", 0)));
        for (Phrase note : preview.phrases("notes")) {
            command.line(
                    new Phrase("note: {note}")
                            .with("note", LogText.escape(command.language().text(note))));
        }
        for (Phrase mistake : mistakes) {
            command.line(
                    new Phrase("mistake: {mistake}")
                            .with("mistake", LogText.escape(command.language().text(mistake))));
        }
        return mistakes.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    /**
     * Reads a file with a list of nodes, and appends the comment line "#". This keeps the request
     * from being empty. For an empty request, the node would check its own node list instead of the
     * file.
     */
    private static String read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new PhrasedException(
                    new Phrase("{file} cannot be read (expected: a list of nodes)")
                            .with("file", file));
        }
        return TextLines.of(Files.readAllBytes(file)).text() + "\n#";
    }

    @Command(
            name = "transfer-leader",
            description =
                    "Make another node the leader. You can run this command against any node.")
    void transferLeader(
            @Mixin NodeCommand command,
            @Parameters(
                            arity = "0..1",
                            paramLabel = "HOST:PORT",
                            description = "The new leader (default: a healthy follower).")
                    Optional<String> to)
            throws IOException {
        Map<String, String> wanted = to.map(one -> Map.of("to", one)).orElse(Map.of());
        JsonObject done = command.node().call("/v3/admin/core/cluster/leader", wanted);
        command.result(json -> json.members(done));
        command.line(new Phrase("{node} is the leader").with("node", done.text("leader", "")));
    }

    /**
     * Prints the cluster secret. The secret is read only from local files, never over the network.
     * So the command reveals it only to users who can already read the node's settings.
     */
    @Command(
            description = {
                "Print the cluster secret as a line that you can add to conf/application.properties"
                        + " on the other nodes. If this node has no secret, generate a new secret,"
                        + " which you must then set on all nodes."
            })
    void token(@Mixin DataFolderOption dataFolderOption, @Mixin OutputFormat format)
            throws IOException {
        String secret = secret(dataFolderOption.path());
        boolean made = secret.isBlank();
        if (made) {
            secret = Secrets.random();
        }
        String line = SettingKeys.CLUSTER_SECRET + "=" + secret;
        format.result(json -> json.text("line", line).flag("made", made));
        if (!format.json()) {
            format.out().println(line);
        }
        if (made) {
            format.note(
                    new Phrase(
                            "pharos: this node has no cluster secret yet, so this is a new one."
                                    + " Add the printed line to conf/application.properties on"
                                    + " every node. In a running cluster, also add"
                                    + " pharos.cluster.previous-secret=none, and restart one"
                                    + " node at a time"));
        }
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
        String inFile = properties.getProperty(SettingKeys.CLUSTER_SECRET.name(), "");
        String set = System.getenv().getOrDefault(VARIABLE, inFile);
        ClusterSecretFile made = new ClusterSecretFile(data);
        Optional<String> kept = made.read();
        if (set.equals(SettingKeys.SECRET_MADE) && kept.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} does not exist. The node that forms the cluster creates"
                                            + " this file. Wait until the cluster has formed, then"
                                            + " run this command on that node")
                            .with("file", made));
        }
        return set.isBlank() || set.equals(SettingKeys.SECRET_MADE) ? kept.orElse("") : set;
    }
}
