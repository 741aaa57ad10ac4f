package dev.pharos.server.service.config.transfer;

import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.BuiltInUsers;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.state.WholeHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the changes that users have made since the store last lost data. */
final class ChangesSinceLoss {
    private static final Phrase NEWER =
            new Phrase("a user has changed it since the loss, in history entry {entry}");

    private ChangesSinceLoss() {}

    /**
     * Returns a reason for each configuration whose main version has such a change. If the history
     * records no loss, every change counts. Blocks the caller.
     */
    static Map<ConfigKey, Phrase> in(Namespace namespace, WholeHistory history) {
        List<HistoryRow> gaps = new ArrayList<>();
        history.scan(HistoryGap.KEY, gaps::add);
        long loss = gaps.isEmpty() ? 0 : gaps.getLast().number();
        Map<ConfigKey, Phrase> changed = new HashMap<>();
        history.scan(
                namespace,
                row -> {
                    if (row.number() > loss
                            && row.gray().isEmpty()
                            && !row.changed().author().user().equals(BuiltInUsers.DATABASE)) {
                        changed.put(row.key(), NEWER.with("entry", row.number()));
                    }
                });
        return changed;
    }
}
