package dev.pharos.server.service.link.configs;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.service.layout.Layouts;
import dev.pharos.server.service.link.configs.ConfigPlan.Step;
import dev.pharos.server.service.link.side.ConfigSide;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class OwnerCopyTest {
    private final OwnerCopy copy =
            new OwnerCopy(
                    new InternalConfigs(null, Layouts.NONE),
                    new Owner(
                            Namespace.PUBLIC,
                            new InternalConfig(InternalConfig.Kind.SKILL, "pdf")));

    /** All files share this content, so the test needs little memory. */
    private final ConfigContent content = ConfigContent.of("a".repeat(1 << 20), "", "");

    private final long fitting = Runtime.getRuntime().maxMemory() / 5 / content.bytes();

    private void add(long files, boolean imports) throws IOException {
        for (long i = 0; i < files; i++) {
            var key = new ConfigKey(Namespace.PUBLIC, "files", "file" + i);
            copy.add(
                    new Step(key, imports, ConfigPlan.Action.COPY, content.md5(), ""),
                    Optional.of(new ConfigSide.Version(content, ConfigMetadata.NONE)),
                    Optional.empty());
        }
    }

    @Test
    void holdsAtMostAFifthOfTheHeapAndDoesNotCountExports() throws IOException {
        add(fitting, true);
        add(1, false);
        assertThatThrownBy(() -> add(1, true))
                .hasMessageContaining("skill pdf needs more than a fifth of the heap");
    }
}
