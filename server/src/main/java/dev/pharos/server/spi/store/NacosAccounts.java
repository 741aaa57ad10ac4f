package dev.pharos.server.spi.store;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Accounts in the tables of a Nacos. Thread: any; blocks.
 *
 * <p>Fails: {@code IOException} with the reason of the database.
 */
public interface NacosAccounts {
    /** Opens the tables; empty while another node has them open. */
    Optional<Exchange> open() throws IOException;

    /**
     * Returns what was equal in the tables and in the cluster when this node last compared them.
     */
    AccessView common() throws IOException;

    void rememberCommon(AccessView common) throws IOException;

    /**
     * Rows of the tables.
     *
     * @param hasPermissions whether there is a table for permissions; Nacos 1.1 has none
     */
    record Accounts(List<User> users, List<Permission> permissions, boolean hasPermissions) {
        public Accounts {
            users = List.copyOf(users);
            permissions = List.copyOf(permissions);
        }
    }

    /** Tables that no other node uses until they are closed. */
    interface Exchange extends AutoCloseable {
        /** Returns all rows; empty if the tables are missing. */
        Optional<Accounts> read() throws IOException;

        /** Makes the same change in the tables. Returns why they refuse it, if they do. */
        Optional<String> write(AccessCommand change) throws IOException;

        /** Makes all changes valid. */
        void commit() throws IOException;

        @Override
        void close();
    }
}
