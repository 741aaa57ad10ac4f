package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.access.Action;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Access;
import dev.pharos.server.api.endpoint.AccessTable;
import dev.pharos.server.api.endpoint.AccessTable.LoginNeed;
import dev.pharos.server.api.endpoint.AccessTokens;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.LoginRefusals;
import dev.pharos.server.api.endpoint.Operation;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.AllowedOrigins;
import dev.pharos.server.api.http.Authenticator;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.json.InvalidJsonException;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.MissingRights.Needed;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.account.TokenVerifier;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.finding.Diagnosis;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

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
        LoginRefusals refusals,
        Settings settings) {

    /**
     * The settings that decide when a login is required, and which credentials count.
     *
     * @param identity the header that tools send to identify themselves as a server
     * @param operatorToken the token in this node's data folder, which lets the folder's owner log
     *     in
     */
    public record Settings(
            AccessTable table,
            AllowedOrigins origins,
            Optional<Identity> identity,
            Optional<Secret> operatorToken) {}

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

    /** Returns the authenticator that checks the login for one endpoint of an operation. */
    public Authenticator of(Operation operation, Operation.Variant variant, String context) {
        if (variant.access() == Access.ANYONE) {
            return Authenticator.NONE;
        }
        var target = new Target(operation, variant, context + operation.path());
        Authenticator open =
                settings.table().isReported(variant.access(), operation.api())
                        ? call -> observe(call, target)
                        : tokens.hasProvider() ? this::prepareToken : Authenticator.NONE;
        boolean changes = !operation.method().equals("GET") || variant.endpoint().changesOnGet();
        return call ->
                loginNeed(call, variant.access(), operation.api(), changes)
                        .map(need -> require(call, target, need))
                        .orElseGet(() -> open.authenticate(call));
    }

    /** The endpoint that a call is for. The path includes the context path. */
    private record Target(Operation operation, Operation.Variant variant, String path) {
        Api api() {
            return operation.api();
        }

        /** Returns what a call needs, for the login report. */
        Needed needed(HttpCall call) {
            Needed login = Needed.login(operation.method() + " " + path);
            if (variant.access() != Access.APPLICATION) {
                return login;
            }
            boolean reads =
                    operation.method().equals("GET")
                            || variant.endpoint().mode() == Route.Mode.LONG_POLL;
            try {
                return variant.request(call, path)
                        .resource()
                        .map(resource -> Needed.of(reads ? Action.READ : Action.WRITE, resource))
                        .orElse(login);
            } catch (FaultException _) {
                return login; // A parameter is invalid.
            } catch (InvalidJsonException _) {
                return login; // The body is invalid.
            }
        }
    }

    /** Returns why this caller would need a login for a read in the API v1 that has this rule. */
    Optional<LoginNeed> loginNeed(HttpCall call, Access rule) {
        return loginNeed(call, rule, Api.OTHER, /* changes= */ false);
    }

    private Optional<LoginNeed> loginNeed(HttpCall call, Access rule, Api api, boolean changes) {
        var source =
                new AccessTable.Source(
                        call.remote().getAddress(),
                        call.forwardedAddresses(),
                        settings.origins().foreignPage(call, changes));
        return settings.table().loginNeed(rule, api, source);
    }

    private CompletionStage<Principal> require(HttpCall call, Target target, LoginNeed need) {
        CompletionStage<Principal> login;
        try {
            login = identify(call, target.api());
        } catch (FaultException refused) {
            login = CompletableFuture.failedStage(refused);
        }
        return login.handle(
                (user, failure) -> {
                    if (failure == null) {
                        return checked(call, user, target);
                    }
                    throw refusals.refuse(
                            failure,
                            need,
                            caller(call, target.api(), Principal.Account.ANONYMOUS),
                            claimedAccount(call),
                            target.needed(call));
                });
    }

    /** Returns the account that a call's credentials name, whether they are valid or not. */
    private static Optional<String> claimedAccount(HttpCall call) {
        try {
            Optional<String> token = AccessTokens.of(call);
            return token.isPresent()
                    ? token.flatMap(LoginRefusals::claimedAccount)
                    : Credentials.basic(call)
                            .or(() -> Credentials.sentWith(call))
                            .map(Credentials::user);
        } catch (FaultException _) {
            return Optional.empty(); // A parameter is invalid.
        }
    }

    /** Returns the caller. If a parameter is invalid, the caller has only its address. */
    private static Caller caller(HttpCall call, Api api, Principal principal) {
        try {
            return Request.caller(call, api, principal);
        } catch (FaultException _) {
            return new Caller(call.socketIp(), "", "", principal, call.socketIp());
        }
    }

    /** Accepts the call, and reports it if it would be refused with required logins. */
    private CompletionStage<Principal> observe(HttpCall call, Target target) {
        return Principal.Observed.of(() -> identify(call, target.api()))
                .thenApply(
                        login -> {
                            access.observeLogin(caller(call, target.api(), login));
                            return checked(call, login, target);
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
     * Returns the findings that a health check may show. A health check needs no login, but the
     * findings describe the node, and some findings name configurations, services or users.
     *
     * @throws FaultException if the {@code pharos} command may see no findings. It would otherwise
     *     report a healthy node.
     */
    public List<Diagnosis.Entry> findingsFor(HttpCall call, Diagnosis diagnosis) {
        Optional<Caller> user = loggedIn(call);
        if (user.isPresent()) {
            return diagnosis.shownTo(access.mayRead(user.get()));
        }
        Optional<LoginNeed> need = loginNeed(call, Access.NEIGHBOUR);
        if (need.isPresent() && call.wantsCodedErrors()) {
            throw FaultException.unauthenticated(need.get().message());
        }
        boolean seesNames = loginNeed(call, Access.USER).isEmpty();
        return need.isPresent() ? List.of() : diagnosis.shownTo(_ -> seesNames);
    }

    /** Returns whether a health check may say why the node does not work. */
    public boolean maySeeCauses(HttpCall call) {
        return loginNeed(call, Access.NEIGHBOUR).isEmpty() || loggedIn(call).isPresent();
    }

    private Optional<Caller> loggedIn(HttpCall call) {
        Caller anonymous = caller(call, Api.OTHER, Principal.Account.ANONYMOUS);
        return ownerOfToken(() -> AccessTokens.of(call), anonymous).map(anonymous::with);
    }

    /** Returns the owner of the token that a caller has sent, or empty if it is not valid. */
    public Optional<Principal> ownerOfToken(Caller caller) {
        return ownerOfToken(caller::token, caller);
    }

    private Optional<Principal> ownerOfToken(Supplier<Optional<String>> sent, Caller caller) {
        try {
            return sent.get()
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
                        .or(() -> Credentials.sentWith(call));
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
        static Optional<Credentials> sentWith(HttpCall call) {
            return of(call::parameter).or(() -> of(call::headerText));
        }

        private static Optional<Credentials> of(Function<String, Optional<String>> values) {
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

    private Principal checked(HttpCall call, Principal principal, Target target) {
        if (target.variant().access().needsAdmin()) {
            access.requireAdmin(caller(call, target.api(), principal), Phrase.of(target.path()));
        }
        return principal;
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
