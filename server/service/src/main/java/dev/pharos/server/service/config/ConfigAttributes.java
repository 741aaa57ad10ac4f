package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;

/**
 * The parts of a configuration that a user can edit, apart from the content.
 *
 * @param type the format of the content, such as yaml
 * @param configTags the tags, separated by commas
 */
public record ConfigAttributes(String type, String desc, String appName, String configTags) {
    public static ConfigAttributes of(ConfigContent content, ConfigMetadata metadata) {
        String tags = metadata.joinedTags().orElse("");
        return new ConfigAttributes(
                content.type(), metadata.desc().orElse(""), metadata.app().orElse(""), tags);
    }
}
