package dev.pharos.server.cli.admin;

import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps the content of former versions of configurations in memory. */
public final class InMemoryHistoryStore implements ConfigHistoryStore {
    private final Map<Long, HistoryRow.Body> bodies = new ConcurrentHashMap<>();

    @Override
    public void save(HistoryChange change) {
        change.added().forEach(withBody -> bodies.put(withBody.row().number(), withBody.body()));
        change.removed().forEach(row -> bodies.remove(row.number()));
    }

    @Override
    public Optional<HistoryRow.Body> load(long number) {
        return Optional.ofNullable(bodies.get(number));
    }

    @Override
    public void close() {}
}
