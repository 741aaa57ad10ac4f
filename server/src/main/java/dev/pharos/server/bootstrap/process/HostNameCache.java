package dev.pharos.server.bootstrap.process;

import java.security.Security;

/**
 * The JVM's cache of host names. Names of nodes appear and move at run time: that of a container
 * does not resolve while it is replaced, and then has a new address.
 */
public final class HostNameCache {
    /** The security property {@code networkaddress.cache.ttl} overrides it. Unit: seconds. */
    private static final String FOUND = "sun.net.inetaddr.ttl";

    /** A security property, which the JDK sets, so that a system property has no effect. */
    private static final String UNKNOWN = "networkaddress.cache.negative.ttl";

    private static final String UNKNOWN_OF_JDK = "10";

    private HostNameCache() {}

    /**
     * Keeps addresses for two seconds instead of 30, and failures not at all instead of for ten:
     * whoever looks a name up again has paused before. Has no effect after the first lookup.
     */
    public static void shorten() {
        System.setProperty(FOUND, "2");
        if (UNKNOWN_OF_JDK.equals(Security.getProperty(UNKNOWN))) {
            Security.setProperty(UNKNOWN, "0");
        }
    }
}
