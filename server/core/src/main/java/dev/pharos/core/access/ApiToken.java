package dev.pharos.core.access;

import dev.pharos.core.config.Configuration.AuditStamp;
import java.time.Instant;
import java.util.List;

/**
 * A lasting credential for a program.
 *
 * @param hash the SHA-256 hash of the secret, in hexadecimal. The secret itself is not stored.
 * @param expiresMillis the time at which the token expires, or 0 if it never expires
 */
public record ApiToken(
        String name,
        String hash,
        List<String> roles,
        AuditStamp created,
        long expiresMillis,
        Use lastUse) {
    /** The prefix that marks a token in the audit trail and in the history. */
    public static final String USER_PREFIX = "token:";

    /** The time and the client address of a request. */
    public record Use(long atMillis, String ip) {
        public static final Use NEVER = new Use(0, "");
    }

    public ApiToken {
        roles = List.copyOf(roles);
    }

    /** Returns the user name under which the token's changes are recorded. */
    public String user() {
        return USER_PREFIX + name;
    }

    public boolean isExpired(long nowMillis) {
        return expiresMillis != 0 && nowMillis >= expiresMillis;
    }

    /**
     * Returns the expiry time, rounded down to a second. Call this only for a token that expires.
     */
    public Instant expiry() {
        return Instant.ofEpochSecond(expiresMillis / 1000);
    }

    ApiToken with(Use use) {
        return new ApiToken(name, hash, roles, created, expiresMillis, use);
    }

    ApiToken without(String role) {
        List<String> others = roles.stream().filter(one -> !one.equals(role)).toList();
        return new ApiToken(name, hash, others, created, expiresMillis, lastUse);
    }

    /** Leaves out the hash, because this text may be written to the log file. */
    @Override
    public String toString() {
        return name + roles;
    }
}
