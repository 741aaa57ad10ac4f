package dev.pharos.core.hold;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import java.util.List;

/** A command that changes the holds. */
public sealed interface HoldCommand extends Command<Outcome> {

    @Override
    default Declaration declaration() {
        return switch (this) {
            case Add _ -> declare(Audit.LOG_FILE, "add-holds");
            case Remove _ -> declare(Audit.LOG_FILE, "remove-holds");
            case Release(List<ConfigKey> keys) ->
                    declare(
                            Audit.TRAIL,
                            new Phrase("release-holds configs={configs}")
                                    .with("configs", ConfigKey.briefPhrase(keys)));
        };
    }

    /** Records the holds that a node has begun for its listeners. */
    record Add(List<Hold> holds) implements HoldCommand {}

    /** Removes holds that have ended by a publication or by their time limit. */
    record Remove(List<ConfigKey> keys) implements HoldCommand {}

    /** Records an operator's consent that the listeners follow the store. */
    record Release(List<ConfigKey> keys) implements HoldCommand {}

    private static Declaration declare(Audit audit, Object line) {
        return new Declaration(
                FeatureLevel.HOLDS,
                new Right.Admin(new Phrase("held configurations")),
                audit,
                () -> line);
    }
}
