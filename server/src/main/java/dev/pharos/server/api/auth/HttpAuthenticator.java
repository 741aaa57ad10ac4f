package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.auth.AccessRules.Gate;
import dev.pharos.server.api.auth.AccessRules.Need;
import dev.pharos.server.api.http.Authenticator;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.account.AccessWriter;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.spi.Caller;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Recognizes callers by a token, in the header {@code Authorization} or {@code accessToken} or in
 * the parameter {@code accessToken}; by a user name and password in the parameters, or at {@code
 * /prometheus} by HTTP Basic; or by the configured identity of a server.
 *
 * <p>Source: auth.md §3 of the reference.
 */
public final class HttpAuthenticator implements Authenticator {
    /** Token that a Nacos without accounts issues. It stands for no login. */
    static final String NO_LOGIN = "AUTH_DISABLED";

    private static final String BEARER = "Bearer ";
    private static final CompletionStage<String> ANYBODY = CompletableFuture.completedStage("");

    private final Services services;
    private final Settings settings;
    private final AccessRules rules;

    /** Path for Prometheus, which cannot renew a token. */
    private final String discovery;

    private final Map<Route, Decision> decisions = new ConcurrentHashMap<>();

    /** Use cases that this class needs. */
    public record Services(LoginService logins, AccessControl access, AccessWriter writer) {}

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
        boolean isOn(Gate gate) {
            return switch (gate) {
                case CLIENTS -> clients;
                case ADMIN_API -> admin;
                case CONSOLE_API -> console;
                case ACCOUNTS -> admin || console;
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

    private record Decision(Need need, boolean isOn, boolean takesLogin) {
        boolean isOpenTo(Optional<String> token) {
            return need == Need.NOTHING || (!isOn && (!takesLogin || token.isEmpty()));
        }
    }

    /** Creates an authenticator for the routes below a context path. */
    public HttpAuthenticator(Services services, Settings settings, String context) {
        this.services = services;
        this.settings = settings;
        this.rules = new AccessRules(context);
        this.discovery = context + "/prometheus";
    }

    @Override
    public CompletionStage<String> authenticate(HttpCall call, Route route) {
        Decision decision = decisions.computeIfAbsent(route, this::decide);
        Optional<String> token =
                decision.isOn() || decision.takesLogin() ? token(call) : Optional.empty();
        if (decision.isOpenTo(token) || services.writer().isUpgrading()) {
            return ANYBODY;
        }
        if (token.isPresent()) {
            return CompletableFuture.completedStage(checked(decision, userOf(token.get()), route));
        }
        if (isServer(call)) {
            return CompletableFuture.completedStage(Caller.SERVER);
        }
        Optional<Credentials> sent =
                route.path().startsWith(discovery)
                        ? Credentials.basic(call).or(() -> Credentials.parameters(call))
                        : Credentials.parameters(call);
        if (sent.isEmpty() || rules.gate(route) == Gate.ACCOUNTS) {
            throw new FaultException(new Fault.Unauthenticated("user not found: log in first"));
        }
        String ip = call.remote().getAddress().getHostAddress();
        return services.logins()
                .check(ip, sent.get().user(), sent.get().password())
                .thenApply(found -> checked(decision, found.name(), route));
    }

    private record Credentials(String user, String password) {
        private static final String BASIC = "Basic ";

        static Optional<Credentials> parameters(HttpCall call) {
            return call.parameter("username")
                    .flatMap(
                            user ->
                                    call.parameter("password")
                                            .map(password -> new Credentials(user, password)));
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

    private Decision decide(Route route) {
        return new Decision(
                rules.need(route).orElse(Need.ADMIN),
                settings.isOn(rules.gate(route)),
                rules.takesLogin(route));
    }

    private String checked(Decision decision, String user, Route route) {
        if (decision.need() == Need.ADMIN) {
            services.access().requireAdmin(new Caller("", "", "", user), route.path());
        }
        return user;
    }

    private String userOf(String token) {
        return settings.operatorToken().filter(secret -> secret.matches(token)).isPresent()
                ? Caller.OPERATOR
                : services.logins().userOf(token);
    }

    private boolean isServer(HttpCall call) {
        return settings.identity()
                .flatMap(
                        identity ->
                                call.header(identity.header()).filter(identity.value()::matches))
                .isPresent();
    }

    private static Optional<String> token(HttpCall call) {
        return call.header("Authorization")
                .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(value -> value.substring(BEARER.length()))
                .or(() -> call.header("accessToken"))
                .or(() -> call.parameter("accessToken"))
                .map(String::strip)
                .filter(value -> !value.isEmpty() && !value.equals(NO_LOGIN));
    }
}
