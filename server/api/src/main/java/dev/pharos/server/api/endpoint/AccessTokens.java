package dev.pharos.server.api.endpoint;

import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.service.account.LoginService;
import java.util.Optional;

/** Finds the access token in the headers or parameters of a request, as Nacos 2.5.1 does. */
public final class AccessTokens {

    private static final String BEARER = "Bearer ";

    private AccessTokens() {}

    public static Optional<String> of(HttpCall call) {
        return call.header("Authorization")
                .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
                .map(value -> value.substring(BEARER.length()))
                .or(() -> call.header("accessToken"))
                .or(() -> call.parameter("accessToken"))
                .map(String::strip)
                .filter(value -> !value.isEmpty() && !value.equals(LoginService.PLACEHOLDER_TOKEN));
    }
}
