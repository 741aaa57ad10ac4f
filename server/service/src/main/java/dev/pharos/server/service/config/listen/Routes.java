package dev.pharos.server.service.config.listen;

import dev.pharos.core.contact.SharedPath;
import dev.pharos.server.spi.client.ListenPeriod;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the open connections and long polls for each address that they come from. If the count of
 * a proxy falls to zero, the proxy may have failed instead of its clients.
 *
 * <p>Times are on the monotonic clock. The class is thread-safe and never blocks.
 */
final class Routes {
    /** The time that clients need to reconnect after their proxy is back. */
    private static final long RETURN_MILLIS = 30_000;

    private static final int REPORTED_MAX = 1_000;

    /** The names that SDKs send for an application without a name. */
    private static final List<String> UNNAMED = List.of("", "-", "unknown");

    /** A route, from its first open connection until its last connection has ended. */
    static final class Route {
        private final String name;
        private final long openedMillis;
        private final SharedPath path;
        private int open;
        private volatile boolean isShared;
        private volatile boolean isProxy;
        private volatile long closedMillis = Long.MAX_VALUE;

        private Route(String name, ListenPeriod.Client first, long openedMillis) {
            this.name = name;
            this.path = new SharedPath(first.ip());
            this.openedMillis = openedMillis;
        }

        String name() {
            return name;
        }

        private void add(ListenPeriod.Client client, String socketIp) {
            open++;
            path.add(client.ip(), UNNAMED.contains(client.app()) ? "" : client.app());
            isShared = path.isShared();
            if (isShared || !client.ip().equals(socketIp)) {
                isProxy = true;
            }
        }
    }

    private final Map<String, Route> routes = new ConcurrentHashMap<>();

    Route enter(String protocol, String socketIp, ListenPeriod.Client client, long nowMillis) {
        return routes.compute(
                protocol + ' ' + socketIp,
                (name, known) -> {
                    Route route = known == null ? new Route(name, client, nowMillis) : known;
                    route.add(client, socketIp);
                    return route;
                });
    }

    /** Call this once for each call of {@link #enter}. */
    void leave(Route route, long nowMillis) {
        routes.computeIfPresent(
                route.name,
                (_, known) -> {
                    known.open--;
                    if (known.open > 0) {
                        return known;
                    }
                    known.closedMillis = nowMillis;
                    return null;
                });
    }

    /** Classifies the departure of a client by whether its route has closed before a time. */
    ListenPeriod.End classify(Route route, long beforeMillis, long nowMillis) {
        Route again = routes.get(route.name);
        if (route.closedMillis > beforeMillis || (again != null && works(again, nowMillis))) {
            return ListenPeriod.End.LEFT;
        }
        return route.isShared ? ListenPeriod.End.LEFT_WITH_ROUTE : ListenPeriod.End.LEFT_ALONE;
    }

    /** Returns the names of the proxies that have been in use for some time. */
    List<String> working(long nowMillis) {
        return routes.values().stream()
                .filter(route -> route.isProxy && works(route, nowMillis))
                .limit(REPORTED_MAX)
                .map(Route::name)
                .toList();
    }

    private static boolean works(Route route, long nowMillis) {
        return nowMillis - route.openedMillis >= RETURN_MILLIS;
    }
}
