package dev.pharos.server.cluster.codec;

import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.sync.SyncCommand;
import dev.pharos.core.sync.SyncState;
import dev.pharos.core.sync.SyncedConfig;

/** Binary format of the records of {@code config sync}. */
final class SyncCodec {
    private static final int SYNCED = 35;

    private SyncCodec() {}

    static SubjectCodec<SyncCommand, ImmutableTreeMap<ConfigKey, SyncedConfig>> create() {
        var codec = new SubjectCodec<>(SyncState.SUBJECT);
        codec.parts(
                SYNCED,
                ImmutableTreeMap::values,
                SyncCodec::synced,
                (view, one) -> view.with(one.key(), one));
        codec.commands()
                .add(
                        127,
                        SyncCommand.class,
                        io -> new SyncCommand(io.list(SyncCommand::configs, SyncCodec::synced)));
        return codec;
    }

    private static SyncedConfig synced(Fields<SyncedConfig> io) {
        return new SyncedConfig(
                io.field(SyncedConfig::key, ConfigFields.KEY),
                io.text(SyncedConfig::md5),
                io.int64(SyncedConfig::request),
                io.int64(SyncedConfig::version));
    }
}
