package dev.pharos.server.cluster.raft.history;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Configurations whose history is kept in a store, as in a node. */
final class HistoryFixture {
    private static final Author AUTHOR = new Author("", "10.0.0.1");

    private final ConfigState state = new ConfigState();
    private final ConfigHistoryStore history;

    HistoryFixture(ConfigHistoryStore history) {
        this.history = history;
    }

    static ConfigKey key(String dataId) {
        return new ConfigKey(Namespace.PUBLIC, "g", dataId);
    }

    static ConfigCommand publish(String dataId, String text) {
        return new ConfigCommand.Publish(
                key(dataId),
                ConfigContent.of(text, "text", ""),
                ConfigMetadata.NONE,
                Optional.empty(),
                Optional.empty(),
                AUTHOR,
                1);
    }

    void apply(ConfigCommand command) {
        state.apply(command);
        history.save(state.drainHistoryChange());
    }

    void keepNewest(int versions) {
        apply(new ConfigCommand.PurgeHistory(0, versions, 1));
    }

    ConfigState state() {
        return state;
    }

    List<HistoryRow> rows() {
        return state.snapshot().history();
    }

    /** Returns the content of each row, newest first; fails if a body is missing. */
    List<String> contents(String dataId) {
        List<String> contents = new ArrayList<>();
        for (HistoryRow row : state.history(key(dataId))) {
            HistoryRow.Body body = history.load(row.number()).orElseThrow();
            contents.add(body.content().text());
        }
        return contents;
    }
}
