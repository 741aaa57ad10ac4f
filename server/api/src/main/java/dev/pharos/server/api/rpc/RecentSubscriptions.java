package dev.pharos.server.api.rpc;

import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.grpc.GrpcConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Repeats a push that may have overtaken the response to its subscription. Use an instance only on
 * the event loop of its connection.
 *
 * <p>The Java client handles the response on the application's thread, and pushes on another
 * thread. It keeps the list that it handles last, even if that list is older.
 */
final class RecentSubscriptions {
    /** The request timeout of the Java client. */
    private static final Duration TIME = Duration.ofSeconds(3);

    private final GrpcConnection connection;
    private final Map<Object, Response> responses = new HashMap<>();

    private static final class Response {
        private final ServiceView view;
        private Runnable repetition = () -> {};

        Response(ServiceView view) {
            this.view = view;
        }
    }

    RecentSubscriptions(GrpcConnection connection) {
        this.connection = connection;
    }

    /**
     * Records the list in the response to a subscription. If the client subscribes again within
     * {@link #TIME}, the first response counts.
     */
    void answered(Object subscription, ServiceView view) {
        Response response = new Response(view);
        if (responses.size() >= ConnectedClient.SUBSCRIPTIONS_MAX
                || responses.putIfAbsent(subscription, response) != null) {
            return;
        }
        connection.after(
                TIME,
                () -> {
                    responses.remove(subscription);
                    response.repetition.run();
                });
    }

    /** Schedules the repetition if a recent response contained a different list. */
    void pushed(Object subscription, ServiceView view, Runnable repetition) {
        Response response = responses.get(subscription);
        if (response != null && !response.view.isKnownSame(view)) {
            response.repetition = repetition;
        }
    }
}
