package dev.pharos.server.bootstrap.process;

import java.security.Security;

/**
 * Shortens the JVM's DNS cache times, because the addresses of nodes change at run time. For
 * example, a container's name does not resolve while the container is replaced, and then resolves
 * to a new address.
 */
public final class HostNameCache {
    /**
     * The system property for the cache time of successful lookups, in seconds. The security
     * property {@code networkaddress.cache.ttl} overrides it.
     */
    private static final String FOUND = "sun.net.inetaddr.ttl";

    /**
     * The security property for the cache time of failed lookups. The equivalent system property
     * cannot be used, because the JDK's default value for this security property overrides it.
     */
    private static final String UNKNOWN = "networkaddress.cache.negative.ttl";

    private static final String UNKNOWN_OF_JDK = "10";

    private HostNameCache() {}

    /**
     * Caches addresses for 2 seconds instead of 30. Failed lookups are not cached, because callers
     * already wait before they retry.
     *
     * <p>Call this before the first lookup, or it has no effect.
     */
    public static void shorten() {
        System.setProperty(FOUND, "2");
        if (UNKNOWN_OF_JDK.equals(Security.getProperty(UNKNOWN))) {
            Security.setProperty(UNKNOWN, "0");
        }
    }
}
