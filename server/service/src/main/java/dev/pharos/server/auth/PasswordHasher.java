package dev.pharos.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.BCrypt.Version;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategy;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.security.SecureRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Hashes and verifies passwords with bcrypt. It uses the same format as Nacos ({@code $2a$10$…}),
 * so Pharos and Nacos accept each other's hashes.
 *
 * <p>Each call blocks and takes about 50 ms of CPU time, so only a few calls run at the same time.
 */
public final class PasswordHasher {
    private static final int COST = 10;
    private static final int CONCURRENT_MAX =
            Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

    /**
     * The longest time that a call waits for its turn to compute a hash. Only a few hashes are
     * computed at a time, so the wait can be long when many clients log in at once.
     */
    private static final int WAIT_SECONDS = 30;

    /**
     * The maximum number of waiting calls. More calls could not be served within {@link
     * #WAIT_SECONDS}.
     */
    private static final int WAITING_MAX = 1_000;

    /** Uses only the first 72 bytes of a password, as Nacos does. */
    private static final LongPasswordStrategy TRUNCATED =
            LongPasswordStrategies.truncate(Version.VERSION_2A);

    private final Semaphore room = new Semaphore(CONCURRENT_MAX, true);
    private final int cost;

    public PasswordHasher() {
        this(COST);
    }

    /** Creates new hashes with this bcrypt cost. Embedded nodes of tests use the minimum of 4. */
    public PasswordHasher(int cost) {
        this.cost = cost;
    }

    /** Hashes a password. Throws a {@code Busy} fault if too many calls are waiting. */
    public String hash(String password) {
        acquire();
        try {
            byte[] hash =
                    BCrypt.with(Version.VERSION_2A, new SecureRandom(), TRUNCATED)
                            .hash(cost, password.getBytes(UTF_8));
            return new String(hash, UTF_8);
        } finally {
            room.release();
        }
    }

    /**
     * Returns whether the password matches the hash. Throws a {@code Busy} fault if too many calls
     * are waiting.
     */
    public boolean matches(String password, String hash) {
        acquire();
        try {
            return BCrypt.verifyer(null, TRUNCATED)
                    .verify(password.getBytes(UTF_8), hash.getBytes(UTF_8))
                    .verified;
        } finally {
            room.release();
        }
    }

    private void acquire() {
        try {
            if (room.getQueueLength() < WAITING_MAX
                    && room.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw new FaultException(new Fault.Busy(new Phrase("the login queue"), WAITING_MAX));
    }
}
