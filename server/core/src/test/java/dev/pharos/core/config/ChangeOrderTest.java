package dev.pharos.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Readers see changes one by one, so the files of a skill must appear before its index. */
final class ChangeOrderTest {
    @Test
    void changesBecomeVisibleInTheOrderOfTheWrites() {
        ConfigKey index = new ConfigKey(Namespace.PUBLIC, "a", "index");
        ConfigKey file = new ConfigKey(Namespace.PUBLIC, "b", "file");
        ConfigState state = new ConfigState();
        int version = 0;
        for (ConfigKey key : List.of(index, file, index)) {
            state.apply(
                    new ConfigCommand.Publish(
                            key,
                            ConfigContent.of("v" + version++, "", ""),
                            ConfigMetadata.NONE,
                            Optional.empty(),
                            Optional.empty(),
                            new Author("", "127.0.0.1"),
                            0));
        }
        assertThat(state.drainChanged()).containsExactly(file, index);
    }
}
