package dev.pharos.server.service.account;

import static java.util.Objects.requireNonNull;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.MissingRights.Needed;
import dev.pharos.server.service.Refusal;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClientPort;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.login.LoginReport;
import dev.pharos.server.spi.login.RefusalCause;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Remembers the clients that this node has refused for their login or their permissions. The
 * console and the command line are left out, because they show the refusal to a person.
 *
 * <p>The log keeps the {@value #ENTRIES_MAX} entries that were refused last, so strangers cannot
 * fill it permanently. The class is thread-safe and never blocks.
 */
public final class RefusalLog {
    static final int ENTRIES_MAX = 1_000;

    /** The number of clients that get their own counter. All further clients share counters. */
    static final int COUNTERS_MAX = 100;

    /** A refusal is a finding for this long. Some SDKs repeat a request only every five minutes. */
    static final Duration RECENT = Duration.ofMinutes(10);

    private static final int NAMED_MAX = 3;
    private static final String OTHER = "other";

    private final NodeRuntime runtime;
    private final SequencedMap<Key, Seen> entries = new LinkedHashMap<>();
    private final Map<Counter, Long> counters = new HashMap<>();
    private boolean isTruncated;

    private record Key(LoginReport.Client client, ClientPort port, String action, String resource) {
        boolean hasEnded() {
            return port.number() == 0 && !port.equals(ClientPort.NONE);
        }
    }

    /**
     * The refusals of one key.
     *
     * @param isSolved tests whether the client's user has been granted the right since
     */
    private record Seen(
            String account,
            long lastMillis,
            long lastSteadyMillis,
            long requests,
            BooleanSupplier isSolved) {
        Seen followedBy(Seen later) {
            return new Seen(
                    later.account,
                    later.lastMillis,
                    later.lastSteadyMillis,
                    requests + later.requests,
                    later.isSolved);
        }
    }

    private record Counter(RefusalCause cause, String app, String address) {}

    public RefusalLog(NodeRuntime runtime) {
        this.runtime = runtime;
        for (RefusalCause cause : RefusalCause.values()) {
            counters.put(new Counter(cause, OTHER, OTHER), 0L);
        }
    }

    /** Records a refusal. */
    public void add(Refusal refusal) {
        Caller caller = refusal.caller();
        if (caller.isOperatorTool()) {
            return;
        }
        Needed right = refusal.right();
        var client =
                ReportTexts.client(
                        caller.app(),
                        caller.claimedIp(),
                        caller.agent(),
                        caller.user(),
                        refusal.reason());
        // The predicate keeps the full resource name in memory, so it is not stored for long names.
        BooleanSupplier isSolved =
                right.resource().length() <= ReportTexts.TEXT_MAX
                        ? () -> right.isHeldBy().test(caller.principal())
                        : () -> false;
        add(
                new Key(
                        client,
                        ReportTexts.port(caller),
                        right.action(),
                        ReportTexts.text(right.resource())),
                refusal,
                isSolved);
    }

    private synchronized void add(Key key, Refusal refusal, BooleanSupplier isSolved) {
        if (key.port().number() != 0 && !entries.containsKey(key)) {
            mergeEndedConnections();
        }
        Seen before = entries.remove(key);
        entries.put(
                key,
                new Seen(
                        ReportTexts.name(refusal.account()),
                        runtime.millis(),
                        runtime.steadyMillis(),
                        before == null ? 1 : before.requests() + 1,
                        refusal.cause() == RefusalCause.PERMISSION ? isSolved : () -> false));
        if (entries.size() > ENTRIES_MAX) {
            entries.pollFirstEntry();
            isTruncated = true;
        }
        var own = new Counter(refusal.cause(), key.client().app(), key.client().ip());
        boolean fits =
                counters.size() < COUNTERS_MAX + RefusalCause.values().length
                        || counters.containsKey(own);
        counters.merge(fits ? own : new Counter(refusal.cause(), OTHER, OTHER), 1L, Long::sum);
    }

    /** Keeps an application that restarts again and again from filling the log. */
    private void mergeEndedConnections() {
        for (Key ended : entries.keySet().stream().filter(Key::hasEnded).toList()) {
            entries.merge(
                    new Key(ended.client(), ClientPort.NONE, ended.action(), ended.resource()),
                    requireNonNull(entries.remove(ended)),
                    Seen::followedBy);
        }
    }

    synchronized void clear() {
        entries.clear();
        isTruncated = false;
    }

    /** Returns whether entries have been dropped since the log was cleared. */
    synchronized boolean isTruncated() {
        return isTruncated;
    }

    /** Returns the refusals, without those whose missing right has been granted since. */
    List<LoginReport.Entry> entries() {
        return unsolved().stream().map(one -> entry(one.getKey(), one.getValue())).toList();
    }

    private static LoginReport.Entry entry(Key key, Seen seen) {
        return new LoginReport.Entry(
                key.client().at(key.port().number()),
                key.action(),
                key.resource(),
                seen.lastMillis(),
                /* connected= */ false,
                seen.requests());
    }

    /** Returns the latest refusal first. */
    private List<Map.Entry<Key, Seen>> unsolved() {
        List<Map.Entry<Key, Seen>> all;
        synchronized (this) {
            all = entries.reversed().entrySet().stream().map(Map.Entry::copyOf).toList();
        }
        return all.stream().filter(one -> !one.getValue().isSolved().getAsBoolean()).toList();
    }

    /** Returns the numbers of refused requests since the node's start. */
    public synchronized List<RefusalCause.Count> counts() {
        return counters.entrySet().stream()
                .map(
                        one ->
                                new RefusalCause.Count(
                                        one.getKey().cause(),
                                        one.getKey().app(),
                                        one.getKey().address(),
                                        one.getValue()))
                .toList();
    }

    /** Returns whether no request has been refused recently. */
    public synchronized boolean isQuiet() {
        return entries.isEmpty() || !isRecent(entries.lastEntry().getValue());
    }

    private boolean isRecent(Seen seen) {
        return runtime.steadyMillis() - seen.lastSteadyMillis() < RECENT.toMillis();
    }

    /** Returns the findings about the clients that have been refused recently. */
    public List<Finding> findings(Predicate<String> isUnknownAccount) {
        List<Map.Entry<Key, Seen>> recent =
                unsolved().stream().filter(one -> isRecent(one.getValue())).toList();
        Stream<String> clients = recent.stream().map(one -> one.getKey().client().name());
        Stream<String> accounts =
                recent.stream()
                        .map(one -> one.getValue().account())
                        .filter(name -> !name.isEmpty() && isUnknownAccount.test(name));
        return Stream.concat(
                        finding(FindingKind.ACCOUNTS_MISSING, new Phrase("accounts"), accounts)
                                .stream(),
                        finding(FindingKind.CLIENTS_REFUSED, new Phrase("clients"), clients)
                                .stream())
                .toList();
    }

    private static Optional<Finding> finding(FindingKind kind, Phrase place, Stream<String> all) {
        List<String> names = all.distinct().sorted().toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        Finding finding = kind.at(place).with("count", names.size());
        String first = String.join(", ", names.stream().limit(NAMED_MAX).toList());
        return Optional.of(
                finding.with("names", names.size() > NAMED_MAX ? first + ", …" : first)
                        .naming(
                                List.of(Resource.EVERYTHING),
                                finding.with("names", Findings.HIDDEN)));
    }
}
