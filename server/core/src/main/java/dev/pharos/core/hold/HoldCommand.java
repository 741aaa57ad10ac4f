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
            case Add _ -> declare(FeatureLevel.BASE, Audit.LOG_FILE, "add-holds");
            case AddOwners _ ->
                    declare(FeatureLevel.HOLD_OWNERS, Audit.LOG_FILE, "add-hold-owners");
            case Remove _ -> declare(FeatureLevel.BASE, Audit.LOG_FILE, "remove-holds");
            case Discard(List<ConfigKey> keys) ->
                    declare(
                            FeatureLevel.BASE,
                            Audit.TRAIL,
                            new Phrase("release-holds configs={configs}")
                                    .with("configs", ConfigKey.briefPhrase(keys)));
        };
    }

    /** Records the holds that a node has begun for its listeners, or has ended. */
    record Add(List<Hold> holds) implements HoldCommand {}

    /** Records which applications have announced the contents of holds. */
    record AddOwners(List<HoldOwners> owners) implements HoldCommand {}

    /** Removes holds that have ended by a publication or by their time limit. */
    record Remove(List<ConfigKey> keys) implements HoldCommand {}

    /** Records an operator's consent that the listeners follow the store. */
    record Discard(List<ConfigKey> keys) implements HoldCommand {}

    private static Declaration declare(FeatureLevel level, Audit audit, Object line) {
        return new Declaration(
                level, new Right.Admin(new Phrase("held configurations")), audit, () -> line);
    }
}
