package dev.pharos.core.access;

import dev.pharos.core.config.Author;
import dev.pharos.core.model.Phrase;
import java.util.List;

/**
 * The entries of the audit trail that record the restores of backups. A rollback needs their times,
 * because the history lacks the changes between a backup and its restore. The trail reaches every
 * member and every later backup, and release 0.6.0 can read it.
 */
public final class Restores {
    /** Stored entries are recognized by this text, so do not change it. */
    private static final Phrase CHANGE = new Phrase("restore a backup");

    private Restores() {}

    /** Returns the accounts of a backup with an entry for its restore. */
    public static AccessView record(AccessView backup, long atMillis) {
        AccessState state = new AccessState();
        state.restore(backup);
        state.addEntry(atMillis, new Author("", ""), CHANGE.encode());
        return state.view();
    }

    /** Returns the times of the restores that the trail still has. */
    public static List<Long> times(AccessView view) {
        String stored = CHANGE.encode();
        return view.audit().values().stream()
                .filter(entry -> entry.stored().equals(stored))
                .map(AuditEntry::atMillis)
                .toList();
    }
}
