package dev.pharos.core.config;

import java.util.Optional;

/**
 * The attributes of a client that reads a configuration. Gray release rules are matched against
 * these attributes.
 *
 * @param ip the IP address that the client or a proxy reports
 * @param tag the tag that the client sent
 * @param requiresTag if true, the client accepts only the gray release for its tag, and does not
 *     fall back to the main version of the configuration
 */
public record ConfigReader(String ip, Optional<String> tag, boolean requiresTag) {
    /** Returns a reader with the given IP address and no tag. */
    public static ConfigReader at(String ip) {
        return new ConfigReader(ip, Optional.empty(), false);
    }
}
