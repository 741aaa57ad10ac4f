package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.GrayRelease;

/**
 * A gray release of a configuration, as read from a server.
 *
 * @param author the user who made the last change, or empty if unknown
 */
public record GrayCopy(GrayRelease.Rule rule, ConfigContent content, String author) {
    public boolean isSame(GrayCopy other) {
        return rule.equals(other.rule)
                && content.text().equals(other.content.text())
                && content.encryptedKey().equals(other.content.encryptedKey());
    }
}
