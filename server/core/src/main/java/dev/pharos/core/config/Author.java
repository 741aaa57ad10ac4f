package dev.pharos.core.config;

import dev.pharos.core.memory.MemorySize;

/**
 * The user and the addresses that made a change.
 *
 * @param user the user, or an empty string if the caller has not logged in
 * @param ip the address that the caller or its proxy has named. A caller can forge it.
 * @param connectionIp the address that the connection came from
 */
public record Author(String user, String ip, String connectionIp) {
    private static final char SEPARATOR = ',';

    /** Stands for the address of a content that was recovered from the cache of an application. */
    private static final String CACHE = "(cache)";

    /** Creates an author from the text that {@link #addresses} returns. */
    public Author(String user, String addresses) {
        this(user, first(addresses), addresses.substring(addresses.lastIndexOf(SEPARATOR) + 1));
    }

    private static String first(String addresses) {
        int end = addresses.indexOf(SEPARATOR);
        return end < 0 ? addresses : addresses.substring(0, end);
    }

    /**
     * Returns the stored form of the addresses. If they differ, a comma separates them. They share
     * one text, because Nacos' tables have one column for them.
     */
    public String addresses() {
        return ip.equals(connectionIp) ? ip : ip + SEPARATOR + connectionIp;
    }

    /** Returns this author for a recovery, whose contents come from the caches of applications. */
    public Author recovering() {
        return new Author(user, CACHE, connectionIp);
    }

    public boolean isRecovering() {
        return ip.equals(CACHE);
    }

    long bytes() {
        return MemorySize.of(user) + MemorySize.of(addresses());
    }
}
