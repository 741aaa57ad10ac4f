package dev.pharos.server.service.account;

import dev.pharos.server.auth.FailedLogins;
import dev.pharos.server.service.MissingRights;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.login.LoginReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Collects this node's {@link LoginReport} in memory. It keeps at most {@value #ENTRIES_MAX}
 * entries.
 *
 * <p>A gRPC client may register once and then stay silent for weeks. So the entries of open
 * connections stay when the report is cleared. The class is thread-safe.
 */
public final class MissingRightsLog implements MissingRights {
    static final int ENTRIES_MAX = 5_000;
    private static final int NAME_MAX = 64;
    private static final int TEXT_MAX = 400;

    private final LongSupplier clock;
    private final Map<Key, Seen> entries = new HashMap<>();

    /** Represents all requests for which the report had no room. */
    private Optional<Seen> overflow = Optional.empty();

    private long sinceMillis;

    private record Key(LoginReport.Client client, String action, String resource) {}

    private static final class Seen {
        /**
         * The references are weak, so that the report does not keep closed connections in memory.
         */
        private final Set<BooleanSupplier> connections =
                Collections.newSetFromMap(new WeakHashMap<>(2));

        private BooleanSupplier isGranted = () -> false;
        private long lastMillis;

        boolean isConnected() {
            return connections.stream().anyMatch(BooleanSupplier::getAsBoolean);
        }
    }

    /** Creates an empty report. The clock returns the wall time in milliseconds. */
    public MissingRightsLog(LongSupplier clock) {
        this.clock = clock;
        this.sinceMillis = clock.getAsLong();
    }

    @Override
    public synchronized void add(Caller caller, Principal.Observed login, Needed right) {
        Optional<Principal> enforced = login.enforced();
        var client =
                new LoginReport.Client(
                        shorten(caller.app(), NAME_MAX),
                        shorten(caller.claimedIp(), NAME_MAX),
                        shorten(caller.agent(), NAME_MAX),
                        enforced.map(Principal::user).orElse(""),
                        shorten(reason(login.failure()), TEXT_MAX));
        Seen seen = findOrAdd(new Key(client, right.action(), shorten(right.resource(), TEXT_MAX)));
        seen.lastMillis = clock.getAsLong();
        seen.connections.add(login.isConnected());
        // The test refers to the whole resource name, so it is kept only for a name of normal
        // length.
        if (right.resource().length() <= TEXT_MAX) {
            seen.isGranted = () -> enforced.filter(right.isHeldBy()).isPresent();
        }
    }

    /**
     * Rewords two errors for the report. The delay after failed logins would give a new entry for
     * each remaining time.
     */
    private static String reason(String failure) {
        if (failure.equals(LoginService.NO_LOGIN.message())) {
            return "no login, or a wrong password";
        }
        return failure.startsWith(FailedLogins.TOO_MANY)
                ? LoginService.WRONG_PASSWORD.message()
                : failure;
    }

    private Seen findOrAdd(Key key) {
        if (entries.size() < ENTRIES_MAX || entries.containsKey(key)) {
            return entries.computeIfAbsent(key, _ -> new Seen());
        }
        Seen rest = overflow.orElseGet(Seen::new);
        overflow = Optional.of(rest);
        return rest;
    }

    /** Removes all entries except the entries of open connections. */
    synchronized void clear() {
        entries.values().removeIf(seen -> !seen.isConnected());
        overflow = overflow.filter(Seen::isConnected);
        sinceMillis = clock.getAsLong();
    }

    /** Returns the report, without the rights that have been granted in the meantime. */
    synchronized LoginReport report(LoginReport.Mode mode) {
        List<LoginReport.Entry> listed = new ArrayList<>();
        entries.forEach(
                (key, seen) -> {
                    if (!seen.isGranted.getAsBoolean()) {
                        listed.add(
                                new LoginReport.Entry(
                                        key.client(),
                                        key.action(),
                                        key.resource(),
                                        seen.lastMillis,
                                        seen.isConnected()));
                    }
                });
        return new LoginReport(mode, sinceMillis, overflow.isPresent(), listed);
    }

    private static String shorten(String text, int max) {
        return text.length() <= max
                ? text
                : text.substring(0, text.offsetByCodePoints(max, -1)) + "…";
    }
}
