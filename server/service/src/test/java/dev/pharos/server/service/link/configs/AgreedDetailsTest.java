package dev.pharos.server.service.link.configs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class AgreedDetailsTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "a");

    private final AgreedDetails agreed = new AgreedDetails();

    @BeforeEach
    void agree() {
        agreed.record(KEY, Optional.of(described("first")), Optional.of(described("first")));
    }

    @Test
    void keepsAnEditAtTheTarget() {
        assertThat(copy("second", "edited")).isEqualTo("edited");
    }

    @Test
    void doesNotTakeAnUnconfirmedWriteForAnEdit() {
        assertThat(copy("second", "first")).isEqualTo("second");

        assertThat(copy("third", "second")).as("after it has succeeded").isEqualTo("third");
        assertThat(copy("fourth", "second")).as("after it has failed").isEqualTo("fourth");
    }

    private String copy(String source, String target) {
        Version copy = agreed.copyOf(KEY, described(source), described(target));
        return copy.metadata().desc().orElseThrow();
    }

    private static Version described(String description) {
        return new Version(
                ConfigContent.of("content", "", ""),
                ConfigMetadata.of(Optional.empty(), Optional.empty(), Optional.of(description)));
    }
}
