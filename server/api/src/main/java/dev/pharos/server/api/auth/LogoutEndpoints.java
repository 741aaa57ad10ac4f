package dev.pharos.server.api.auth;

import static dev.pharos.server.api.endpoint.Access.ANYONE;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.AccessTokens;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.account.TokenVerifier;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Ends the access token of a login. Nacos has no such endpoint. The handler checks the token
 * itself, so a logout also works while an API needs no login.
 */
public record LogoutEndpoints(TokenVerifier tokens) implements Endpoints {

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(ANYONE, "Ends the access token that the request carries, on all nodes")
                        .at("/v3/auth/user/logout")
                        .async(this::logOut));
    }

    private CompletionStage<HttpResponse> logOut(Request request) {
        String token =
                AccessTokens.of(request.call())
                        .orElseThrow(
                                () -> FaultException.unauthenticated(new Phrase("log in first")));
        return tokens.logOut(request.caller(), token).thenApply(_ -> Results.ok());
    }
}
