package dev.pharos.server.api.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.access.ApiToken;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.endpoint.AccessTable.LoginNeed;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.service.MissingRights;
import dev.pharos.server.service.Refusal;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.login.RefusalCause;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** Records the requests that fail for lack of a valid login, over HTTP and gRPC. Thread-safe. */
public record LoginRefusals(LoginService logins, Consumer<Refusal> log) {
    private static final int JWT_PARTS = 3;

    /** The start of a token with a shared key, <code>{"alg":"HS</code>, in Base64. */
    private static final String OWN_HEADER = "eyJhbGciOiJIU";

    /**
     * Records a request whose login check has failed, and returns the exception for its caller.
     * Other failures, such as an overload, are not recorded.
     *
     * @param account the account that the request's credentials name
     */
    public RuntimeException refuse(
            Throwable failure,
            LoginNeed need,
            Caller sender,
            Optional<String> account,
            MissingRights.Needed right) {
        if (!(StageFailures.fault(failure).orElse(null) instanceof Fault.Unauthenticated fault)) {
            return new CompletionException(StageFailures.cause(failure));
        }
        // A stranger must not choose the address under which it is reported.
        Caller caller =
                need.untrusted()
                        .map(
                                ip ->
                                        new Caller(ip, sender.agent(), sender.app(), "")
                                                .with(sender.deadline())
                                                .from(ip, sender.port()))
                        .orElse(sender);
        if (fault.equals(LoginService.NO_LOGIN)) {
            log.accept(Refusal.ofLogin(caller, need.cause(), need.summary(), right));
            return FaultException.unauthenticated(need.message());
        }
        // Only a caller in the trusted networks counts as a sign that accounts were lost.
        log.accept(
                account.filter(name -> need.cause() == RefusalCause.LOGIN && logins.isUnknown(name))
                        .map(name -> Refusal.ofAccount(caller, name, right))
                        .orElseGet(
                                () ->
                                        Refusal.ofLogin(
                                                caller,
                                                RefusalCause.LOGIN,
                                                fault.phrase(),
                                                right)));
        return new FaultException(fault);
    }

    /**
     * Returns the account that a token of Pharos or Nacos names. The signature is not checked,
     * because the signing key may have been lost with the accounts. An API token has the name that
     * its client logs in with.
     */
    public static Optional<String> claimedAccount(String token) {
        String[] parts = token.split("\\.", -1);
        if (parts.length != JWT_PARTS || !token.startsWith(OWN_HEADER)) {
            return Optional.empty();
        }
        try {
            return Json.read(new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8))
                    .flatMap(claims -> claims.scalar("sub"))
                    .map(user -> user.replaceFirst("^" + ApiToken.USER_PREFIX, ""));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // The text is not Base64.
        }
    }
}
