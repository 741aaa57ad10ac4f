package dev.pharos.server.service.config.listen;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.ConfigView.SelectedVersion;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest {@value #PERIODS_MAX} listen periods of clients at this node. It follows
 * only the configurations that have a gray release or have changed recently, so the requests for
 * all other configurations take no lock.
 *
 * <p>The periods of running gray releases outlive that limit, up to {@value #GRAY_PERIODS_MAX} of
 * them. Otherwise one large change would erase the evidence against a gray release.
 *
 * <p>The class is thread-safe. Event loops take its lock, so a query only copies references under
 * the lock.
 */
public final class ListenLog {
    /** A client that gets a content later than this after its publication is not a receiver. */
    public static final Duration RECEIVED_WITHIN = Duration.ofMinutes(10);

    /** How long the clients of a configuration are followed after a change. */
    public static final Duration FOLLOWED = Duration.ofMinutes(40);

    static final int PERIODS_MAX = 20_000;
    static final int GRAY_PERIODS_MAX = 5_000;

    /** The time by which a client's new connection may precede the end of its old connection. */
    private static final long OVERLAP_MILLIS = 5_000;

    private static final int APP_LENGTH_MAX = 100;

    private static final class Entry {
        private final Followed config;
        private final ListenPeriod.Content content;
        private final ListenPeriod.Start start;
        private final long fromMillis;
        private volatile ListenSession session;
        private volatile OptionalLong releasedMillis = OptionalLong.empty();

        Entry(
                Followed config,
                ListenSession session,
                ListenPeriod.Content content,
                ListenPeriod.Start start,
                long fromMillis) {
            this.config = config;
            this.session = session;
            this.content = content;
            this.start = start;
            this.fromMillis = fromMillis;
        }
    }

    /** The periods for one configuration. */
    private static final class Followed {
        private final ConfigKey key;
        private final Set<Entry> entries = LinkedHashSet.newLinkedHashSet(2);
        private final Map<ListenSession, Entry> bySession = new HashMap<>();

        /** The periods of the long-polling clients that have no poll at this node now. */
        private final Map<ListenPeriod.Client, SequencedSet<Entry>> away = new HashMap<>();

        Followed(ConfigKey key) {
            this.key = key;
        }

        void removeAway(Entry entry) {
            SequencedSet<Entry> own = away.get(entry.session.client);
            if (own != null && own.remove(entry) && own.isEmpty()) {
                away.remove(entry.session.client);
            }
        }
    }

    private final NodeRuntime runtime;
    private final ConfigStateMachine configs;
    private final BiPredicate<Caller, ConfigKey> mayRead;
    private final Routes routes = new Routes();
    private final Deque<Entry> oldestFirst = new ArrayDeque<>();

    /** The periods of gray releases that are older than all periods in {@link #oldestFirst}. */
    private final Deque<Entry> keptForGrays = new ArrayDeque<>();

    private final Map<ConfigKey, Followed> followed = new HashMap<>();
    private long sinceMillis;
    private long graySinceMillis;
    private volatile long lastEndMillis = Long.MIN_VALUE;

    public ListenLog(
            NodeRuntime runtime,
            ConfigStateMachine configs,
            BiPredicate<Caller, ConfigKey> mayRead) {
        this.runtime = runtime;
        this.configs = configs;
        this.mayRead = mayRead;
        this.sinceMillis = runtime.steadyMillis();
        this.graySinceMillis = sinceMillis;
    }

    /** Begins the session of a gRPC connection or of a long poll, which comes from this address. */
    public ListenSession open(Subscriber subscriber, String socketIp) {
        String app = subscriber.app();
        var client =
                new ListenPeriod.Client(
                        subscriber.ip(), app.substring(0, Math.min(app.length(), APP_LENGTH_MAX)));
        String protocol = subscriber.isGrpc() ? "grpc" : "http";
        return new ListenSession(
                this, client, routes.enter(protocol, socketIp, client, nowMillis()));
    }

    /** Returns the matching periods. */
    public ListenPeriod.Report report(ListenPeriod.Filter filter) {
        Set<ConfigKey> keys = Set.copyOf(filter.keys());
        Set<String> ips = Set.copyOf(filter.ips());
        Copy copy = ips.isEmpty() ? copyOf(keys) : copyAll();
        long nowMillis = nowMillis();
        return new ListenPeriod.Report(
                nowMillis,
                copy.sinceMillis(),
                copy.graySinceMillis(),
                copy.entries().stream()
                        .filter(
                                one ->
                                        keys.contains(one.config.key)
                                                || ips.contains(one.session.client.ip()))
                        .map(one -> period(one, nowMillis))
                        .toList(),
                routes.working(nowMillis));
    }

    private record Copy(List<Entry> entries, long sinceMillis, long graySinceMillis) {}

    private synchronized Copy copyAll() {
        List<Entry> all = new ArrayList<>(keptForGrays);
        all.addAll(oldestFirst);
        return new Copy(all, sinceMillis, graySinceMillis);
    }

    private synchronized Copy copyOf(Set<ConfigKey> keys) {
        List<Entry> found = new ArrayList<>();
        keys.stream()
                .map(followed::get)
                .filter(Objects::nonNull)
                .forEach(config -> found.addAll(config.entries));
        return new Copy(found, sinceMillis, graySinceMillis);
    }

    /**
     * Counts, for each followed configuration, the clients that left this node during the last
     * {@code time}, after a period of at most {@code lengthMax}. Omits a configuration unless most
     * local receivers of a current content have left that early.
     */
    public Map<ConfigKey, Integer> leftWithin(Duration time, Duration lengthMax) {
        long nowMillis = nowMillis();
        long earliestMillis = nowMillis - time.toMillis();
        Map<ConfigKey, Integer> counts = new HashMap<>();
        if (lastEndMillis >= earliestMillis) {
            for (Entry entry : copyAll().entries()) {
                if (entry.session
                                .ended()
                                .filter(end -> end.atMillis() >= earliestMillis)
                                .isPresent()
                        && period(entry, nowMillis).hasLeftWithin(lengthMax)) {
                    counts.merge(entry.config.key, 1, Integer::sum);
                }
            }
        }
        counts.keySet().removeIf(key -> !follows(key) || !hasLostMost(key, lengthMax, nowMillis));
        return counts;
    }

    /** Counts each publication by itself, because a rollback or a promotion repeats a content. */
    private boolean hasLostMost(ConfigKey key, Duration lengthMax, long nowMillis) {
        Map<ListenPeriod.Content, Integer> lostMinusPresent = new HashMap<>();
        Map<String, Integer> reconnectedAndLostByMd5 = new HashMap<>();
        for (ListenPeriod.Content content : currentContents(key)) {
            lostMinusPresent.put(content, 0);
            reconnectedAndLostByMd5.put(content.md5(), 0);
        }
        for (Entry entry : copyOf(Set.of(key)).entries()) {
            String md5 = entry.content.md5();
            if (entry.start == ListenPeriod.Start.STARTED
                    || !reconnectedAndLostByMd5.containsKey(md5)) {
                continue;
            }
            ListenPeriod period = period(entry, nowMillis);
            boolean isLost = period.hasLeftWithin(lengthMax);
            // This node does not know which publication a reconnected client has received. So the
            // loss of such a client counts against every publication of that content.
            if (entry.start == ListenPeriod.Start.CONTINUED) {
                reconnectedAndLostByMd5.merge(md5, isLost ? 1 : 0, Integer::sum);
            } else if (period.end() != ListenPeriod.End.RELEASED) {
                lostMinusPresent.merge(entry.content, isLost ? 1 : -1, Integer::sum);
            }
        }
        lostMinusPresent.replaceAll(
                (content, count) -> count + reconnectedAndLostByMd5.getOrDefault(content.md5(), 0));
        return lostMinusPresent.values().stream().anyMatch(count -> count > 0);
    }

    /** Returns the contents of the main version and of all gray releases. */
    private List<ListenPeriod.Content> currentContents(ConfigKey key) {
        Optional<ConfigView> view = configs.view(key);
        List<ListenPeriod.Content> all = new ArrayList<>();
        all.add(
                content(
                        key,
                        view.flatMap(ConfigView::formal).map(main -> SelectedVersion.of(main, 0))));
        for (GrayRelease gray : view.map(ConfigView::grays).orElse(List.of())) {
            all.add(content(key, Optional.of(SelectedVersion.of(gray, 0))));
        }
        return all;
    }

    private ListenPeriod period(Entry entry, long nowMillis) {
        ListenSession session = entry.session;
        ListenPeriod.End end = ListenPeriod.End.OPEN;
        long untilMillis = nowMillis;
        ListenSession.Ended ended = session.ended().orElse(null);
        if (entry.releasedMillis.isPresent()) {
            end = ListenPeriod.End.RELEASED;
            untilMillis = entry.releasedMillis.getAsLong();
        } else if (ended != null && nowMillis - ended.atMillis() >= ended.how().patienceMillis) {
            untilMillis = Math.max(entry.fromMillis, ended.atMillis());
            end =
                    ended.how() == ListenSession.Ending.REDIRECTED
                            ? ListenPeriod.End.RELEASED
                            : routes.classify(
                                    session.route,
                                    untilMillis + ended.how().spreadMillis,
                                    nowMillis);
        }
        return new ListenPeriod(
                entry.config.key,
                session.client,
                session.route.name(),
                entry.content,
                entry.start,
                entry.fromMillis,
                end,
                untilMillis);
    }

    long nowMillis() {
        return runtime.steadyMillis();
    }

    boolean follows(Caller caller, ConfigKey key) {
        return follows(key) && mayRead.test(caller, key);
    }

    boolean follows(ConfigKey key) {
        ConfigView view = configs.view(key).orElse(null);
        long changedMillis = lastRowMillis(key);
        if (view != null && view.formal().isPresent()) {
            changedMillis = Math.max(changedMillis, view.formal().get().modified().atMillis());
        }
        return (view != null && !view.grays().isEmpty())
                || (changedMillis > 0 && runtime.millis() - changedMillis < FOLLOWED.toMillis());
    }

    private long lastRowMillis(ConfigKey key) {
        List<HistoryRow> rows = configs.history(key);
        return rows.isEmpty() ? 0 : rows.getFirst().changed().atMillis();
    }

    ListenPeriod.Content contentFor(ConfigKey key, ConfigReader reader) {
        return content(key, configs.view(key).flatMap(view -> view.select(reader)));
    }

    /** Describes a version. A missing version stands for the deletion of the configuration. */
    ListenPeriod.Content content(ConfigKey key, Optional<SelectedVersion> version) {
        return version.map(
                        one ->
                                new ListenPeriod.Content(
                                        one.content().md5(),
                                        one.gray().map(gray -> gray.rule().name()).orElse(""),
                                        one.modifiedMillis()))
                .orElseGet(
                        () ->
                                new ListenPeriod.Content(
                                        ConfigContent.NO_MD5, "", lastRowMillis(key)));
    }

    synchronized void arrive(ListenSession session, ConfigKey key, String md5) {
        if (find(session, key) == null) {
            add(session, key, new ListenPeriod.Content(md5, "", 0), ListenPeriod.Start.CONTINUED);
        }
    }

    synchronized void receive(
            ListenSession session, ConfigKey key, ListenPeriod.Content content, boolean isRunning) {
        Entry known = find(session, key);
        if (known == null || !known.content.md5().equals(content.md5())) {
            boolean isNew =
                    !content.gray().isEmpty()
                            || runtime.millis() - content.publishedMillis()
                                    < RECEIVED_WITHIN.toMillis();
            ListenPeriod.Start ofRunning =
                    isNew ? ListenPeriod.Start.CHANGED : ListenPeriod.Start.CONTINUED;
            add(session, key, content, isRunning ? ofRunning : ListenPeriod.Start.STARTED);
        }
    }

    synchronized void tell(
            ListenSession session, ConfigKey key, ListenPeriod.Content content, boolean isRunning) {
        receive(session, key, content, isRunning);
        session.polled.add(key);
    }

    /** Continues the period of the client's previous poll, or begins a period. */
    synchronized void poll(ListenSession session, ConfigKey key, String md5, boolean isFirst) {
        session.polled.add(key);
        Followed config = followed.get(key);
        SequencedSet<Entry> away = config == null ? null : config.away.get(session.client);
        Entry last = away == null ? null : away.getLast();
        // A running client also marks a poll as its first when it adds a listener. That is not a
        // restart.
        if (isFirst && (last == null || period(last, nowMillis()).hasLeft())) {
            ListenPeriod.Content due = contentFor(key, ConfigReader.at(session.client.ip()));
            add(
                    session,
                    key,
                    due.md5().equals(md5) ? due : new ListenPeriod.Content(md5, "", 0),
                    ListenPeriod.Start.STARTED);
            return;
        }
        if (last != null) {
            last.config.removeAway(last);
        }
        // A receiver that has left stays as it is, because this poll may come from its restart.
        if (last != null
                && (last.start == ListenPeriod.Start.CONTINUED
                        || !period(last, nowMillis()).hasLeft())) {
            last.session = session;
            last.config.bySession.put(session, last);
            session.isRecorded = true;
        }
        // The client has got another content at another node, unless its fetch has only failed.
        if (last != null
                && !last.content.md5().equals(md5)
                && !last.content
                        .md5()
                        .equals(contentFor(key, ConfigReader.at(session.client.ip())).md5())) {
            release(session, key);
        }
        arrive(session, key, md5);
    }

    synchronized void release(ListenSession session, ConfigKey key) {
        Entry known = find(session, key);
        if (known != null) {
            known.releasedMillis = OptionalLong.of(nowMillis());
            known.config.bySession.remove(session);
        }
    }

    void end(ListenSession session, long nowMillis) {
        routes.leave(session.route, nowMillis);
        if (session.isRecorded) {
            lastEndMillis = nowMillis;
            awaitNextPoll(session);
        }
    }

    private synchronized void awaitNextPoll(ListenSession session) {
        for (ConfigKey key : session.polled) {
            Entry entry = find(session, key);
            if (entry != null) {
                entry.config.bySession.remove(session);
                entry.config
                        .away
                        .computeIfAbsent(session.client, _ -> LinkedHashSet.newLinkedHashSet(1))
                        .add(entry);
            }
        }
        session.polled.clear();
        session.polled.trimToSize();
    }

    private @Nullable Entry find(ListenSession session, ConfigKey key) {
        Followed config = followed.get(key);
        return config == null ? null : config.bySession.get(session);
    }

    private void add(
            ListenSession session,
            ConfigKey key,
            ListenPeriod.Content content,
            ListenPeriod.Start start) {
        release(session, key);
        if (oldestFirst.size() == PERIODS_MAX) {
            evict(oldestFirst.removeFirst());
        }
        Followed config = followed.computeIfAbsent(key, Followed::new);
        Entry entry = new Entry(config, session, content, start, nowMillis());
        oldestFirst.add(entry);
        config.entries.add(entry);
        config.bySession.put(session, entry);
        session.isRecorded = true;
    }

    private void evict(Entry oldest) {
        List<GrayRelease> grays =
                configs.view(oldest.config.key).map(ConfigView::grays).orElse(List.of());
        if (grays.stream().noneMatch(gray -> gray.content().md5().equals(oldest.content.md5()))) {
            // A client that has started outside a gray release may replace a kept receiver.
            if (!grays.isEmpty() && oldest.start == ListenPeriod.Start.STARTED) {
                sinceMillis = Math.max(sinceMillis, oldest.fromMillis + OVERLAP_MILLIS);
            }
            forget(oldest);
            return;
        }
        keptForGrays.add(oldest);
        if (keptForGrays.size() > GRAY_PERIODS_MAX) {
            Entry dropped = keptForGrays.removeFirst();
            forget(dropped);
            if (dropped.start == ListenPeriod.Start.CONTINUED) {
                graySinceMillis = dropped.fromMillis + OVERLAP_MILLIS;
            }
        }
    }

    private void forget(Entry oldest) {
        Followed config = oldest.config;
        config.entries.remove(oldest);
        config.bySession.remove(oldest.session, oldest);
        config.removeAway(oldest);
        if (config.entries.isEmpty()) {
            followed.remove(config.key);
        }
        // Only a reconnect can prove that a client which has left another node is still there.
        if (oldest.start == ListenPeriod.Start.CONTINUED) {
            sinceMillis = Math.max(sinceMillis, oldest.fromMillis + OVERLAP_MILLIS);
        }
    }
}
