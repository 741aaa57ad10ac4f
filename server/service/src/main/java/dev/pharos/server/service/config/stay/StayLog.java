package dev.pharos.server.service.config.stay;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.ConfigView.SelectedVersion;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.Stay;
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
 * Remembers the latest {@value #STAYS_MAX} stays of clients at this node. It follows only the
 * configurations that have a gray release or have changed recently, so the requests for all other
 * configurations take no lock.
 *
 * <p>The stays of running gray releases outlive that limit, up to {@value #GRAY_STAYS_MAX} of them.
 * Otherwise one large change would erase the evidence against a gray release.
 *
 * <p>The class is thread-safe. Event loops take its lock, so a query only copies references under
 * the lock.
 */
public final class StayLog {
    /** A client that gets a content later than this after its publication is not a receiver. */
    public static final Duration RECEIVED_WITHIN = Duration.ofMinutes(10);

    /** How long the clients of a configuration are followed after a change. */
    public static final Duration FOLLOWED = Duration.ofMinutes(40);

    static final int STAYS_MAX = 20_000;
    static final int GRAY_STAYS_MAX = 5_000;

    /** The time by which a client's new connection may precede the end of its old connection. */
    private static final long OVERLAP_MILLIS = 5_000;

    private static final int APP_LENGTH_MAX = 100;

    private static final class Entry {
        private final Followed config;
        private final Stay.Content content;
        private final Stay.Start start;
        private final long fromMillis;
        private volatile Visit visit;
        private volatile OptionalLong releasedMillis = OptionalLong.empty();

        Entry(
                Followed config,
                Visit visit,
                Stay.Content content,
                Stay.Start start,
                long fromMillis) {
            this.config = config;
            this.visit = visit;
            this.content = content;
            this.start = start;
            this.fromMillis = fromMillis;
        }
    }

    /** The stays for one configuration. */
    private static final class Followed {
        private final ConfigKey key;
        private final Set<Entry> entries = LinkedHashSet.newLinkedHashSet(2);
        private final Map<Visit, Entry> byVisit = new HashMap<>();

        /** The stays of the long-polling clients that have no poll at this node now. */
        private final Map<Stay.Client, SequencedSet<Entry>> away = new HashMap<>();

        Followed(ConfigKey key) {
            this.key = key;
        }

        void removeAway(Entry entry) {
            SequencedSet<Entry> own = away.get(entry.visit.client);
            if (own != null && own.remove(entry) && own.isEmpty()) {
                away.remove(entry.visit.client);
            }
        }
    }

    private final NodeRuntime runtime;
    private final ConfigStateMachine configs;
    private final BiPredicate<Caller, ConfigKey> mayRead;
    private final Routes routes = new Routes();
    private final Deque<Entry> oldestFirst = new ArrayDeque<>();

    /** The stays of gray releases that are older than all stays in {@link #oldestFirst}. */
    private final Deque<Entry> keptForGrays = new ArrayDeque<>();

    private final Map<ConfigKey, Followed> followed = new HashMap<>();
    private long sinceMillis;
    private long graySinceMillis;
    private volatile long lastEndMillis = Long.MIN_VALUE;

    public StayLog(
            NodeRuntime runtime,
            ConfigStateMachine configs,
            BiPredicate<Caller, ConfigKey> mayRead) {
        this.runtime = runtime;
        this.configs = configs;
        this.mayRead = mayRead;
        this.sinceMillis = runtime.steadyMillis();
        this.graySinceMillis = sinceMillis;
    }

    /** Begins the visit of a gRPC connection or of a long poll, which comes from this address. */
    public Visit open(Subscriber subscriber, String socketIp) {
        String app = subscriber.app();
        var client =
                new Stay.Client(
                        subscriber.ip(), app.substring(0, Math.min(app.length(), APP_LENGTH_MAX)));
        String protocol = subscriber.isGrpc() ? "grpc" : "http";
        return new Visit(this, client, routes.enter(protocol, socketIp, client, nowMillis()));
    }

    /** Returns the matching stays. */
    public Stay.Report report(Stay.Filter filter) {
        Set<ConfigKey> keys = Set.copyOf(filter.keys());
        Set<String> ips = Set.copyOf(filter.ips());
        Copy copy = ips.isEmpty() ? copyOf(keys) : copyAll();
        long nowMillis = nowMillis();
        return new Stay.Report(
                nowMillis,
                copy.sinceMillis(),
                copy.graySinceMillis(),
                copy.entries().stream()
                        .filter(
                                one ->
                                        keys.contains(one.config.key)
                                                || ips.contains(one.visit.client.ip()))
                        .map(one -> stay(one, nowMillis))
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
     * {@code time}, after a stay of at most {@code lengthMax}. Omits a configuration unless most
     * local receivers of a current content have left that early.
     */
    public Map<ConfigKey, Integer> leftWithin(Duration time, Duration lengthMax) {
        long nowMillis = nowMillis();
        long earliestMillis = nowMillis - time.toMillis();
        Map<ConfigKey, Integer> counts = new HashMap<>();
        if (lastEndMillis >= earliestMillis) {
            for (Entry entry : copyAll().entries()) {
                if (entry.visit.ended().filter(end -> end.atMillis() >= earliestMillis).isPresent()
                        && stay(entry, nowMillis).hasLeftWithin(lengthMax)) {
                    counts.merge(entry.config.key, 1, Integer::sum);
                }
            }
        }
        counts.keySet().removeIf(key -> !follows(key) || !hasLostMost(key, lengthMax, nowMillis));
        return counts;
    }

    /** Counts each publication by itself, because a rollback or a promotion repeats a content. */
    private boolean hasLostMost(ConfigKey key, Duration lengthMax, long nowMillis) {
        Map<Stay.Content, Integer> lostMinusPresent = new HashMap<>();
        Map<String, Integer> reconnectedAndLostByMd5 = new HashMap<>();
        for (Stay.Content content : currentContents(key)) {
            lostMinusPresent.put(content, 0);
            reconnectedAndLostByMd5.put(content.md5(), 0);
        }
        for (Entry entry : copyOf(Set.of(key)).entries()) {
            String md5 = entry.content.md5();
            if (entry.start == Stay.Start.STARTED || !reconnectedAndLostByMd5.containsKey(md5)) {
                continue;
            }
            Stay stay = stay(entry, nowMillis);
            boolean isLost = stay.hasLeftWithin(lengthMax);
            // This node does not know which publication a reconnected client has received. So the
            // loss of such a client counts against every publication of that content.
            if (entry.start == Stay.Start.CONTINUED) {
                reconnectedAndLostByMd5.merge(md5, isLost ? 1 : 0, Integer::sum);
            } else if (stay.end() != Stay.End.RELEASED) {
                lostMinusPresent.merge(entry.content, isLost ? 1 : -1, Integer::sum);
            }
        }
        lostMinusPresent.replaceAll(
                (content, count) -> count + reconnectedAndLostByMd5.getOrDefault(content.md5(), 0));
        return lostMinusPresent.values().stream().anyMatch(count -> count > 0);
    }

    /** Returns the contents of the main version and of all gray releases. */
    private List<Stay.Content> currentContents(ConfigKey key) {
        Optional<ConfigView> view = configs.view(key);
        List<Stay.Content> all = new ArrayList<>();
        all.add(content(key, view.flatMap(ConfigView::formal).map(SelectedVersion::of)));
        for (GrayRelease gray : view.map(ConfigView::grays).orElse(List.of())) {
            all.add(content(key, Optional.of(SelectedVersion.of(gray))));
        }
        return all;
    }

    private Stay stay(Entry entry, long nowMillis) {
        Visit visit = entry.visit;
        Stay.End end = Stay.End.OPEN;
        long untilMillis = nowMillis;
        Visit.Ended ended = visit.ended().orElse(null);
        if (entry.releasedMillis.isPresent()) {
            end = Stay.End.RELEASED;
            untilMillis = entry.releasedMillis.getAsLong();
        } else if (ended != null && nowMillis - ended.atMillis() >= ended.how().patienceMillis) {
            untilMillis = Math.max(entry.fromMillis, ended.atMillis());
            end =
                    ended.how() == Visit.Ending.REDIRECTED
                            ? Stay.End.RELEASED
                            : routes.classify(
                                    visit.route, untilMillis + ended.how().spreadMillis, nowMillis);
        }
        return new Stay(
                entry.config.key,
                visit.client,
                visit.route.name(),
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

    Stay.Content contentFor(ConfigKey key, ConfigReader reader) {
        return content(key, configs.view(key).flatMap(view -> view.select(reader)));
    }

    /** Describes a version. A missing version stands for the deletion of the configuration. */
    Stay.Content content(ConfigKey key, Optional<SelectedVersion> version) {
        return version.map(
                        one ->
                                new Stay.Content(
                                        one.content().md5(),
                                        one.gray().map(gray -> gray.rule().name()).orElse(""),
                                        one.modifiedMillis()))
                .orElseGet(() -> new Stay.Content(ConfigContent.NO_MD5, "", lastRowMillis(key)));
    }

    synchronized void arrive(Visit visit, ConfigKey key, String md5) {
        if (find(visit, key) == null) {
            add(visit, key, new Stay.Content(md5, "", 0), Stay.Start.CONTINUED);
        }
    }

    synchronized void receive(Visit visit, ConfigKey key, Stay.Content content, boolean isRunning) {
        Entry known = find(visit, key);
        if (known == null || !known.content.md5().equals(content.md5())) {
            boolean isNew =
                    !content.gray().isEmpty()
                            || runtime.millis() - content.publishedMillis()
                                    < RECEIVED_WITHIN.toMillis();
            Stay.Start ofRunning = isNew ? Stay.Start.CHANGED : Stay.Start.CONTINUED;
            add(visit, key, content, isRunning ? ofRunning : Stay.Start.STARTED);
        }
    }

    synchronized void tell(Visit visit, ConfigKey key, Stay.Content content, boolean isRunning) {
        receive(visit, key, content, isRunning);
        visit.polled.add(key);
    }

    /** Continues the stay of the client's previous poll, or begins a stay. */
    synchronized void poll(Visit visit, ConfigKey key, String md5, boolean isFirst) {
        visit.polled.add(key);
        Followed config = followed.get(key);
        SequencedSet<Entry> away = config == null ? null : config.away.get(visit.client);
        Entry last = away == null ? null : away.getLast();
        // A running client also marks a poll as its first when it adds a listener. That is not a
        // restart.
        if (isFirst && (last == null || stay(last, nowMillis()).hasLeft())) {
            Stay.Content due = contentFor(key, ConfigReader.at(visit.client.ip()));
            add(
                    visit,
                    key,
                    due.md5().equals(md5) ? due : new Stay.Content(md5, "", 0),
                    Stay.Start.STARTED);
            return;
        }
        if (last != null) {
            last.config.removeAway(last);
        }
        // A receiver that has left stays as it is, because this poll may come from its restart.
        if (last != null
                && (last.start == Stay.Start.CONTINUED || !stay(last, nowMillis()).hasLeft())) {
            last.visit = visit;
            last.config.byVisit.put(visit, last);
            visit.isRecorded = true;
        }
        // The client has got another content at another node, unless its fetch has only failed.
        if (last != null
                && !last.content.md5().equals(md5)
                && !last.content
                        .md5()
                        .equals(contentFor(key, ConfigReader.at(visit.client.ip())).md5())) {
            release(visit, key);
        }
        arrive(visit, key, md5);
    }

    synchronized void release(Visit visit, ConfigKey key) {
        Entry known = find(visit, key);
        if (known != null) {
            known.releasedMillis = OptionalLong.of(nowMillis());
            known.config.byVisit.remove(visit);
        }
    }

    void end(Visit visit, long nowMillis) {
        routes.leave(visit.route, nowMillis);
        if (visit.isRecorded) {
            lastEndMillis = nowMillis;
            awaitNextPoll(visit);
        }
    }

    private synchronized void awaitNextPoll(Visit visit) {
        for (ConfigKey key : visit.polled) {
            Entry entry = find(visit, key);
            if (entry != null) {
                entry.config.byVisit.remove(visit);
                entry.config
                        .away
                        .computeIfAbsent(visit.client, _ -> LinkedHashSet.newLinkedHashSet(1))
                        .add(entry);
            }
        }
        visit.polled.clear();
        visit.polled.trimToSize();
    }

    private @Nullable Entry find(Visit visit, ConfigKey key) {
        Followed config = followed.get(key);
        return config == null ? null : config.byVisit.get(visit);
    }

    private void add(Visit visit, ConfigKey key, Stay.Content content, Stay.Start start) {
        release(visit, key);
        if (oldestFirst.size() == STAYS_MAX) {
            evict(oldestFirst.removeFirst());
        }
        Followed config = followed.computeIfAbsent(key, Followed::new);
        Entry entry = new Entry(config, visit, content, start, nowMillis());
        oldestFirst.add(entry);
        config.entries.add(entry);
        config.byVisit.put(visit, entry);
        visit.isRecorded = true;
    }

    private void evict(Entry oldest) {
        List<GrayRelease> grays =
                configs.view(oldest.config.key).map(ConfigView::grays).orElse(List.of());
        if (grays.stream().noneMatch(gray -> gray.content().md5().equals(oldest.content.md5()))) {
            // A client that has started outside a gray release may replace a kept receiver.
            if (!grays.isEmpty() && oldest.start == Stay.Start.STARTED) {
                sinceMillis = Math.max(sinceMillis, oldest.fromMillis + OVERLAP_MILLIS);
            }
            forget(oldest);
            return;
        }
        keptForGrays.add(oldest);
        if (keptForGrays.size() > GRAY_STAYS_MAX) {
            Entry dropped = keptForGrays.removeFirst();
            forget(dropped);
            if (dropped.start == Stay.Start.CONTINUED) {
                graySinceMillis = dropped.fromMillis + OVERLAP_MILLIS;
            }
        }
    }

    private void forget(Entry oldest) {
        Followed config = oldest.config;
        config.entries.remove(oldest);
        config.byVisit.remove(oldest.visit, oldest);
        config.removeAway(oldest);
        if (config.entries.isEmpty()) {
            followed.remove(config.key);
        }
        // Only a reconnect can prove that a client which has left another node is still there.
        if (oldest.start == Stay.Start.CONTINUED) {
            sinceMillis = Math.max(sinceMillis, oldest.fromMillis + OVERLAP_MILLIS);
        }
    }
}
