package dev.pharos.server.api.rpc;

import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.server.api.endpoint.AccessTable;
import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.spi.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Remembers how the requests of one gRPC connection were authenticated. Thread-safe. */
public final class ConnectionLogin implements Principal.Observed.Connection {
    private final GrpcConnection connection;

    /** The tokens that the connection has used, by user name. Its subscriptions depend on them. */
    private final Map<String, Principal> bearers = new ConcurrentHashMap<>(2);

    private volatile Optional<Principal.Observed> observed = Optional.empty();

    ConnectionLogin(GrpcConnection connection) {
        this.connection = connection;
    }

    /** Returns where the requests come from. A web page cannot send gRPC requests. */
    AccessTable.Source source() {
        return new AccessTable.Source(
                connection.remote().getAddress(),
                connection.forwardedAddresses(),
                Optional.empty());
    }

    /** Records the principal of a request, and returns it. */
    Principal use(Principal principal) {
        if (principal instanceof Principal.Bearer
                && bearers.putIfAbsent(principal.user(), principal) == null) {
            // The token may have been revoked since it was verified.
            closeIfRevoked();
        }
        return principal;
    }

    /** Ties a login in the report-only mode to this connection. */
    Principal observe(Principal.Observed login) {
        observed = Optional.of(login);
        return new Principal.Observed(login.enforced(), login.failure(), this);
    }

    @Override
    public Optional<Principal.Observed> latestLogin() {
        return connection.isClosed() ? Optional.empty() : observed;
    }

    void closeIfRevoked() {
        if (bearers.values().stream().anyMatch(Principal::isRevoked)) {
            connection.close(
                    "the client's API token has been revoked or has expired",
                    ConnectionEnd.ORDERLY);
        }
    }
}
