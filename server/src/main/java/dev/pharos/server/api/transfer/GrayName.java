package dev.pharos.server.api.transfer;

import dev.pharos.core.config.ConfigView;
import java.util.stream.Stream;

/**
 * Identifies a gray release. It has the group and the data id of the configuration, and the name of
 * the gray release.
 */
public record GrayName(String group, String dataId, String name) {
    static Stream<GrayName> allOf(ConfigView view) {
        return view.grays().stream()
                .map(
                        gray ->
                                new GrayName(
                                        view.key().group(),
                                        view.key().dataId(),
                                        gray.rule().name()));
    }
}
