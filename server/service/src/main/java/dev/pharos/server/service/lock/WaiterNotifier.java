package dev.pharos.server.service.lock;

import dev.pharos.core.lock.Claimant;
import dev.pharos.core.lock.Lock;
import dev.pharos.core.lock.LockView;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Notifies a waiting client when it can take its lock. Only clients that are connected to this node
 * are notified. The class is thread-safe.
 */
final class WaiterNotifier {
    /**
     * The interval at which a waiting client is notified again. If a notification arrives before
     * the response to the lock request, the Nacos 3.3 client ignores it. Without a second
     * notification, the client would wait 60 s.
     */
    private static final Duration REPEAT = Duration.ofMillis(250);

    private final NodeRuntime runtime;
    private final Supplier<LockView> locks;

    /** The connected clients that have waited for a lock at least once, by connection id. */
    private final Map<Long, LockClient> clients = new ConcurrentHashMap<>();

    WaiterNotifier(NodeRuntime runtime, Supplier<LockView> locks) {
        this.runtime = runtime;
        this.locks = locks;
    }

    void add(LockClient client) {
        clients.put(client.connection(), client);
    }

    /** Removes a client, and returns whether it has ever waited for a lock. */
    boolean remove(LockClient client) {
        return clients.remove(client.connection()) != null;
    }

    /**
     * Compares the locks before and after a change, and notifies each waiting client that can now
     * take its lock.
     */
    void changed(LockView before, LockView after) {
        if (!clients.isEmpty() && after.waiters() > 0) {
            before.locks()
                    .compare(
                            after.locks(),
                            (_, _) -> {},
                            (_, lock) -> {
                                if (lock.number() > before.lastNumber()) {
                                    lock.next().ifPresent(waiter -> notifyTurn(lock, waiter));
                                }
                            });
        }
    }

    private void notifyTurn(Lock lock, Claimant waiter) {
        LockClient client = clients.get(waiter.session().connection());
        boolean lasts =
                locks.get()
                        .locks()
                        .get(lock.name())
                        .filter(now -> now.number() == lock.number())
                        .isPresent();
        if (client != null && lasts) {
            client.notifyTurn(lock.name(), waiter.owner());
            runtime.after(REPEAT, runtime.tasks(), () -> notifyTurn(lock, waiter));
        }
    }
}
