package dev.pharos.server.api.rpc;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.endpoint.Access;
import dev.pharos.server.api.endpoint.AccessTable;
import dev.pharos.server.api.endpoint.AccessTable.LoginNeed;
import dev.pharos.server.api.endpoint.Api;
import dev.pharos.server.api.endpoint.LoginRefusals;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.account.TokenVerifier;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Identifies the user of a gRPC request by the token in its headers, as Nacos 2.5.1 does. It is
 * thread-safe, and never blocks.
 */
public record RpcAuthenticator(
        TokenVerifier tokens, AccessControl access, LoginRefusals refusals, AccessTable table) {
    private static final String BEARER = "Bearer ";

    /**
     * Returns the caller with its principal. If a required token is missing or invalid, the stage
     * fails with {@code Unauthenticated}.
     */
    CompletionStage<Caller> authenticate(ConnectedClient client, Payload request, JsonObject json) {
        Caller anonymous = client.caller();
        ConnectionLogin connection = client.login();
        Access rule = RpcAccess.of(request.type());
        Supplier<CompletionStage<Principal>> login = () -> verify(request, anonymous.ip());
        LoginNeed need = table.loginNeed(rule, Api.OTHER, connection.source()).orElse(null);
        if (need != null) {
            return CompletableFuture.completedFuture(login)
                    .thenCompose(Supplier::get)
                    .handle(
                            (principal, failure) -> {
                                if (failure == null) {
                                    return anonymous.with(connection.use(principal));
                                }
                                throw refusals.refuse(
                                        failure,
                                        need,
                                        anonymous,
                                        token(request).flatMap(LoginRefusals::claimedAccount),
                                        RpcAccess.needed(
                                                RpcCall.of(client, anonymous, request, json)));
                            });
        }
        if (table.isReported(rule, Api.OTHER)) {
            return Principal.Observed.of(login)
                    .thenApply(
                            observed -> {
                                Caller caller = anonymous.with(connection.observe(observed));
                                access.observeLogin(caller);
                                return caller;
                            });
        }
        // Caches a JWT now, because a write to a protected namespace must not block to verify it.
        return tokens.hasProvider() && token(request).isPresent()
                ? Principal.Observed.of(login).thenApply(_ -> anonymous)
                : CompletableFuture.completedFuture(anonymous);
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
