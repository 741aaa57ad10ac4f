package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.source.ServerReader;
import dev.pharos.server.cli.options.CredentialFiles;
import dev.pharos.server.cli.output.Language;
import dev.pharos.server.spi.PhrasedException;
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

    ServerReader reader(Language language) throws IOException {
        NodeClient client = NodeClient.forAddress("--nacos", server);
        if (!user.isEmpty()) {
            String password = CredentialFiles.password(user, file, language);
            client.withToken(Optional.of(token(client, password)));
        }
        return ServerReader.of(client, Phrase.of("--user NAME --password-file FILE"));
    }

    private String token(NodeClient client, String password) throws IOException {
        Phrase refusal = Phrase.EMPTY;
        for (String path : PATHS) {
            NodeClient.Response response =
                    client.send(path, Map.of(), Map.of("username", user, "password", password));
            Optional<String> token =
                    response.isSuccess() ? token(response.body()) : Optional.empty();
            if (token.isPresent()) {
                return token.get();
            }
            refusal = new Phrase(response.body().strip(), response.reason().chinese());
        }
        throw new PhrasedException(
                new Phrase(
                                "{server} refuses the login of {user}: {reason}",
                                "{server} 拒绝了 {user} 的登录：{reason}")
                        .with(client.base(), user, refusal));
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
