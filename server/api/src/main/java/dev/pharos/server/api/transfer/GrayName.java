package dev.pharos.server.api.transfer;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import java.util.stream.Stream;

/**
 * Identifies a gray release. It has the group and the data id of the configuration, and the name of
 * the gray release.
 */
public record GrayName(String group, String dataId, String name) {
    static Stream<GrayName> allOf(ConfigView view) {
        ConfigKey key = view.key();
        return view.grays().stream()
                .map(gray -> new GrayName(key.group(), key.dataId(), gray.rule().name()));
    }
}
