package dev.pharos.server.service.config.transfer;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.WholeHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells whether a configuration has changed since the database lost one of its versions. The
 * methods block the caller.
 *
 * @param rows the history rows of the main versions, oldest first
 * @param gap the first gap of the recent loss. Gaps within {@link HistoryGap#RECOVERY_PERIOD} count
 *     as one loss.
 */
record ChangesSinceLoss(
        ConfigService configs,
        Caller caller,
        Map<ConfigKey, List<HistoryRow>> rows,
        Optional<HistoryGap> gap) {
    private static final Phrase NO_HISTORY =
            new Phrase(
                    "the whole history was lost, so Pharos cannot tell whether this configuration"
                            + " was changed or deleted later");

    static ChangesSinceLoss in(Namespace namespace, ConfigService configs, Caller caller) {
        WholeHistory history = WholeHistory.of(configs.history().stateMachine());
        Map<ConfigKey, List<HistoryRow>> rows = new HashMap<>();
        history.scan(
                namespace,
                row -> {
                    if (row.gray().isEmpty()) {
                        rows.computeIfAbsent(row.key(), _ -> new ArrayList<>()).add(row);
                    }
                });
        List<HistoryGap> gaps = history.gaps();
        Optional<HistoryGap> gap =
                gaps.stream()
                        .filter(
                                one ->
                                        gaps.getLast().endMillis() - one.endMillis()
                                                < HistoryGap.RECOVERY_PERIOD.toMillis())
                        .findFirst();
        return new ChangesSinceLoss(configs, caller, rows, gap);
    }

    /** Returns why the lost text must not replace the stored state, or empty if it may. */
    Optional<Phrase> objection(ConfigKey key, String lostText) {
        // Without read permission, a caller could use the answer to check guesses about a content.
        configs.history().log().access().requireRead(caller, key);
        List<HistoryRow> own = rows.getOrDefault(key, List.of());
        if (own.isEmpty()) {
            return gap.filter(one -> one.knownMillis() == 0).map(_ -> NO_HISTORY);
        }
        if (isAsTheLossLeftIt(own, lostText)) {
            return Optional.empty();
        }
        return Optional.of(
                new Phrase("it has changed since the loss; see history entry {entry}")
                        .with("entry", own.getLast().number()));
    }

    private boolean isAsTheLossLeftIt(List<HistoryRow> own, String lostText) {
        HistoryRow newest = own.getLast();
        // A secret has another md5 under each key, in the file and in the history.
        Set<String> md5s =
                configs.history()
                        .stateMachine()
                        .decryption()
                        .storedMd5s(newest.key(), ConfigContent.of(lostText, "", ""));
        Optional<HistoryRow> loss =
                own.reversed().stream()
                        .filter(row -> row.changed().author().user().equals(BuiltInUsers.DATABASE))
                        .filter(row -> md5s.contains(row.md5()))
                        .findFirst();
        if (loss.isEmpty()) {
            // A dump that is loaded slowly can erase the row that has recorded the loss.
            return gap.filter(one -> newest.changed().atMillis() <= one.knownMillis()).isPresent();
        }
        // Somebody may have written between the loss and its row. Such a write has its own row.
        return loss.get().equals(newest)
                && configs.history()
                        .stateMachine()
                        .formal(newest.key())
                        .map(
                                now ->
                                        own.size() == 1
                                                || now.modified().atMillis()
                                                        <= newest.published().atMillis())
                        .orElse(newest.operation() == HistoryRow.Operation.DELETE);
    }
}
