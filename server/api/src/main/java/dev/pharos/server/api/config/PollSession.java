package dev.pharos.server.api.config;

import dev.pharos.core.config.ConfigReader;
import dev.pharos.server.service.config.ListenedConfig;
import dev.pharos.server.service.config.listen.ListenSession;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Records what a long poll shows about its client.
 *
 * @param isFirst whether the client asks for an answer at once, as a starting Java client does
 */
record PollSession(ListenSession session, ConfigReader reader, boolean isFirst) {
    /** Records the configurations of the poll. The session ends at the latest with the response. */
    void begin(Caller caller, List<ListenedConfig> lines, CompletionStage<?> response) {
        var _ = response.whenComplete((_, _) -> session.end(ListenSession.Ending.ANSWERED));
        lines.forEach(line -> session.polls(caller, line.key(), line.md5(), isFirst));
    }

    /** Call this before the answer is sent, because the next poll may arrive at once. */
    void answer(List<ListenedConfig> changed) {
        changed.forEach(line -> session.told(line.key(), reader, line.md5(), isFirst));
        session.end(ListenSession.Ending.ANSWERED);
    }

    /** Records that the client has closed its connection while the poll was waiting. */
    void close() {
        session.end(ListenSession.Ending.CLOSED);
    }
}
