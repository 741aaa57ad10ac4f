package dev.pharos.server.api.rpc;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.account.AccountLog;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.account.TokenVerifier;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.login.LoginReport;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Identifies the user of a gRPC request by the token in its headers, as Nacos 2.5.1 does.
 *
 * @param mode whether clients must log in
 */
public record RpcAuthenticator(
        TokenVerifier tokens, AccessControl access, AccountLog accountLog, LoginReport.Mode mode)
        implements RpcDispatcher.PayloadAuthenticator {
    private static final String BEARER = "Bearer ";

    @Override
    public CompletionStage<Caller> authenticate(
            Payload request, Caller anonymous, ConnectionLogin connection) {
        if ((mode == LoginReport.Mode.OFF && (!tokens.hasProvider() || token(request).isEmpty()))
                || accountLog.isUpgrading()) {
            return CompletableFuture.completedFuture(anonymous);
        }
        Supplier<CompletionStage<Principal>> login = () -> verify(request, anonymous.ip());
        return switch (mode) {
            case ENFORCED ->
                    login.get().thenApply(principal -> anonymous.with(connection.use(principal)));
            case REPORT_ONLY ->
                    Principal.Observed.of(login)
                            .thenApply(
                                    observed -> {
                                        Caller caller =
                                                anonymous.with(connection.observe(observed));
                                        access.observeLogin(caller);
                                        return caller;
                                    });
            // Caches a JWT now, because a write to a protected namespace must not block to verify
            // it.
            case OFF -> Principal.Observed.of(login).thenApply(_ -> anonymous);
        };
    }

    private CompletionStage<Principal> verify(Payload request, String ip) {
        String token = token(request).orElseThrow(() -> new FaultException(LoginService.NO_LOGIN));
        return tokens.verify(token, ip);
    }

    static Optional<String> token(Payload request) {
        return request.header("accessToken")
                .or(() -> request.header("Authorization"))
                .map(
                        text ->
                                text.regionMatches(true, 0, BEARER, 0, BEARER.length())
                                        ? text.substring(BEARER.length())
                                        : text)
                .filter(text -> !text.isBlank() && !text.equals(LoginService.PLACEHOLDER_TOKEN));
    }
}
