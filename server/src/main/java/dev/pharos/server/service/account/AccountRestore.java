package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.server.spi.NacosAccounts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the accounts in the tables of a Nacos those of a backup. */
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
        Map<AccountItem, String> wanted =
                AccountItem.of(
                        backup.users().values(),
                        found.get().hasPermissions() ? backup.permissions().values() : List.of());
        for (AccountItem.Change change : AccountItem.changes(there, wanted, there)) {
            AccessCommand command = change.command(backup, 0);
            LOG.warn(
                    "restore, in the database: {}{}",
                    command.change(),
                    tables.write(command).map(reason -> " is refused: " + reason).orElse(""));
        }
        tables.commit();
    }
}
