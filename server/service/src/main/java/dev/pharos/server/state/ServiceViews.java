package dev.pharos.server.state;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.client.ServiceList;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/**
 * Holds the current view of each service, and generates the timestamps of the instance lists that
 * clients get.
 *
 * <p>Only the writer thread of the state machine changes the views. Any thread can read them.
 */
final class ServiceViews {
    private final LongSupplier refMillis;
    private final Map<ServiceName, CurrentView> byName = new ConcurrentHashMap<>();
    private final ConcurrentNavigableMap<ServiceName, CurrentView> ordered =
            new ConcurrentSkipListMap<>();

    /**
     * A client that asks for an unknown service gets an empty instance list. This field generates
     * the timestamps of those lists.
     */
    private final Stamps missing = new Stamps();

    /**
     * Generates the timestamps of instance lists. A changed list always gets a higher timestamp
     * than the previous list.
     */
    private static final class Stamps {
        /**
         * How far the timestamp of an unchanged instance list may run ahead of the clock, in
         * milliseconds.
         *
         * <p>Each read adds at least 1 ms to the timestamp, so 2,000 reads per second would move it
         * twice as fast as the clock. A client with such a timestamp would ignore the lists of
         * other nodes as outdated.
         */
        private static final long AHEAD_MAX = 100;

        private long last;

        long next(long nowMillis, boolean isSameList) {
            if (nowMillis > last) {
                last = nowMillis;
            } else if (!isSameList || last - nowMillis < AHEAD_MAX) {
                last++;
            }
            return last;
        }
    }

    /** Current view of a service, with the timestamps of its lists. */
    private static final class CurrentView {
        private final Stamps stamps = new Stamps();
        private volatile EncodedValue<ServiceView> view;
        private boolean isListed;

        CurrentView(EncodedValue<ServiceView> view, long lastStamp) {
            this.view = view;
            this.stamps.last = lastStamp;
        }

        synchronized void set(EncodedValue<ServiceView> now) {
            view = now;
            isListed = false;
        }

        /**
         * Returns the view and its timestamp atomically, so that a newer list always has a higher
         * timestamp.
         */
        synchronized ServiceList list(long nowMillis) {
            long stamp = stamps.next(nowMillis, isListed);
            isListed = true;
            return new ServiceList(view, stamp);
        }

        synchronized long lastStamp() {
            return stamps.last;
        }
    }

    /**
     * Creates an empty set of service views.
     *
     * @param refMillis the clock for the timestamps of instance lists, which all nodes keep in sync
     */
    ServiceViews(LongSupplier refMillis) {
        this.refMillis = refMillis;
    }

    Optional<EncodedValue<ServiceView>> find(ServiceName name) {
        return Optional.ofNullable(byName.get(name)).map(current -> current.view);
    }

    /** Returns the instance list for a client. The list is empty if the service does not exist. */
    ServiceList list(ServiceName name) {
        CurrentView current = byName.get(name);
        return current == null ? missing(name) : current.list(refMillis.getAsLong());
    }

    private ServiceList missing(ServiceName name) {
        synchronized (missing) {
            CurrentView current = byName.get(name); // the service may have just been created
            return current == null
                    ? new ServiceList(
                            new EncodedValue<>(ServiceView.empty(name)),
                            missing.next(refMillis.getAsLong(), true))
                    : current.list(refMillis.getAsLong());
        }
    }

    Collection<EncodedValue<ServiceView>> all() {
        return views(ordered.values());
    }

    /** Returns the views from {@code first}, inclusive, to {@code end}, exclusive. */
    Collection<EncodedValue<ServiceView>> between(ServiceName first, ServiceName end) {
        return views(ordered.subMap(first, end).values());
    }

    private static Collection<EncodedValue<ServiceView>> views(Collection<CurrentView> all) {
        return new AbstractCollection<>() {
            @Override
            public Iterator<EncodedValue<ServiceView>> iterator() {
                Iterator<CurrentView> next = all.iterator();
                return new Iterator<>() {
                    @Override
                    public boolean hasNext() {
                        return next.hasNext();
                    }

                    @Override
                    public EncodedValue<ServiceView> next() {
                        return next.next().view;
                    }
                };
            }

            @Override
            public int size() {
                return all.size();
            }
        };
    }

    /** Sets the view of a service, or removes it if {@code view} is empty. */
    void set(ServiceName name, Optional<EncodedValue<ServiceView>> view) {
        CurrentView current = byName.get(name);
        if (current != null && view.isPresent()) {
            current.set(view.get());
        } else if (current != null || view.isPresent()) {
            synchronized (missing) {
                if (view.isPresent()) {
                    CurrentView fresh = new CurrentView(view.get(), missing.last);
                    byName.put(name, fresh);
                    ordered.put(name, fresh);
                } else if (current != null) {
                    missing.last = Math.max(missing.last, current.lastStamp());
                    byName.remove(name);
                    ordered.remove(name);
                }
            }
        }
    }
}
