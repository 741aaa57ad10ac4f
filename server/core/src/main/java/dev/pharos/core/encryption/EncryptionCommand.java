package dev.pharos.core.encryption;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.model.Phrase;

/**
 * A command that controls the encryption or decryption of all stored configurations. The work is
 * divided into numbered rounds, and every node sends one {@link Report} in each round. A command
 * has no effect if it carries the number of a round that is already over.
 */
public sealed interface EncryptionCommand extends Command<Outcome> {

    @Override
    default Declaration declaration() {
        return switch (this) {
            case Survey _ -> declare(Audit.LOG_FILE, "survey-keys");
            case Begin(String key) ->
                    declare(
                            Audit.TRAIL,
                            key.isEmpty()
                                    ? new Phrase("stop-encryption")
                                    : new Phrase("start-encryption key={key}").with("key", key));
            case Report _ -> declare(Audit.LOG_FILE, "report-keys");
            case Advance _ -> declare(Audit.LOG_FILE, "advance-encryption");
        };
    }

    /**
     * Starts a new round, in which every node must report the ids of its encryption keys again. The
     * reports of the previous round are discarded.
     */
    record Survey() implements EncryptionCommand {}

    /**
     * Sets the key for new contents, and starts to convert the existing contents. An empty key id
     * means that contents are stored unencrypted.
     */
    record Begin(String key) implements EncryptionCommand {}

    /**
     * A node reports that it has finished its work for this round, and lists its encryption keys.
     */
    record Report(long round, EncryptionView.NodeKeys keys) implements EncryptionCommand {}

    /**
     * Moves the encryption or decryption of the stored contents to another phase, or records a
     * problem in the current phase.
     */
    record Advance(long round, EncryptionView.Phase phase, String trouble)
            implements EncryptionCommand {}

    private static Declaration declare(Audit audit, Object line) {
        return new Declaration(
                FeatureLevel.BASE, new Right.Admin(new Phrase("encryption")), audit, () -> line);
    }
}
