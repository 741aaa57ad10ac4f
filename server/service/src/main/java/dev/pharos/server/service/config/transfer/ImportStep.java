package dev.pharos.server.service.config.transfer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.spi.JsonWord;
import java.util.Optional;

/**
 * Describes what an import would do with one entry.
 *
 * @param reason the reason why the entry would not be stored
 * @param edit the edit to write, which is present only for {@code CREATE} and {@code OVERWRITE}
 */
public record ImportStep(
        @JsonUnwrapped ConfigName name,
        Action action,
        Optional<Phrase> reason,
        @JsonIgnore Optional<ConfigEdit.Patch> edit) {
    static ImportStep writing(ConfigEdit.Patch edit, Action action) {
        return new ImportStep(
                ConfigName.of(edit.key()), action, Optional.empty(), Optional.of(edit));
    }

    /** Keeps the edit, because a change request can still force it. */
    ImportStep refusedUnlessForced(Phrase why) {
        return new ImportStep(name, action, Optional.of(why), edit);
    }

    /** Returns the edit that a direct import writes. */
    Optional<ConfigEdit.Patch> directEdit() {
        return edit.filter(_ -> reason.isEmpty());
    }

    static ImportStep leavingOut(ConfigKey key, Action action, Phrase reason) {
        Optional<Phrase> shown = Optional.of(reason).filter(text -> !text.isEmpty());
        return new ImportStep(ConfigName.of(key), action, shown, Optional.empty());
    }

    /** The action that an import takes for an entry. */
    public enum Action implements JsonWord {
        CREATE,
        OVERWRITE,
        /** The entry is equal to the existing configuration, so storing it changes nothing. */
        UNCHANGED,
        /** The configuration already exists and is left unchanged. */
        SKIP,
        /** The configuration already exists, so the import stops at this entry. */
        STOP,
        /** The import stops before it reaches this entry. */
        UNREACHED,
        REFUSE
    }
}
