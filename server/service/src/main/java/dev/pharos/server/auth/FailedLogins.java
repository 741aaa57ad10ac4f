package dev.pharos.server.auth;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * Slows down password guessing. After several failed logins for one user from one address, further
 * attempts are refused for a short time.
 *
 * <p>That time is at most 4 s, and Nacos clients retry a login every 5 s. So their retries are not
 * refused, and succeed as soon as the password is corrected. At most {@value #KEPT_MAX} pairs of
 * address and user are tracked. The class is thread-safe and never blocks.
 */
public final class FailedLogins {
    /** The message for a delayed login. */
    public static final Phrase TOO_MANY =
            new Phrase("too many failed logins; try again in {left} ms");

    private static final int FREE = 5;
    private static final int DOUBLINGS_MAX = 3;
    private static final long FIRST_WAIT_MILLIS = 500;
    private static final long FORGOTTEN_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final int KEPT_MAX = 10_000;

    private static final int TURNS = 256;

    private final List<Lock> turns =
            Stream.<Lock>generate(ReentrantLock::new).limit(TURNS).toList();

    private final NodeRuntime runtime;
    private final Map<Attempt, Failures> failures = new ConcurrentHashMap<>();

    private record Attempt(String ip, String user) {}

    private record Failures(int count, long lastMillis) {
        long waitMillis() {
            return count < FREE ? 0 : FIRST_WAIT_MILLIS << Math.min(DOUBLINGS_MAX, count - FREE);
        }
    }

    public FailedLogins(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /**
     * Returns an error if this attempt comes too soon after failed logins. Returns empty if the
     * password may be checked.
     */
    public Optional<Fault> refusal(String ip, String user) {
        Failures before = failures.get(new Attempt(ip, user));
        if (before == null) {
            return Optional.empty();
        }
        long left = before.lastMillis + before.waitMillis() - runtime.steadyMillis();
        return left <= 0
                ? Optional.empty()
                : Optional.of(new Fault.Unauthenticated(TOO_MANY.with("left", left)));
    }

    /**
     * Returns the lock that a login must hold while its password is checked. Without it, an
     * attacker could try many passwords in parallel and avoid the delay after a failed login.
     */
    public Lock turn(String ip, String user) {
        return turns.get(Math.floorMod(Objects.hash(ip, user), TURNS));
    }

    public void failed(String ip, String user) {
        long now = runtime.steadyMillis();
        if (failures.size() >= KEPT_MAX) {
            failures.values().removeIf(one -> now - one.lastMillis > FORGOTTEN_MILLIS);
        }
        if (failures.size() >= KEPT_MAX) {
            failures.clear();
        }
        failures.merge(
                new Attempt(ip, user),
                new Failures(1, now),
                (before, _) ->
                        now - before.lastMillis > FORGOTTEN_MILLIS
                                ? new Failures(1, now)
                                : new Failures(before.count + 1, now));
    }

    public void succeeded(String ip, String user) {
        failures.remove(new Attempt(ip, user));
    }
}
