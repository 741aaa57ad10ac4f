package dev.pharos.testkit.state;

import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** History of configurations in memory, for state machines without a data folder. */
public record HistoryMap(Map<Long, HistoryRow.Body> bodies) implements ConfigHistoryStore {
    public HistoryMap() {
        this(new ConcurrentHashMap<>());
    }

    @Override
    public void save(HistoryChange change) {
        change.added().forEach(row -> bodies.put(row.row().number(), row.body()));
        change.removed().forEach(row -> bodies.remove(row.number()));
    }

    @Override
    public Optional<HistoryRow.Body> load(long number) {
        return Optional.ofNullable(bodies.get(number));
    }

    @Override
    public void close() {}
}
