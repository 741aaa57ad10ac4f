package dev.pharos.server.spi.store;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes the accounts in the database tables of Nacos. Methods are thread-safe and block
 * the caller. They report database errors as an {@code IOException}.
 */
public interface NacosAccounts {
    /** Opens the tables for exclusive use. Returns empty while another node has them open. */
    Optional<Exchange> open() throws IOException;

    /**
     * Returns the baseline of the last synchronization: the users and permissions that the database
     * and the cluster had in common at that time.
     */
    AccessView common() throws IOException;

    void rememberCommon(AccessView common) throws IOException;

    /**
     * Returns the accounts that a restore with {@code --keep-database} has dropped, and forgets
     * them.
     */
    Optional<AccessView> takeDropped() throws IOException;

    /**
     * The rows of the account tables.
     *
     * @param hasPermissions whether the database has a table for permissions. Nacos 1.1 has no such
     *     table.
     * @param syncedEntry the last entry of the audit trail whose change these tables have got
     * @param isBehind whether the database has failed over to a server that lacks this node's last
     *     sync
     */
    record Accounts(
            List<User> users,
            List<Permission> permissions,
            boolean hasPermissions,
            long syncedEntry,
            boolean isBehind) {
        public Accounts {
            users = List.copyOf(users);
            permissions = List.copyOf(permissions);
        }
    }

    /**
     * Exclusive access to the account tables. No other node uses them until this object is closed.
     */
    interface Exchange extends AutoCloseable {
        /** Returns all rows, or empty if the tables do not exist. */
        Optional<Accounts> read() throws IOException;

        /**
         * Applies a change to the tables. Returns the reason if the database rejects the change.
         */
        Optional<String> write(AccessCommand change) throws IOException;

        /** Records that the tables have the changes up to this entry of the audit trail. */
        void recordSync(long entry) throws IOException;

        /** Commits all changes. */
        void commit() throws IOException;

        @Override
        void close();
    }
}
