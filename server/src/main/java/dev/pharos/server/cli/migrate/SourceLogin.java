package dev.pharos.server.cli.migrate;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.source.ServerReader;
import dev.pharos.server.cli.options.CredentialFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that select the server to migrate from, and the account for logging in to it. */
final class SourceLogin {
    private static final String BEARER = "Bearer ";

    /**
     * The login paths, in the order in which they are tried. The v3 path must come first: on a
     * Nacos 3 with client authentication turned off, the v1 path returns no admin token.
     */
    private static final List<String> PATHS = List.of("/v3/auth/user/login", "/v1/auth/login");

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

    ServerReader reader() throws IOException {
        NodeClient client = NodeClient.forAddress("--nacos", server);
        if (!user.isEmpty()) {
            client.withToken(Optional.of(token(client, CredentialFiles.password(user, file))));
        }
        return ServerReader.of(client, "--user NAME --password-file FILE");
    }

    private String token(NodeClient client, String password) throws IOException {
        String refusal = "";
        for (String path : PATHS) {
            NodeClient.Response response =
                    client.send(path, Map.of(), Map.of("username", user, "password", password));
            Optional<String> token =
                    response.isSuccess() ? token(response.body()) : Optional.empty();
            if (token.isPresent()) {
                return token.get();
            }
            refusal = response.body().strip();
        }
        throw new IOException(client.base() + " refuses the login of " + user + ": " + refusal);
    }

    /**
     * Extracts the token from a login response. Nacos 1.1.3 returns the token in {@code data}, with
     * the prefix "Bearer".
     */
    private static Optional<String> token(String body) {
        JsonObject json = Json.parse(body);
        return json.scalar("accessToken")
                .or(
                        () ->
                                json.scalar("data")
                                        .filter(text -> text.startsWith(BEARER))
                                        .map(text -> text.substring(BEARER.length())));
    }
}
