package dev.pharos.server.service.account;

import dev.pharos.server.service.MissingRights;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClientPort;
import dev.pharos.server.spi.Principal;
import dev.pharos.server.spi.login.LoginReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects this node's {@link LoginReport} in memory. It keeps at most {@value #ENTRIES_MAX}
 * entries.
 *
 * <p>A gRPC client may register once and then stay silent for weeks. So the entries of open
 * connections stay when the report is cleared. The class is thread-safe.
 */
public final class MissingRightsLog implements MissingRights {

    static final int ENTRIES_MAX = 5_000;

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
        private final Map<Principal.Observed.Connection, ClientPort> connections =
                new WeakHashMap<>(2);

        private Predicate<Principal> isHeldBy = _ -> false;
        private Optional<Principal> principal = Optional.empty();
        private long lastMillis;

        boolean isConnected() {
            return !connectedLogins().isEmpty();
        }

        /** Returns the latest login of each open connection that still lacks the right, by port. */
        Map<Integer, Principal.Observed> connectedLogins() {
            Map<Integer, Principal.Observed> logins = new HashMap<>();
            connections.forEach(
                    (connection, port) ->
                            connection
                                    .latestLogin()
                                    .filter(login -> login.enforced().filter(isHeldBy).isEmpty())
                                    .ifPresent(login -> logins.put(port.number(), login)));
            return logins;
        }
    }

    /** Creates an empty report. The clock returns the wall time in milliseconds. */
    public MissingRightsLog(LongSupplier clock) {
        this.clock = clock;
        this.sinceMillis = clock.getAsLong();
    }

    @Override
    public synchronized void add(Caller caller, Principal.Observed login, Needed right) {
        var key =
                new Key(
                        client(caller.app(), caller.claimedIp(), caller.agent(), login),
                        right.action(),
                        ReportTexts.text(right.resource()));
        Seen seen = findOrAdd(key);
        seen.lastMillis = clock.getAsLong();
        seen.principal = login.enforced();
        seen.connections.put(login.connection(), ReportTexts.port(caller));
        // The predicate keeps the full resource name in memory, so it is not stored for long names.
        if (right.resource().length() <= ReportTexts.TEXT_MAX && entries.containsKey(key)) {
            seen.isHeldBy = right.isHeldBy();
        }
    }

    private static LoginReport.Client client(
            String app, String ip, String agent, Principal.Observed login) {
        return ReportTexts.client(
                app, ip, agent, login.enforced().map(Principal::user).orElse(""), login.failure());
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
        List<LoginReport.Entry> listed =
                entries.entrySet().stream()
                        .flatMap(one -> entries(one.getKey(), one.getValue()))
                        .toList();
        return new LoginReport(mode, sinceMillis, overflow.isPresent(), listed);
    }

    /**
     * A connected client may have logged in since its request, so its entry shows its latest login.
     */
    private static Stream<LoginReport.Entry> entries(Key key, Seen seen) {
        LoginReport.Client first = key.client();
        List<LoginReport.Client> clients = new ArrayList<>();
        seen.connectedLogins()
                .forEach(
                        (port, login) ->
                                clients.add(
                                        client(first.app(), first.ip(), first.agent(), login)
                                                .at(port)));
        boolean isConnected = !clients.isEmpty();
        if (!isConnected && seen.principal.filter(seen.isHeldBy).isEmpty()) {
            clients.add(first);
        }
        return clients.stream()
                .map(
                        client ->
                                new LoginReport.Entry(
                                        client,
                                        key.action(),
                                        key.resource(),
                                        seen.lastMillis,
                                        isConnected,
                                        /* refused= */ 0));
    }
}
