package dev.pharos.server.api.rpc;

import dev.pharos.server.api.grpc.GrpcConnection;
import dev.pharos.server.spi.Principal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Remembers how the requests of one gRPC connection were authenticated. Thread-safe. */
public final class ConnectionLogin {
    private final GrpcConnection connection;

    /** The tokens that the connection has used, by user name. Its subscriptions depend on them. */
    private final Map<String, Principal> bearers = new ConcurrentHashMap<>(2);

    private volatile @Nullable Period period;

    /** A time during which the connection has the same user, or the same login failure. */
    private final class Period implements BooleanSupplier {
        private final String outcome;

        Period(String outcome) {
            this.outcome = outcome;
        }

        /** Returns whether this period still lasts. */
        @Override
        public boolean getAsBoolean() {
            return period == this && !connection.isClosed();
        }
    }

    ConnectionLogin(GrpcConnection connection) {
        this.connection = connection;
    }

    /** Records the principal of a request, and returns it. */
    Principal use(Principal principal) {
        if (principal instanceof Principal.Bearer) {
            bearers.putIfAbsent(principal.user(), principal);
        }
        return principal;
    }

    /** Ties a login in the report-only mode to this connection. */
    Principal observe(Principal.Observed login) {
        String outcome = login.enforced().map(Principal::user).orElse(login.failure());
        Period current = period;
        if (current == null || !current.outcome.equals(outcome)) {
            current = new Period(outcome);
            period = current;
        }
        return new Principal.Observed(login.enforced(), login.failure(), current);
    }

    void closeIfRevoked() {
        if (bearers.values().stream().anyMatch(Principal::isRevoked)) {
            connection.close("the client's API token has been revoked");
        }
    }
}
