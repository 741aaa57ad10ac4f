package dev.pharos.server.service.config;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.config.GrayRelease;

/**
 * The clients and the name of a gray release.
 *
 * @param name it is beta for a gray release by address, or tag_TAG for a gray release by tag
 */
public record GrayRule(@JsonUnwrapped GrayClients clients, String name) {
    public static GrayRule of(GrayRelease.Rule rule) {
        return new GrayRule(GrayClients.of(rule), rule.name());
    }
}
