package dev.pharos.server.cli.options;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that all commands for a running node share. They select the node and the output
 * format. If the selected node is unreachable, the command fails instead of trying another node.
 */
public final class NodeCommand extends OutputFormat {
    /** The environment variable that replaces {@code --server}. */
    public static final String SERVER_VARIABLE = "PHAROS_SERVER";

    @Option(
            names = "--server",
            paramLabel = "HOST:PORT",
            description =
                    "The node to connect to (default: the variable PHAROS_SERVER, or"
                            + " else the local node that uses the data folder).")
    private String server = "";

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description =
                    "The data folder of the node (default: the data folder of this installation).")
    private Path data = Path.of("");

    @Mixin private TlsOptions tls = new TlsOptions();
    private @Nullable NodeClient connected;

    /**
     * Returns the client for the selected node. If PHAROS_USER and PHAROS_PASSWORD are set, the
     * client logs in with them. Without these variables, a client for a local node uses the
     * operator token from the node's data folder.
     *
     * @throws NodeClient.UnreachableException if the node is not running
     */
    public NodeClient node() throws IOException {
        if (connected == null) {
            NodeClient client =
                    isNamed()
                            ? tls.client(
                                    server.isEmpty() ? SERVER_VARIABLE : "--server",
                                    address().orElseThrow())
                            : localClient(data());
            client.onStaleData(
                    text -> note(new Phrase("pharos: warning: {text}").with("text", text)));
            String user = System.getenv().getOrDefault("PHAROS_USER", "");
            String password = System.getenv().getOrDefault("PHAROS_PASSWORD", "");
            connected =
                    user.isEmpty() || password.isEmpty() ? client : client.loggedIn(user, password);
        }
        return connected;
    }

    /**
     * Names the node on standard error if PHAROS_SERVER has selected it. Call this in commands that
     * people combine with {@code shutdown.sh} or {@code restore}, because those two always act on
     * the local node.
     */
    public void noteServerOfVariable() {
        if (server.isEmpty()) {
            address()
                    .ifPresent(
                            node ->
                                    note(
                                            new Phrase(
                                                            "pharos: note: using the node"
                                                                    + " {node}, because"
                                                                    + " PHAROS_SERVER is set")
                                                    .with("node", node)));
        }
    }

    /**
     * Fails if PHAROS_SERVER has selected the node while a node runs on the data folder of this
     * installation. A script would act on the first node, and then stop the second one.
     */
    public void refuseVariableBesideLocalNode() throws IOException {
        if (server.isEmpty()
                && address().isPresent()
                && DataFolder.runningNodeNote(data()).isPresent()) {
            throw new PhrasedException(
                    new Phrase(
                                    "nothing was changed: PHAROS_SERVER selects {node},"
                                            + " but shutdown.sh would stop the node that runs on"
                                            + " {folder} (select the node with --server HOST:PORT"
                                            + " or --data DIR)")
                            .with("node", address().orElseThrow())
                            .with("folder", data().toAbsolutePath().normalize()));
        }
    }

    /** Returns a client for the operators' API of the selected node. */
    public OpsClient ops() throws IOException {
        return new OpsClient(node(), this::suggest);
    }

    /** Returns a complete command line for this node, which the user can copy from a message. */
    public String suggest(String words) {
        String folder = data.toString().isEmpty() ? "" : " --data " + Words.quoted(data.toString());
        return "pharos "
                + words
                + (server.isEmpty() ? folder : " --server " + Words.quoted(server));
    }

    /** Returns a client for the node that runs on a data folder. It uses the operator token. */
    public static NodeClient localClient(Path folder) throws IOException {
        Optional<String> token = DataFolder.operatorToken(folder);
        Optional<String> url = DataFolder.runningNodeUrl(folder);
        if (url.isEmpty()) {
            throw new NodeClient.UnreachableException(
                    new Phrase(
                                    "no node runs on {folder} (start it, or select another node"
                                            + " with --server HOST:PORT or --data DIR)")
                            .with("folder", folder.toAbsolutePath().normalize()),
                    null);
        }
        return NodeClient.forOwnNode(url.get(), TlsOptions.ofOwnNode(folder), token.orElse(""));
    }

    /** Returns the selected data folder. It is meaningful only if the node runs on this machine. */
    public Path data() {
        return data.toString().isEmpty() ? DataFolderOption.defaultPath() : data;
    }

    /** Returns whether the node was selected by its address. */
    public boolean isNamed() throws IOException {
        if (!server.isEmpty() && !data.toString().isEmpty()) {
            throw new PhrasedException(new Phrase("--server and --data cannot be used together"));
        }
        return address().isPresent();
    }

    /**
     * Returns the address from {@code --server}, or else from PHAROS_SERVER. The variable is
     * ignored if {@code --data} selects a local node.
     */
    private Optional<String> address() {
        if (!server.isEmpty()) {
            return Optional.of(server);
        }
        return data.toString().isEmpty() ? serverOfEnvironment() : Optional.empty();
    }

    /** Returns the address in the variable PHAROS_SERVER, which replaces {@code --server}. */
    public static Optional<String> serverOfEnvironment() {
        return Optional.ofNullable(System.getenv(SERVER_VARIABLE)).filter(one -> !one.isBlank());
    }
}
