package dev.pharos.server.spi.login;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.client.RegisteredServices;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The requests that one node has refused. In the report-only mode, it also has the requests that
 * the node would refuse if logins were required.
 *
 * @param sinceMillis the time of the node's start, or the time at which the report was last cleared
 * @param isTruncated whether entries are missing because the report is full
 */
public record LoginReport(Mode mode, long sinceMillis, boolean isTruncated, List<Entry> entries) {
    /** Says how a node treats the logins of clients. */
    public enum Mode {
        OFF,
        REPORT_ONLY,
        ENFORCED
    }

    /**
     * An application at one address.
     *
     * @param port the port of the open gRPC connection of a client without a name, otherwise 0
     * @param user the logged-in user, or an empty string if the login would fail
     * @param failure the reason why the login would fail, or an empty phrase
     */
    public record Client(
            String app, String ip, int port, String agent, String user, Phrase failure) {
        public Client at(int otherPort) {
            return new Client(app, ip, otherPort, agent, user, failure);
        }

        /** Returns the application with its address, or only the address if it has no name. */
        public String name() {
            return app.isEmpty() ? ip : app + " (" + ip + ")";
        }
    }

    /**
     * A right that a client lacks.
     *
     * @param action {@code r}, {@code w} or {@code admin}. It is empty if the client needs only a
     *     login.
     * @param lastAt the time of the last request, in milliseconds since 1970
     * @param connected whether the client's gRPC connection is still open. It is false for
     *     refusals.
     * @param refused the number of refused requests, or 0 if the report-only mode has served them
     * @param registered the services at the client's address. Absent if there are none.
     */
    @JsonTypeName("MissingRight")
    public record Entry(
            @JsonUnwrapped Client client,
            String action,
            String resource,
            long lastAt,
            boolean connected,
            long refused,
            Optional<RegisteredServices> registered) {
        public Entry(
                Client client,
                String action,
                String resource,
                long lastAt,
                boolean connected,
                long refused) {
            this(client, action, resource, lastAt, connected, refused, Optional.empty());
        }

        public Entry with(Optional<RegisteredServices> services) {
            return new Entry(client, action, resource, lastAt, connected, refused, services);
        }
    }

    /**
     * A request for the report of a node.
     *
     * @param clears whether the node clears its report first
     * @param resource the only resource whose entries are wanted, or empty for all entries
     */
    public record Query(boolean clears, Optional<String> resource) {}

    /** Asks other nodes for their reports. */
    public interface Peers {
        CompletionStage<LoginReport> ask(NodeId node, Query query);
    }
}
