package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.api.endpoint.Access;
import dev.pharos.server.api.endpoint.AccessTokens;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.Authenticator;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.account.AccountLog;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.account.TokenVerifier;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.login.LoginReport;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Identifies the caller of an HTTP request, in the same way as Nacos 2.5.1.
 *
 * <p>A caller can send a token in the header {@code Authorization}, or in a header or parameter
 * named {@code accessToken}. A caller can also send a user name and a password, as parameters or as
 * headers. {@code /prometheus} also accepts HTTP Basic authentication. Tools can send the
 * configured server identity header instead.
 */
public record HttpAuthenticator(
        LoginService logins,
        TokenVerifier tokens,
        AccessControl access,
        AccountLog accountLog,
        Settings settings) {
    /**
     * The settings that decide when a login is required.
     *
     * @param clients whether client SDKs and callers of the APIs v1 and v2 must log in
     * @param admin whether the admin API requires a login
     * @param console whether the console API requires a login
     * @param identity the header that tools send to identify themselves as a server
     * @param operatorToken the token in this node's data folder, which lets the folder's owner log
     *     in
     */
    public record Settings(
            LoginReport.Mode clients,
            boolean admin,
            boolean console,
            Optional<Identity> identity,
            Optional<Secret> operatorToken) {
        LoginReport.Mode mode(Api api) {
            return switch (api) {
                case AUTH_V1, AUTH_V3 -> enforcedIf(admin || console);
                case ADMIN_V3 -> enforcedIf(admin);
                case CONSOLE_V3 -> enforcedIf(console);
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

        private static LoginReport.Mode enforcedIf(boolean isOn) {
            return isOn ? LoginReport.Mode.ENFORCED : LoginReport.Mode.OFF;
        }
    }

    /** The name and the secret value of the server identity header. */
    public record Identity(String header, Secret value) {}

    /** A secret that is compared in constant time. {@code toString} does not reveal it. */
    public record Secret(String text) {
        boolean matches(String other) {
            return MessageDigest.isEqual(text.getBytes(UTF_8), other.getBytes(UTF_8));
        }

        @Override
        public String toString() {
            return "secret";
        }
    }

    /** Returns the authenticator that checks the login for an operation. */
    public Authenticator of(Operation operation, String context) {
        LoginReport.Mode mode = settings.mode(operation.api());
        if (operation.access() == Access.ANYONE) {
            return Authenticator.NONE;
        }
        String path = context + operation.path();
        Authenticator required = call -> require(call, operation, path);
        Authenticator standard =
                switch (mode) {
                    case ENFORCED -> required;
                    case REPORT_ONLY -> call -> observe(call, operation, path);
                    case OFF -> tokens.hasProvider() ? this::prepareToken : Authenticator.NONE;
                };
        return operation.access() == Access.LOCAL_ADMIN
                ? call ->
                        (AccessTokens.of(call).isPresent() ? required : standard).authenticate(call)
                : standard;
    }

    private CompletionStage<Principal> require(HttpCall call, Operation operation, String path) {
        return accountLog.isUpgrading()
                ? Authenticator.NONE.authenticate(call)
                : identify(call, operation.api())
                        .thenApply(user -> checked(caller(user), operation, path));
    }

    private static Caller caller(Principal principal) {
        return new Caller("", "", "", principal, "");
    }

    /** Accepts the call, and reports it if it would be refused with required logins. */
    private CompletionStage<Principal> observe(HttpCall call, Operation operation, String path) {
        return Principal.Observed.of(() -> identify(call, operation.api()))
                .thenApply(
                        login -> {
                            try {
                                Caller caller = Request.caller(call, operation.api(), login);
                                access.observeLogin(caller);
                                return checked(caller, operation, path);
                            } catch (FaultException _) {
                                // A parameter is invalid. The endpoint refuses the call if it reads
                                // that parameter.
                                return login;
                            }
                        });
    }

    /**
     * Accepts the call, and caches its verified JWT. A write to a protected namespace needs the JWT
     * later, and must not block to verify it.
     */
    private CompletionStage<Principal> prepareToken(HttpCall call) {
        return Principal.Observed.of(
                        () ->
                                AccessTokens.of(call)
                                        .map(token -> verify(token, call))
                                        .orElseGet(() -> Authenticator.NONE.authenticate(call)))
                .thenApply(_ -> Principal.Account.ANONYMOUS);
    }

    /**
     * Returns a filter that accepts the resources that the caller may read. Use it in endpoints
     * that need no login.
     *
     * <p>If clients need no login, a caller without a token may read everything. If clients must
     * log in, a caller without a token may read nothing.
     */
    public Predicate<Resource> mayRead(HttpCall call) {
        try {
            String token = AccessTokens.of(call).orElse(null);
            if (token == null) {
                return _ -> settings.clients() != LoginReport.Mode.ENFORCED;
            }
            Principal user =
                    operator(token).orElseGet(() -> tokens.verifyNow(token, Request.ip(call)));
            return access.mayRead(caller(user));
        } catch (FaultException _) {
            // A caller with an invalid token may read nothing. The error is not passed on, because
            // health checks use this filter and must not fail because of an invalid token.
            return _ -> false;
        }
    }

    /** Returns the owner of the token that a caller has sent, or empty if it is not valid. */
    public Optional<Principal> ownerOfToken(Caller caller) {
        try {
            return caller.token()
                    .map(
                            token ->
                                    operator(token)
                                            .orElseGet(
                                                    () ->
                                                            tokens.verifyNow(
                                                                    token, caller.claimedIp())));
        } catch (FaultException _) {
            return Optional.empty();
        }
    }

    private CompletionStage<Principal> identify(HttpCall call, Api api) {
        Optional<String> token = AccessTokens.of(call);
        if (token.isPresent()) {
            return verify(token.get(), call);
        }
        if (isServer(call)) {
            return CompletableFuture.completedStage(new Principal.Account(Caller.SERVER));
        }
        // Prometheus cannot renew a token, so it may use HTTP Basic authentication.
        Optional<Credentials> sent =
                (api == Api.PROMETHEUS ? Credentials.basic(call) : Optional.<Credentials>empty())
                        .or(() -> Credentials.of(call::parameter))
                        .or(() -> Credentials.of(call::headerText));
        if (sent.isEmpty() || api == Api.AUTH_V1 || api == Api.AUTH_V3) {
            throw new FaultException(LoginService.NO_LOGIN);
        }
        LoginService.Origin origin = new LoginService.Origin(call.socketIp(), Request.ip(call));
        return logins.check(origin, sent.get().user(), sent.get().password());
    }

    private record Credentials(String user, String password) {
        private static final String BASIC = "Basic ";

        /**
         * Reads the user name and password from parameters or headers. Headers are supported
         * because nacos-mcp-router cannot log in any other way.
         */
        static Optional<Credentials> of(Function<String, Optional<String>> values) {
            String user = values.apply("username").orElse(null);
            return user == null
                    ? Optional.empty()
                    : values.apply("password").map(secret -> new Credentials(user, secret));
        }

        /** Reads the credentials of HTTP Basic authentication (RFC 7617). */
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

    private Principal checked(Caller caller, Operation operation, String path) {
        if (operation.access() != Access.USER) {
            access.requireAdmin(caller, Phrase.of(path));
        }
        return caller.principal();
    }

    private CompletionStage<Principal> verify(String token, HttpCall call) {
        return operator(token)
                .map(CompletableFuture::completedStage)
                .orElseGet(() -> tokens.verify(token, Request.ip(call)));
    }

    private Optional<Principal> operator(String token) {
        // The length of this token is not secret. Comparing it first saves encoding each JWT.
        return settings.operatorToken()
                .filter(secret -> secret.text().length() == token.length() && secret.matches(token))
                .map(_ -> new Principal.Account(Caller.OPERATOR));
    }

    private boolean isServer(HttpCall call) {
        Identity identity = settings.identity().orElse(null);
        return identity != null
                && call.header(identity.header()).filter(identity.value()::matches).isPresent();
    }
}
