package dev.pharos.core.access;

import dev.pharos.core.config.Author;
import dev.pharos.core.model.Phrase;
import java.util.List;

/** Decides which accounts, revocations and audit entries a restored backup gets. */
public final class Restores {

    private static final Phrase CHANGE = new Phrase("restore a backup");

    private Restores() {}

    /**
     * Returns the accounts of a backup as a restore leaves them. They get an entry for the restore,
     * and keep the revocations and logouts of the data that the restore replaces.
     *
     * @param previous the accounts before the restore, which are empty if the data was lost
     */
    public static AccessView record(AccessView backup, AccessView previous, long atMillis) {
        AccessView kept = withoutRevoked(backup, previous);
        for (Logouts ended : previous.logouts().values()) {
            kept = kept.with(ended);
        }
        AccessState state = new AccessState();
        state.restore(kept);
        // A later restore of another backup needs these entries to recognize revoked tokens.
        long backupMillis =
                backup.audit().get(backup.lastEntry()).map(AuditEntry::atMillis).orElse(0L);
        for (AuditEntry entry : revocations(previous)) {
            if (entry.atMillis() > backupMillis) {
                state.addEntry(entry.atMillis(), entry.author(), entry.stored());
            }
        }
        state.addEntry(atMillis, new Author("", ""), CHANGE.encode());
        return state.view();
    }

    /** Returns the accounts of a backup without the API tokens that were revoked since. */
    public static AccessView withoutRevoked(AccessView backup, AccessView previous) {
        AccessView kept = backup;
        List<AuditEntry> trail = previous.audit().values();
        for (ApiToken token : backup.tokens().values()) {
            boolean exists =
                    previous.tokens()
                            .get(token.name())
                            .filter(one -> one.hash().equals(token.hash()))
                            .isPresent();
            if (!exists && hasKnown(trail, token)) {
                kept = kept.without(token);
            }
        }
        return kept;
    }

    /**
     * Returns whether the data of an audit trail has ever had a token. A node that has lost its
     * data lacks the token too, but has not revoked it. If the trail no longer reaches back to the
     * creation of the token, the token counts as known.
     */
    private static boolean hasKnown(List<AuditEntry> trail, ApiToken token) {
        long created = token.created().atMillis();
        Author creator = token.created().author();
        String revocation = revocationOf(token.name()).encode();
        boolean isCutOff =
                !trail.isEmpty()
                        && trail.getFirst().number() > 1
                        && trail.getFirst().atMillis() >= created;
        return isCutOff
                || trail.stream()
                        .anyMatch(
                                entry ->
                                        (entry.atMillis() == created
                                                        && entry.author().equals(creator))
                                                || (entry.atMillis() >= created
                                                        && entry.stored().equals(revocation)));
    }

    private static List<AuditEntry> revocations(AccessView view) {
        Phrase template = revocationOf("");
        return view.audit().values().stream()
                .filter(entry -> Phrase.decode(entry.stored()).hasTemplateOf(template))
                .toList();
    }

    private static Phrase revocationOf(String token) {
        var command = new AccessCommand.RevokeToken(token, new Author("", ""), 0);
        return Phrase.of(command.declaration().line().get());
    }
}
