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

/**
 * Compares the accounts in the tables of a Nacos with the accounts of a backup, and replaces them.
 */
public final class AccountRestore {
    private static final Logger LOG = LoggerFactory.getLogger(AccountRestore.class);

    private AccountRestore() {}

    /**
     * Writes the differences, and commits. A backup that was taken without a login has no accounts,
     * and changes none. Blocks.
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
                    "restore, in the database: {}{}",
                    command.change(),
                    tables.write(command).map(reason -> " is refused: " + reason).orElse(""));
        }
        tables.commit();
    }

    /**
     * Counts the users, passwords, roles and permissions of a backup that the tables do not have.
     * It returns 0 for tables that nobody has used: they have no users, or only users with the
     * default password of Nacos. Blocks.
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

    /** Returns the accounts of a backup for which there are tables. */
    private static Map<AccountItem, String> storable(
            AccessView backup, NacosAccounts.Accounts tables) {
        return AccountItem.of(
                backup.users().values(),
                tables.hasPermissions() ? backup.permissions().values() : List.of());
    }
}
