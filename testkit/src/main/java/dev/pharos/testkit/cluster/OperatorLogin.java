package dev.pharos.testkit.cluster;

import dev.pharos.server.folder.DataFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    /** The operator's requests in the APIs v1 and v2. Tests of the API v3 send their own login. */
    private static final Pattern OF_OPERATOR =
            Pattern.compile(
                    String.join(
                            "|",
                            ".*/v1/cs/configs\\?(.*&)?(search|export|exportV2|import|clone|delType)=.*",
                            "GET .*/v1/cs/configs/(listener|grays).*",
                            ".*/v[12]/cs/(history|capacity|listener|communication|ops|config/search).*",
                            ".*/v[12]/console/namespace.*",
                            ".*/v[12]/ns/(operator|ops)/(switches|push|log|distro/(server|client)).*",
                            ".*/v[12]/ns/(client|service/subscribers).*",
                            ".*/v[12]/(core/loader|core/ops|pharos|cmdb)/.*",
                            "(POST|PUT|DELETE) .*/v[12]/core/cluster/.*",
                            ".*/actuator/health"));

    private static final String MOVER = "mover";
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
     * Creates an administrator on a node, and returns the options with which a link or {@code
     * pharos migrate} logs in there.
     */
    public static List<String> optionsFor(String address) {
        Path data = Path.of(dataFolder(address));
        Path file = data.resolve("password-of-" + MOVER);
        if (!Files.exists(file)) {
            Cli.Result added = Cli.run("user", "add", MOVER, "--admin", "--data", data.toString());
            if (added.status() != 0) {
                throw new AssertionError(added.text());
            }
            try {
                Files.writeString(file, added.text().substring(added.text().lastIndexOf(' ') + 1));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
        return List.of("--user", MOVER, "--password-file", file.toString());
    }

    /** Returns whether a request in the API v1 or v2 is an operator's work. */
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
