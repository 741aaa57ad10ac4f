package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.spi.store.NacosAccounts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restores the accounts of a backup into Nacos' database tables. */
public final class AccountRestore {
    private static final Logger LOG = LoggerFactory.getLogger(AccountRestore.class);

    private AccountRestore() {}

    /**
     * Changes the account tables so that they match the backup, and commits. If the backup was
     * taken while login was disabled, it has no accounts, and the tables stay unchanged. Blocks the
     * caller.
     */
    public static void write(NacosAccounts.Exchange tables, AccessView backup) throws IOException {
        Optional<NacosAccounts.Accounts> found = tables.read();
        if (found.isEmpty() || backup.users().isEmpty()) {
            return;
        }
        Map<AccountItem, String> there =
                AccountItem.of(found.get().users(), found.get().permissions());
        Map<AccountItem, String> wanted = storable(backup, found.get());
        for (AccountItem.Change change : AccountItem.changes(there, wanted, there)) {
            AccessCommand command = change.command(backup, 0);
            LOG.warn(
                    "the restore changes an account in the database to match the backup (this can"
                            + " re-create a removed account): {}{}",
                    command.change(),
                    tables.write(command)
                            .map(reason -> "; the database rejected the change: " + reason)
                            .orElse(""));
        }
        tables.commit();
    }

    /** Logs the changes that would bring back the accounts from before the restore. */
    static void logLost(AccessView dropped, NacosAccounts.Accounts found) {
        Map<AccountItem, String> there = AccountItem.of(found.users(), found.permissions());
        Map<AccountItem, String> former =
                AccountItem.of(dropped.users().values(), dropped.permissions().values());
        AccessView ofDatabase = AccountItem.toView(there);
        for (AccountItem.Change change : AccountItem.changes(there, former, there)) {
            LOG.warn(
                    "an account differs after the restore; to get its former state back: {}",
                    change.command(ofDatabase, 0).change());
        }
    }

    /**
     * Counts the users, passwords, roles and permissions that are in the backup but no longer in
     * the database. A restore would bring them back. Blocks the caller.
     *
     * <p>Returns 0 if the tables look unused: they have no users, or all users still have Nacos'
     * default password.
     */
    public static long countRevived(NacosAccounts.Exchange tables, AccessView backup)
            throws IOException {
        Optional<NacosAccounts.Accounts> found = tables.read();
        PasswordHasher hasher = new PasswordHasher();
        if (found.isEmpty()
                || found.get().users().stream()
                        .allMatch(
                                user ->
                                        hasher.matches(
                                                DefaultPasswords.WELL_KNOWN,
                                                user.passwordHash()))) {
            return 0;
        }
        Map<AccountItem, String> there =
                AccountItem.of(found.get().users(), found.get().permissions());
        return storable(backup, found.get()).entrySet().stream()
                .filter(item -> !item.getValue().equals(there.get(item.getKey())))
                .count();
    }

    /**
     * Returns the account items of a backup. Permissions are left out if the database has no table
     * for them.
     */
    private static Map<AccountItem, String> storable(
            AccessView backup, NacosAccounts.Accounts tables) {
        return AccountItem.of(
                backup.users().values(),
                tables.hasPermissions() ? backup.permissions().values() : List.of());
    }
}
