package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.access.User;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Resource;
import dev.pharos.server.api.endpoint.Access;
import dev.pharos.server.api.endpoint.AccessTokens;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.http.Authenticator;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.account.AccessWriter;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.text.TextEncoding;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Recognizes callers by a token, in the header {@code Authorization} or {@code accessToken} or in
 * the parameter {@code accessToken}; by a user name and password in the parameters or in headers,
 * or at {@code /prometheus} by HTTP Basic; or by the configured identity of a server.
 *
 * <p>Source: Nacos 2.5.1.
 */
public record HttpAuthenticator(
        LoginService logins, AccessControl access, AccessWriter writer, Settings settings) {
    /**
     * Settings of logins.
     *
     * @param clients whether clients and the APIs v1 and v2 need one
     * @param admin whether the admin API needs one
     * @param console whether the console API needs one
     * @param identity header of tools that identify themselves as a server
     * @param operatorToken token in the data folder of this node, for its owner
     */
    public record Settings(
            boolean clients,
            boolean admin,
            boolean console,
            Optional<Identity> identity,
            Optional<Secret> operatorToken) {
        boolean isOn(Api api) {
            return switch (api) {
                case AUTH_V1, AUTH_V3 -> admin || console;
                case ADMIN_V3 -> admin;
                case CONSOLE_V3 -> console;
                case NAMING_V1,
                        CONFIG_V1,
                        CONSOLE_V1,
                        LOADER_V2,
                        CONSOLE_V2,
                        V2,
                        CLIENT_V3,
                        PROMETHEUS,
                        OTHER ->
                        clients;
            };
        }
    }

    /** Header with a secret value. */
    public record Identity(String header, Secret value) {}

    /** Secret that is compared in constant time, and not shown as text. */
    public record Secret(String text) {
        boolean matches(String other) {
            return MessageDigest.isEqual(text.getBytes(UTF_8), other.getBytes(UTF_8));
        }

        @Override
        public String toString() {
            return "secret";
        }
    }

    /** Returns the login check of an operation. */
    public Authenticator of(Operation operation, String context) {
        boolean isOn = settings.isOn(operation.api());
        if (operation.access() == Access.ANYONE
                || (!isOn && operation.access() != Access.LOCAL_ADMIN)) {
            return Authenticator.NONE;
        }
        return call -> {
            Optional<String> token = AccessTokens.of(call);
            return (!isOn && token.isEmpty()) || writer.isUpgrading()
                    ? Authenticator.NONE.authenticate(call)
                    : user(call, token, operation.api())
                            .thenApply(user -> checked(user, operation, context));
        };
    }

    /**
     * Returns what the sender of a call may read, at an endpoint that needs no login. Without a
     * token, that is everything if clients need no login, and otherwise nothing.
     */
    public Predicate<Resource> mayRead(HttpCall call) {
        try {
            return AccessTokens.of(call)
                    .map(token -> access.mayRead(new Caller("", "", "", userOf(token))))
                    .orElse(_ -> !settings.clients());
        } catch (FaultException _) {
            return _ -> false; // an invalid token must not fail a health check
        }
    }

    private CompletionStage<String> user(HttpCall call, Optional<String> token, Api api) {
        if (token.isPresent()) {
            return CompletableFuture.completedStage(userOf(token.get()));
        }
        if (isServer(call)) {
            return CompletableFuture.completedStage(Caller.SERVER);
        }
        // Prometheus cannot renew a token.
        Optional<Credentials> sent =
                (api == Api.PROMETHEUS ? Credentials.basic(call) : Optional.<Credentials>empty())
                        .or(() -> Credentials.of(call::parameter))
                        .or(
                                () ->
                                        Credentials.of(
                                                name ->
                                                        call.header(name)
                                                                .map(Credentials::inUtf8)));
        if (sent.isEmpty() || api == Api.AUTH_V1 || api == Api.AUTH_V3) {
            throw new FaultException(new Fault.Unauthenticated("user not found: log in first"));
        }
        String ip = call.remote().getAddress().getHostAddress();
        return logins.check(ip, sent.get().user(), sent.get().password()).thenApply(User::name);
    }

    private record Credentials(String user, String password) {
        private static final String BASIC = "Basic ";

        /** Reads parameters or headers. nacos-mcp-router can log in only with headers. */
        static Optional<Credentials> of(Function<String, Optional<String>> values) {
            return values.apply("username")
                    .flatMap(
                            user ->
                                    values.apply("password")
                                            .map(password -> new Credentials(user, password)));
        }

        /** Decodes a header as UTF-8 if its bytes are valid UTF-8; the server reads ISO 8859-1. */
        static String inUtf8(String header) {
            return TextEncoding.utf8(header.getBytes(ISO_8859_1)).orElse(header);
        }

        /** Source: RFC 7617. */
        static Optional<Credentials> basic(HttpCall call) {
            return call.header("Authorization")
                    .filter(value -> value.regionMatches(true, 0, BASIC, 0, BASIC.length()))
                    .flatMap(value -> decode(value.substring(BASIC.length()).strip()));
        }

        private static Optional<Credentials> decode(String base64) {
            try {
                String[] parts =
                        new String(Base64.getDecoder().decode(base64), UTF_8).split(":", 2);
                return parts.length == 2
                        ? Optional.of(new Credentials(parts[0], parts[1]))
                        : Optional.empty();
            } catch (IllegalArgumentException _) {
                return Optional.empty();
            }
        }
    }

    private String checked(String user, Operation operation, String context) {
        if (operation.access() != Access.USER) {
            access.requireAdmin(new Caller("", "", "", user), context + operation.path());
        }
        return user;
    }

    private String userOf(String token) {
        return settings.operatorToken().filter(secret -> secret.matches(token)).isPresent()
                ? Caller.OPERATOR
                : logins.userOf(token);
    }

    private boolean isServer(HttpCall call) {
        return settings.identity()
                .flatMap(
                        identity ->
                                call.header(identity.header()).filter(identity.value()::matches))
                .isPresent();
    }
}
