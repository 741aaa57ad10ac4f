package dev.pharos.server.service.config;

import dev.pharos.core.config.GrayRelease;
import dev.pharos.server.spi.JsonWord;

/**
 * The clients that get a gray release.
 *
 * @param rule the tag, or addresses and a percentage such as 25%, separated by commas
 */
public record GrayClients(Kind kind, String rule) {
    /** The way in which the clients are selected. */
    public enum Kind implements JsonWord {
        ADDRESS,
        TAG
    }

    public static GrayClients of(GrayRelease.Rule rule) {
        return switch (rule) {
            case GrayRelease.AddressRule(String ips) -> new GrayClients(Kind.ADDRESS, ips);
            case GrayRelease.TagRule(String tag) -> new GrayClients(Kind.TAG, tag);
        };
    }
}
