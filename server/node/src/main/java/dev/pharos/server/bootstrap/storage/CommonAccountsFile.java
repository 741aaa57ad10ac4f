package dev.pharos.server.bootstrap.storage;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.memory.ImmutableTreeMap;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.settings.NamingSettings;
import dev.pharos.core.naming.state.NamingState;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.StateSnapshotCodec;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import dev.pharos.server.storage.CommonAccounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that records which accounts exist both in the cluster and in the database. It uses the
 * format of snapshots.
 */
public record CommonAccountsFile(Path path) implements CommonAccounts {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.database");
    private static final ChecksummedFile.Kind KIND =
            new ChecksummedFile.Kind(
                    Phrase.inContext("file", "accounts"),
                    0x504841524f534143L,
                    1); // "PHAROSAC" in ASCII

    @Override
    public void save(AccessView accounts) throws IOException {
        ConfigState.Snapshot noConfigs = new ConfigState().snapshot();
        NamingState.Snapshot noServices =
                new NamingState.Snapshot(List.of(), NamingSettings.INITIAL);
        // The last argument, lastEntry, is a dummy value. It must not be 0, or the snapshot codec
        // would skip the accounts.
        AccessView written =
                new AccessView(
                        accounts.users(),
                        ImmutableTreeMap.empty(),
                        accounts.permissions(),
                        ImmutableTreeMap.empty(),
                        Optional.empty(),
                        false,
                        ImmutableTreeMap.empty(),
                        1);
        StateSnapshot all = new StateSnapshot(noConfigs, noServices, written);
        new ChecksummedFile(path, KIND).replace(parts -> StateSnapshotCodec.write(all, parts));
    }

    @Override
    public AccessView load() throws IOException {
        if (!Files.exists(path)) {
            return AccessView.EMPTY;
        }
        try {
            return StateSnapshotCodec.read(new ChecksummedFile(path, KIND), Subjects.STANDARD)
                    .access();
        } catch (PhrasedException e) {
            LOG.warn(
                    "{}. This file records the last sync of accounts with the database. Without"
                            + " it, the node compares all accounts with the database again",
                    e.getMessage());
            return AccessView.EMPTY;
        }
    }

    @Override
    public Synced synced() throws IOException {
        Path file = termFile();
        try (Scanner in = new Scanner(Files.exists(file) ? Files.readString(file) : "")) {
            // The next sync replaces a damaged file.
            return new Synced(
                    in.hasNextLong() ? in.nextLong() : 0, in.hasNextLong() ? in.nextLong() : 0);
        }
    }

    @Override
    public void saveSynced(Synced synced) throws IOException {
        String line = synced.term() + " " + synced.entry() + "\n";
        AtomicFile.replaceDurably(termFile(), file -> Files.writeString(file, line));
    }

    private Path termFile() {
        return path.resolveSibling(path.getFileName() + "-term");
    }

    /** Returns a second file, for the accounts that a restore has dropped. */
    public CommonAccountsFile dropped() {
        return new CommonAccountsFile(path.resolveSibling(path.getFileName() + "-before-restore"));
    }

    @Override
    public Optional<AccessView> takeDropped() throws IOException {
        AccessView accounts = dropped().load();
        Files.deleteIfExists(dropped().path);
        return Optional.of(accounts).filter(one -> !one.users().isEmpty());
    }
}
