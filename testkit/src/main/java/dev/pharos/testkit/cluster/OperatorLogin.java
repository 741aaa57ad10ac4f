package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.folder.DataFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Logs the tests in for an operator's requests, with the token in the node's data folder. The
 * {@code pharos} command does the same. An application's requests stay without a login.
 */
public final class OperatorLogin {
    /** The user name with which links and imports log in. */
    public static final String MOVER = "mover";

    /** The operator's requests. Tests that manage accounts send their own login. */
    private static final Pattern OF_OPERATOR =
            Pattern.compile(
                    String.join(
                            "|",
                            ".*/v1/cs/configs\\?(.*&)?(search|export|exportV2)=.*",
                            ".*/v1/cs/configs\\?(.*&)?(import|clone|delType)=.*",
                            "GET .*/v1/cs/configs/(listener|grays).*",
                            ".*/v[12]/cs/(history|capacity|listener|communication).*",
                            ".*/v[12]/cs/(ops|metrics|config/search).*",
                            ".*/v[12]/console/namespace.*",
                            ".*/v[12]/ns/(operator|ops)/(switches|push|log).*",
                            ".*/v[12]/ns/(operator|ops)/distro/(server|client).*",
                            ".*/v[12]/ns/(client|service/subscribers).*",
                            ".*/v[12]/(core/loader|core/ops|pharos|cmdb)/.*",
                            "(POST|PUT|DELETE) .*/v[12]/core/cluster/.*",
                            ".*/v3/(admin|console)/.*",
                            ".*/actuator/health"));

    private static final Pattern CREDENTIALS = Pattern.compile("[?&](accessToken|username)=");
    private static final Map<String, Path> DATA_FOLDERS = new ConcurrentHashMap<>();

    private OperatorLogin() {}

    /** Names the data folder of the node that answers at {@code ip:port}. */
    public static void register(String address, Path dataFolder) {
        DATA_FOLDERS.put(address, dataFolder);
    }

    /** Returns the token of the node at {@code ip:port}, or empty if the node is unknown. */
    public static Optional<String> token(String address) {
        return Optional.ofNullable(DATA_FOLDERS.get(address)).flatMap(DataFolder::operatorToken);
    }

    /** Returns the data folder of a node, with which the {@code pharos} command logs in. */
    public static String dataFolder(String address) {
        return Objects.requireNonNull(DATA_FOLDERS.get(address), address).toString();
    }

    /**
     * Returns the options with which a link or {@code pharos migrate} logs in at a node. Returns no
     * options for a server that the tests have not started.
     */
    public static List<String> optionsFor(String address) {
        return DATA_FOLDERS.containsKey(address)
                ? List.of("--user", MOVER, "--password-file", passwordFile(address).toString())
                : List.of();
    }

    /** Like {@link #optionsFor}, as the encoded parameters of a link in the HTTP API. */
    public static String parametersFor(String address) {
        return "user=" + MOVER + "&linkPassword=" + URLEncoder.encode(password(address), UTF_8);
    }

    /** Returns the password of {@link #MOVER} at a node. */
    public static String password(String address) {
        try {
            return Files.readString(passwordFile(address));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The password is an API token, because a link's checklist would ask to move a new user. */
    private static Path passwordFile(String address) {
        Path file = Path.of(dataFolder(address), "password-of-" + MOVER);
        if (!Files.exists(file)) {
            Cli.Result created =
                    Cli.runAt(address, "token", "create", MOVER, "--role", "ROLE_ADMIN", "--json");
            if (created.status() != 0) {
                throw new AssertionError(created.text());
            }
            try {
                Files.writeString(file, Json.parse(created.text()).text("secret").orElseThrow());
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return file;
    }

    /** Returns whether a request is an operator's work. */
    public static boolean isOfOperator(String method, String pathAndQuery) {
        return OF_OPERATOR.matcher(method + " " + pathAndQuery).matches();
    }

    /** Adds the token to an operator's request that has no credentials. */
    static HttpRequest added(HttpRequest request) {
        String uri = request.uri().toString();
        boolean hasCredentials =
                CREDENTIALS.matcher(uri).find()
                        || Stream.of("Authorization", "accessToken", "username")
                                .anyMatch(name -> request.headers().firstValue(name).isPresent());
        if (hasCredentials || !isOfOperator(request.method(), uri)) {
            return request;
        }
        HttpRequest.Builder copy = HttpRequest.newBuilder(request, (_, _) -> true);
        token(request.uri().getAuthority()).ifPresent(token -> copy.header("accessToken", token));
        return copy.build();
    }
}
