package dev.pharos.server.api.rpc;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.service.account.AccessWriter;
import dev.pharos.server.service.account.LoginService;
import java.util.Optional;

/**
 * Identifies the user of a gRPC request by the token in its headers, as Nacos 2.5.1 does.
 *
 * @param isOn whether clients must log in
 */
public record RpcAuthenticator(LoginService logins, AccessWriter writer, boolean isOn)
        implements RpcDispatcher.PayloadAuthenticator {
    private static final String BEARER = "Bearer ";

    @Override
    public String userOf(Payload request) {
        if (!isOn || writer.isUpgrading()) {
            return "";
        }
        String token =
                token(request)
                        .orElseThrow(
                                () ->
                                        new FaultException(
                                                new Fault.Unauthenticated(
                                                        "user not found: log in first")));
        return logins.userOf(token);
    }

    static Optional<String> token(Payload request) {
        return request.header("accessToken")
                .or(() -> request.header("Authorization"))
                .map(
                        text ->
                                text.regionMatches(true, 0, BEARER, 0, BEARER.length())
                                        ? text.substring(BEARER.length())
                                        : text)
                .filter(text -> !text.isBlank());
    }
}
