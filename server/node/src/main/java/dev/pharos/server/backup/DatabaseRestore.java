package dev.pharos.server.backup;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.account.AccountRestore;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.log.Snapshottable.StateSnapshot;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.storage.DatabaseStore;
import dev.pharos.server.storage.RestorePolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;

/**
 * Writes a restored backup into the database when the node starts for the first time after the
 * restore. Not thread-safe. The methods block the caller.
 */
public final class DatabaseRestore implements AutoCloseable {
    private static final int LOCK_ATTEMPTS_MAX = 100;
    private static final Duration LOCK_PAUSE = Duration.ofMillis(200);

    private final PendingRestore pending;
    private final DatabaseStore configs;
    private final Optional<NacosAccounts.Exchange> accountTables;

    /**
     * Locks the account tables in the database, unless the restore policy keeps the database
     * unchanged. The lock keeps other nodes from copying the old accounts into the cluster during
     * the restore.
     *
     * <p>Create this object before the node's Raft log starts, because other nodes can join from
     * then on.
     */
    public DatabaseRestore(PendingRestore pending, DatabaseStore configs, NacosAccounts accounts)
            throws IOException {
        this.pending = pending;
        this.configs = configs;
        this.accountTables =
                pending.policy() != RestorePolicy.KEEP
                        ? Optional.of(lock(accounts))
                        : Optional.empty();
    }

    private static NacosAccounts.Exchange lock(NacosAccounts accounts) throws IOException {
        for (int attempt = 0; attempt < LOCK_ATTEMPTS_MAX; attempt++) {
            Optional<NacosAccounts.Exchange> tables;
            try {
                tables = accounts.open();
            } catch (IOException e) {
                throw new PhrasedException(
                        new Phrase(
                                        "the node cannot start, because the restored backup could"
                                                + " not be written into the database: {reason}")
                                .with("reason", Phrase.messageOf(e)),
                        e);
            }
            if (tables.isPresent()) {
                return tables.get();
            }
            LockSupport.parkNanos(LOCK_PAUSE.toNanos());
        }
        throw new PhrasedException(
                new Phrase(
                        "nothing was restored yet, because another node is using the account tables"
                                + " in the database. Stop all other nodes, and start this node"
                                + " first"));
    }

    /**
     * Writes the backup into the database, or leaves the database unchanged, depending on the
     * restore policy.
     *
     * @param bodies returns the content and metadata of a history row in the backup
     */
    public void write(StateSnapshot backup, LongFunction<Optional<HistoryRow.Body>> bodies)
            throws IOException {
        if (pending.policy() == RestorePolicy.STOP) {
            requireSameAccounts(backup.access());
        }
        if (pending.policy() != RestorePolicy.KEEP) {
            configs.recovery()
                    .restore(backup.configs(), bodies, pending.policy(), pending.remedy());
            if (pending.policy() == RestorePolicy.REPLACE) {
                AccountRestore.write(accountTables.orElseThrow(), backup.access());
            }
            pending.complete();
        } else if (configs.recovery().keep()) {
            pending.complete();
        }
        configs.keepCopy();
    }

    /**
     * Refuses the start if the backup would bring back accounts that have since been removed or
     * changed in the database.
     */
    private void requireSameAccounts(AccessView backup) throws IOException {
        long revived = AccountRestore.countRevived(accountTables.orElseThrow(), backup);
        if (revived > 0) {
            throw new PhrasedException(
                    new Phrase(
                                    "the data folder was restored from a backup with {count} users,"
                                            + " passwords, roles or permissions that the database"
                                            + " does not have (expected: {remedy})")
                            .with("count", revived)
                            .with("remedy", pending.remedy()));
        }
    }

    @Override
    public void close() {
        accountTables.ifPresent(NacosAccounts.Exchange::close);
    }
}
