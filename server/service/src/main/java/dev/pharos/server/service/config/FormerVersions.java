package dev.pharos.server.service.config;

import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads many former versions for one caller. With a database, one query reads the versions that are
 * needed next. Not thread-safe. Blocks the caller.
 */
public final class FormerVersions {
    private static final int READ_AHEAD = 200;

    private final ConfigService configs;
    private final List<Long> rows;
    private final Map<Long, Integer> places = new HashMap<>();

    /** The indexes in {@link #rows} that the last query has covered. The end is exclusive. */
    private int from;

    private int end;
    private Map<Long, HistoryRow.Body> bodies = Map.of();

    /** Takes the numbers of the history rows, in the order in which they will be needed. */
    public FormerVersions(ConfigService configs, List<Long> rows) {
        this.configs = configs;
        this.rows = List.copyOf(rows);
        for (int i = 0; i < rows.size(); i++) {
            places.putIfAbsent(rows.get(i), i);
        }
    }

    /** Works like {@link ConfigVersionService#version}. */
    public HistoryRow.Body get(Caller caller, ConfigKey key, long row) {
        ConfigStateMachine stored = configs.history().stateMachine();
        configs.history().log().access().requireRead(caller, key);
        Integer place = places.get(row);
        if (place != null && (place < from || place >= end)) {
            int next = Math.min(place + READ_AHEAD, rows.size());
            List<Long> wanted = rows.subList(place, next);
            bodies =
                    stored.historyArchive()
                            .map(archive -> archive.smallBodies(wanted))
                            .orElse(Map.of());
            from = place;
            end = next;
        }
        HistoryRow.Body body = bodies.get(row);
        return body != null && body.key().equals(key)
                ? stored.decrypted(body)
                : new ConfigVersionService(configs).version(caller, key, row);
    }
}
