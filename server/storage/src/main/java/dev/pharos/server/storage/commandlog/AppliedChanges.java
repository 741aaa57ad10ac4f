package dev.pharos.server.storage.commandlog;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Session;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Remembers the latest changes that this node has applied. If the database goes back to an earlier
 * state, the node uses this list to report which changes were lost. Not thread-safe.
 */
final class AppliedChanges {
    private static final int KEPT_MAX = 1_000;
    private static final int NAMED_MAX = 10;

    private final Deque<Applied> latest = new ArrayDeque<>();

    private record Applied(long revision, UUID operation, String target) {}

    /**
     * A range of changes that are no longer in the database.
     *
     * @param first the first lost revision
     * @param last the last revision that this node had applied
     * @param targets the last ten configurations and namespaces that the lost changes had modified
     */
    record Lost(long first, long last, List<String> targets) {
        /** Returns the range of revisions as text for a message. */
        Phrase revisions() {
            return first == last
                    ? new Phrase("revision {revision}").with("revision", last)
                    : new Phrase("revisions {first} to {last}")
                            .with("first", first)
                            .with("last", last);
        }
    }

    void add(ChangeLog.Change change) {
        if (latest.size() == KEPT_MAX) {
            latest.removeFirst();
        }
        List<?> targets = Submission.targets(change.command());
        String target = targets.isEmpty() ? "" : targets.getFirst().toString();
        latest.addLast(new Applied(change.stamp().revision(), change.operation(), target));
    }

    void clear() {
        latest.clear();
    }

    /**
     * Returns the changes that the database no longer has.
     *
     * @param applied the newest revision that this node has applied
     * @param present the newest revision in the database
     */
    Optional<Lost> lost(Session session, long applied, long present) throws SQLException {
        long oldest = latest.isEmpty() ? applied : latest.getFirst().revision();
        Map<Long, UUID> there = ChangeLog.operations(session, oldest);
        long common =
                latest.stream()
                        .filter(one -> one.operation().equals(there.get(one.revision())))
                        .mapToLong(Applied::revision)
                        .max()
                        .orElse(Math.min(present, oldest - 1));
        List<String> targets =
                latest.reversed().stream()
                        .filter(one -> one.revision() > common && !one.target().isEmpty())
                        .map(Applied::target)
                        .distinct()
                        .limit(NAMED_MAX)
                        .toList();
        return common < applied
                ? Optional.of(new Lost(common + 1, applied, targets))
                : Optional.empty();
    }
}
