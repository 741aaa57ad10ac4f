package dev.pharos.server.state;

import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.store.HistoryArchive;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads the history rows in the memory and in the archive as one sequence, oldest first.
 *
 * <p>The class checks no permissions. It is thread-safe, and its methods block. They throw an
 * {@code Unavailable} fault if the archive cannot be read.
 */
public final class WholeHistory {
    private final ConfigStateMachine stored;
    private final boolean toleratesOutage;

    private WholeHistory(ConfigStateMachine stored, boolean toleratesOutage) {
        this.stored = stored;
        this.toleratesOutage = toleratesOutage;
    }

    /** Returns a reader that passes all rows, or fails. */
    public static WholeHistory of(ConfigStateMachine stored) {
        return new WholeHistory(stored, false);
    }

    /**
     * Returns a reader that passes the rows in memory while a finding reports that the database is
     * down. Any other failure of the archive is thrown.
     */
    public static WholeHistory orMemoryInOutage(ConfigStateMachine stored) {
        return new WholeHistory(stored, true);
    }

    public void scan(ConfigKey key, Consumer<HistoryRow> consumer) {
        merge(stored.history(key).stream(), (archive, to) -> archive.scan(key, to), consumer);
    }

    public void scan(Namespace namespace, Consumer<HistoryRow> consumer) {
        merge(
                stored.historyRows().filter(row -> row.key().namespace().equals(namespace)),
                (archive, to) -> archive.scan(namespace, to),
                consumer);
    }

    /** Passes the rows between two times. Both times are inclusive. */
    public void scan(long firstMillis, long lastMillis, Consumer<HistoryRow> consumer) {
        merge(
                stored.historyRows()
                        .filter(
                                row ->
                                        row.changed().atMillis() >= firstMillis
                                                && row.changed().atMillis() <= lastMillis),
                (archive, to) -> archive.scan(firstMillis, lastMillis, to),
                consumer);
    }

    /** Returns the periods whose changes were lost, oldest first. */
    public List<HistoryGap> gaps() {
        List<HistoryGap> gaps = new ArrayList<>();
        scan(HistoryGap.KEY, row -> HistoryGap.of(row).ifPresent(gaps::add));
        return gaps;
    }

    /**
     * Prefers the row in memory, because a row of the archive lacks its size. If their times
     * differ, the archive is right: the change log has local times, which can repeat.
     */
    private void merge(
            Stream<HistoryRow> inMemory,
            BiConsumer<HistoryArchive, Consumer<HistoryRow>> scan,
            Consumer<HistoryRow> consumer) {
        Deque<HistoryRow> recent =
                new ArrayDeque<>(
                        inMemory.sorted(Comparator.comparingLong(HistoryRow::number)).toList());
        Consumer<HistoryRow> merge =
                archived -> {
                    while (!recent.isEmpty() && recent.element().number() < archived.number()) {
                        consumer.accept(recent.remove());
                    }
                    HistoryRow same =
                            !recent.isEmpty() && recent.element().number() == archived.number()
                                    ? recent.remove()
                                    : archived;
                    consumer.accept(
                            same.changed().atMillis() == archived.changed().atMillis()
                                    ? same
                                    : archived);
                };
        stored.historyArchive()
                .ifPresent(archive -> read(archive, () -> scan.accept(archive, merge)));
        recent.forEach(consumer);
    }

    private void read(HistoryArchive archive, Runnable scan) {
        if (toleratesOutage
                && archive.outage().equals(Optional.of(FindingKind.DATABASE_UNREACHABLE))) {
            return; // The scan would only wait for its timeout.
        }
        try {
            scan.run();
        } catch (FaultException e) {
            if (!toleratesOutage
                    || archive.outage().isEmpty()
                    || !(e.fault() instanceof Fault.Unavailable)) {
                throw e;
            }
        }
    }
}
