package dev.pharos.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConfigStateMachineTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "d");

    /** Store whose files are lost. */
    private static final class LostStore implements ConfigHistoryStore {
        @Override
        public void save(HistoryChange change) {}

        @Override
        public Optional<HistoryRow.Body> load(long number) {
            return Optional.empty();
        }

        @Override
        public void close() {}
    }

    @Test
    void reportsALostHistoryBody() {
        ManualRuntime runtime = new ManualRuntime();
        PushDispatcher dispatcher =
                new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        ConfigStateMachine stateMachine =
                new ConfigStateMachine(
                        runtime, StateSettings.STANDARD, dispatcher, new LostStore());
        var publish =
                new ConfigCommand.Publish(
                        KEY,
                        ConfigContent.of("a", "text", ""),
                        ConfigMetadata.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        new Author("", "10.0.0.1"),
                        1);
        stateMachine.committed(publish).toCompletableFuture().join();
        long number = stateMachine.history(KEY).getFirst().number();
        assertThatThrownBy(() -> stateMachine.historyRow(number))
                .isInstanceOf(FaultException.class)
                .hasMessageContaining("the content of history entry " + number + " is lost");
        assertThat(stateMachine.historyRow(number + 1)).isEmpty();
    }
}
