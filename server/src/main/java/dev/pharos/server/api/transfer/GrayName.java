package dev.pharos.server.api.transfer;

import dev.pharos.core.config.ConfigView;
import java.util.stream.Stream;

/** Name of a gray release, with that of its configuration. */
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
