package dev.pharos.core.sync;

import dev.pharos.core.command.Command;
import dev.pharos.core.command.Declaration;
import dev.pharos.core.command.Declaration.Audit;
import dev.pharos.core.command.FeatureLevel;
import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Right;
import dev.pharos.core.model.ConfigKey;
import java.util.List;

/** Records the result of a sync. The records of all other configurations stay. */
public record SyncCommand(List<SyncedConfig> configs) implements Command<Outcome> {
    public SyncCommand {
        configs = List.copyOf(configs);
    }

    @Override
    public Declaration declaration() {
        List<ConfigKey> keys = configs.stream().map(SyncedConfig::key).toList();
        return new Declaration(
                FeatureLevel.SYNC_RECORDS,
                new Right.WriteAll(keys),
                Audit.LOG_FILE,
                () -> "record-sync configs=" + ConfigKey.brief(keys));
    }
}
