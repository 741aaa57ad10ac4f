package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.Language;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.CredentialFiles;
import dev.pharos.server.remote.link.RemoteHttp;
import dev.pharos.server.remote.link.RemoteReader;
import dev.pharos.server.remote.link.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select the server to migrate from, and the account for logging in to it. */
final class SourceLogin {
    @Option(
            names = "--nacos",
            required = true,
            paramLabel = "URL",
            description =
                    "The server to read from, as HOST:PORT or as a URL with its context path.")
    private String server = "";

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "The user name for logging in to the --nacos server.")
    private String user = "";

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "A file that contains the password for --user. Without this option, the command"
                            + " asks for the password.")
    private Optional<Path> file = Optional.empty();

    RemoteReader reader(Language language) throws IOException {
        NodeClient client = NodeClient.forAddress("--nacos", server);
        return reader(
                client, user, user.isEmpty() ? "" : CredentialFiles.password(user, file, language));
    }

    /** Returns a reader for the node that the command has selected. */
    static RemoteReader readerOf(NodeClient node) throws IOException {
        node.requireSuccess(
                node.find("/v1/console/namespaces", Map.of())); // explains a missing login
        return reader(node, "", "");
    }

    private static RemoteReader reader(NodeClient client, String user, String password)
            throws IOException {
        Transport transport =
                (method, target, headers, form) -> {
                    NodeClient.Response response = client.ask(method, target, headers, form);
                    return new RemoteHttp.Response(response.status(), response.body());
                };
        return new RemoteReader(
                new RemoteHttp(transport, user, password, () -> System.nanoTime() / 1_000_000));
    }
}
