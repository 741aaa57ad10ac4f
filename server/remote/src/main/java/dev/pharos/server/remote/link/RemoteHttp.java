package dev.pharos.server.remote.link;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.link.side.LoginException;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Sends HTTP requests to one node of another server, and keeps the login valid. Thread-safe. Its
 * methods block.
 */
public final class RemoteHttp implements AutoCloseable {
    private static final Phrase STATUS = new Phrase("status {status}");
    static final String AGENT = "Pharos-Link";

    private static final String BEARER = "Bearer ";

    private static final int REASON_MAX = 200;

    /**
     * The shortest time between two logins. A 403 can mean an expired token, but also a missing
     * permission.
     */
    private static final long LOGIN_PAUSE_MILLIS = 10_000;

    /** Nacos 3 comes first, because its older path issues no token for the admin API. */
    private static final List<String> LOGIN_PATHS =
            List.of("/v3/auth/user/login", "/v1/auth/login");

    private final Transport transport;
    private final String user;
    private final String password;
    private final LongSupplier clock;
    private String token = "";
    private long loginMillis;
    private long renewMillis;

    /** The status and the body of a response. */
    public record Response(int status, String body) {
        boolean isSuccess() {
            return status == HttpURLConnection.HTTP_OK;
        }

        boolean isDenied() {
            return status == HttpURLConnection.HTTP_FORBIDDEN
                    || status == HttpURLConnection.HTTP_UNAUTHORIZED;
        }

        /** Returns this response if it is a success, and throws otherwise. */
        Response require() throws RefusedException {
            if (!isSuccess()) {
                throw new RefusedException(reason());
            }
            return this;
        }

        /** Returns this response, unless the server has denied the request to list something. */
        Response requireAllowed(Phrase what) throws LoginException {
            if (isDenied()) {
                throw new LoginException(
                        new Phrase(
                                        "the server refuses to list {what} ({reason}). Log in as an"
                                                + " administrator of that server with --user")
                                .with("what", what)
                                .with("reason", reason()));
            }
            return this;
        }

        /** Reads the JSON body of a successful response. */
        <T> T read(Function<JsonObject, T> reader) throws RefusedException {
            try {
                return reader.apply(Json.parse(require().body));
            } catch (InvalidJsonException e) {
                throw new RefusedException(unexpected(e));
            }
        }

        Phrase reason() {
            String message = Json.read(body).flatMap(Response::message).orElse(body);
            Phrase code = STATUS.with("status", status);
            return message.isBlank()
                    ? code
                    : code.plus(Phrase.inContext("between clauses", ", "))
                            .plus(ForeignText.of(brief(message)));
        }

        private static Optional<String> message(JsonObject error) {
            return error.scalar("data")
                    .filter(text -> !text.isBlank())
                    .or(() -> error.scalar("message"));
        }
    }

    /** Shortens a text of the other side to one line that is safe to print. */
    static String brief(String text) {
        String line =
                text.substring(0, Math.min(text.length(), 4 * REASON_MAX))
                        .replaceAll("[\\p{Cc}\\s]+", " ")
                        .strip();
        if (line.length() <= REASON_MAX) {
            return line;
        }
        int end = line.offsetByCodePoints(0, line.codePointCount(0, REASON_MAX) - 1);
        return line.substring(0, end) + "…";
    }

    /** Shortens a phrase. A quotation that is cut off gets its closing mark. */
    static Phrase brief(Phrase text) {
        return Phrase.computed(
                language -> {
                    String line = brief(language.text(text));
                    boolean isOpen =
                            !language.isEnglish() && line.lastIndexOf('“') > line.lastIndexOf('”');
                    return isOpen ? line + "”" : line;
                });
    }

    static Phrase unexpected(InvalidJsonException failure) {
        return new Phrase("the server has sent an unexpected response: {reason}")
                .with("reason", Phrase.messageOf(failure));
    }

    /**
     * Creates the client.
     *
     * @param user the user to log in as, or an empty string for no login
     * @param clock returns a steady time in milliseconds
     */
    public RemoteHttp(Transport transport, String user, String password, LongSupplier clock) {
        this.transport = transport;
        this.user = user;
        this.password = password;
        this.clock = clock;
    }

    long millis() {
        return clock.getAsLong();
    }

    Response get(String path, Map<String, String> query) throws IOException {
        return send("GET", path, query);
    }

    Response askWithoutLogin(String target) throws IOException {
        // With this header, another Pharos does not report the expected refusal as a finding.
        Map<String, String> asTool = Map.of(HttpCall.ERRORS_HEADER, HttpCall.CODED_ERRORS);
        return exchange("GET", target, Map.of(), asTool, "");
    }

    Response post(String path, Map<String, String> form, Map<String, String> headers)
            throws IOException {
        return send("POST", path, form, headers);
    }

    /** Sends a request whose parameters are in the query. */
    Response send(String method, String path, Map<String, String> query) throws IOException {
        return sendQuery(method, path, query, Map.of());
    }

    Response sendQuery(
            String method, String path, Map<String, String> query, Map<String, String> headers)
            throws IOException {
        return send(
                method,
                query.isEmpty() ? path : path + "?" + Forms.encode(query),
                Map.of(),
                headers);
    }

    /** Sends a request. If the server denies it, logs in again and repeats it once. */
    private Response send(
            String method, String target, Map<String, String> form, Map<String, String> headers)
            throws IOException {
        String used = token();
        Response response = exchange(method, target, form, headers, used);
        if (response.isDenied()) {
            String renewed = tokenAfterDenial();
            return renewed.equals(used)
                    ? response
                    : exchange(method, target, form, headers, renewed);
        }
        return response;
    }

    /** Returns the access token, or an empty string if there is no login. */
    synchronized String token() throws IOException {
        if (!user.isEmpty() && (token.isEmpty() || millis() >= renewMillis)) {
            logIn();
        }
        return token;
    }

    synchronized String tokenAfterDenial() throws IOException {
        if (!user.isEmpty() && millis() - loginMillis > LOGIN_PAUSE_MILLIS) {
            logIn();
        }
        return token;
    }

    /** Throws if the password no longer works. A token that is still valid stays in use. */
    synchronized void checkLogin() throws IOException {
        long dueMillis = renewMillis;
        try {
            if (!user.isEmpty()) {
                logIn();
            }
        } catch (IOException e) {
            renewMillis = dueMillis;
            throw e;
        }
    }

    private void logIn() throws IOException {
        loginMillis = millis();
        renewMillis = loginMillis + LOGIN_PAUSE_MILLIS;
        Map<String, String> form = Map.of("username", user, "password", password);
        Phrase reason = Phrase.EMPTY;
        for (String path : LOGIN_PATHS) {
            Response response = exchange("POST", path, form, Map.of(), "");
            Optional<String> issued = Json.read(response.body()).flatMap(RemoteHttp::tokenIn);
            if (response.isSuccess() && issued.isPresent()) {
                // The token goes into a header, which must not contain control characters.
                token = issued.get().replaceAll("[^\\p{Graph}]", "");
                long seconds =
                        Json.read(response.body(), json -> json.number("tokenTtl", Long.MAX_VALUE))
                                .orElse(0L);
                renewMillis = loginMillis + Math.clamp(seconds, 2, 7_200) * 500L;
                return;
            }
            // A proxy may repeat the request in its error page.
            boolean repeatsRequest =
                    Stream.of(password, URLEncoder.encode(password, UTF_8))
                            .anyMatch(response.body()::contains);
            reason = repeatsRequest ? STATUS.with("status", response.status()) : response.reason();
            if (response.isDenied()) {
                break;
            }
        }
        throw new LoginException(
                new Phrase("the server refuses the login of {user} ({reason})")
                        .with("user", user)
                        .with("reason", reason));
    }

    /** Nacos 1.1.3 returns the token in the field {@code data}, with a prefix. */
    private static Optional<String> tokenIn(JsonObject login) {
        Optional<String> data = login.scalar("data").filter(text -> text.startsWith(BEARER));
        return login.scalar("accessToken")
                .or(() -> data.map(text -> text.substring(BEARER.length())));
    }

    private Response exchange(
            String method,
            String target,
            Map<String, String> form,
            Map<String, String> headers,
            String accessToken)
            throws IOException {
        Map<String, String> all = new TreeMap<>(headers);
        if (!accessToken.isEmpty()) {
            all.put("Authorization", BEARER + accessToken);
            all.put("accessToken", accessToken);
        }
        Response response = transport.send(method, target, all, Forms.encode(form));
        if (response.status() >= HttpURLConnection.HTTP_BAD_GATEWAY) {
            throw new PhrasedException(
                    new Phrase("the server is not available ({reason})")
                            .with("reason", response.reason()));
        }
        return response;
    }

    @Override
    public void close() {
        transport.close();
    }
}
