package dev.pharos.server.cli.migrate.source;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.GrayRelease;

/**
 * Gray release of a configuration as a server shows it.
 *
 * @param author user of the last change; empty if unknown
 */
public record GrayCopy(GrayRelease.Rule rule, ConfigContent content, String author) {
    public boolean isSame(GrayCopy other) {
        return rule.equals(other.rule)
                && content.text().equals(other.content.text())
                && content.encryptedKey().equals(other.content.encryptedKey());
    }
}
