package dev.pharos.server.storage.tables;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.RemoveUser;
import dev.pharos.core.access.AccessCommand.RevokePermission;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.store.NacosAccounts;
import dev.pharos.server.storage.CommonAccounts;
import dev.pharos.server.storage.CommonAccounts.Synced;
import dev.pharos.server.storage.changelog.AccountLock;
import dev.pharos.server.storage.changelog.AccountSyncRow;
import dev.pharos.server.storage.changelog.OwnTables;
import dev.pharos.server.storage.changelog.PrimaryRows;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.dialect.SessionOption;
import dev.pharos.server.storage.dialect.SqlErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes Nacos' tables of users, roles and permissions.
 *
 * <p>The collation of a table may treat different names as equal, such as {@code ann} and {@code
 * Ann}. A row belongs only to the user or role with exactly its name. A second spelling of a name
 * is never written, because a Nacos on the same tables would merge the rights of both names.
 *
 * @param isHeld supplies whether the node currently refuses to use the database
 */
public record AccountTables(
        Connector connector, AccountLock lock, CommonAccounts file, BooleanSupplier isHeld)
        implements NacosAccounts {
    /** The tables with the column {@code username}. */
    private static final List<String> OF_USERS = List.of("users", "roles");

    /** The tables with the column {@code role}. */
    private static final List<String> OF_ROLES = List.of("roles", "permissions");

    /** Thrown if the tables cannot tell a name from another name. */
    private static final class NameClashException extends SQLException {
        private static final long serialVersionUID = 1;

        NameClashException(String reason) {
            super(reason);
        }
    }

    @Override
    public AccessView common() throws IOException {
        return file.load();
    }

    @Override
    public void rememberCommon(AccessView accounts) throws IOException {
        file.save(accounts);
    }

    @Override
    public Optional<AccessView> takeDropped() throws IOException {
        return file.takeDropped();
    }

    @Override
    public Optional<Exchange> open() throws IOException {
        if (isHeld.getAsBoolean()) {
            throw new PhrasedException(
                    new Phrase(
                            "this node is not using the database, because the database has lost"
                                    + " data; run pharos doctor to see how to recover"));
        }
        try {
            Session session = connector.open();
            if (session.closeOnFailure(this::tryLock)) {
                return Optional.of(new OpenTables(session));
            }
            session.close();
            return Optional.empty();
        } catch (SQLException e) {
            throw failure(e);
        }
    }

    private boolean tryLock(Session session) throws SQLException {
        // Extends the idle timeout. The session stays open and idle while the caller writes to the
        // Raft log, which may be slow.
        session.set(SessionOption.ALLOW_IDLING);
        return lock.tryLock(session);
    }

    private IOException failure(SQLException e) {
        return new PhrasedException(
                new Phrase("{place}: {reason}")
                        .with("place", connector.place())
                        .with("reason", SqlErrors.phrase(e)),
                e);
    }

    /**
     * An open session that has locked the account tables. It holds the lock at least until the
     * commit.
     */
    private final class OpenTables implements Exchange {
        private final Session session;

        private boolean hasPermissions;

        /** The state of the tables, which is unknown until they record a primary. */
        private Synced found = Synced.UNKNOWN;

        private OpenTables(Session session) {
            this.session = session;
        }

        @Override
        public Optional<Accounts> read() throws IOException {
            try {
                TableColumns columns = TableColumns.read(session);
                columns.requireKeys();
                if (!columns.has("users") || !columns.has("roles")) {
                    return Optional.empty();
                }
                hasPermissions = columns.has("permissions");
                if (OwnTables.exist(session, columns)) {
                    long term = PrimaryRows.read(session).term();
                    found = new Synced(term, AccountSyncRow.read(session));
                }
                Synced last = file.synced();
                return Optional.of(
                        new Accounts(
                                users(session),
                                hasPermissions ? permissions(session) : List.of(),
                                hasPermissions,
                                found.entry(),
                                found.term() > last.term() && found.entry() < last.entry()));
            } catch (SQLException e) {
                throw failure(e);
            }
        }

        @Override
        public Optional<String> write(AccessCommand change) throws IOException {
            try {
                session.requireWritable();
                session.withSavepoint(() -> apply(change));
                return Optional.empty();
            } catch (NameClashException e) {
                return Optional.of(SqlErrors.message(e));
            } catch (SQLException e) {
                if (SqlErrors.isOfRow(e) || SqlErrors.DENIED.match(e)) {
                    return Optional.of(SqlErrors.message(e));
                }
                throw failure(e);
            }
        }

        private void apply(AccessCommand change) throws SQLException {
            switch (change) {
                case CreateUser(var name, var hash, var _, var _) -> setPassword(name, hash);
                case ChangePassword(var name, var hash, var _, var _) -> setPassword(name, hash);
                case RemoveUser(var name, var _, var _) ->
                        session.update("DELETE FROM users" + where("username"), name);
                case GrantRole(var role, var user, var _, var _) -> {
                    session.update("INSERT INTO roles (username, role) VALUES (?, ?)", user, role);
                    requireOneSpelling(OF_USERS, "username", user);
                    requireOneSpelling(OF_ROLES, "role", role);
                }
                case RevokeRole(var role, var user, var _, var _) ->
                        session.update(
                                "DELETE FROM roles" + where("username", "role"),
                                user.orElseThrow(),
                                role);
                case GrantPermission(var permission, var _, var _) -> {
                    session.update(
                            "INSERT INTO permissions (role, resource, action) VALUES (?, ?, ?)",
                            permission.role(),
                            permission.resource(),
                            permission.action());
                    requireOneSpelling(OF_ROLES, "role", permission.role());
                }
                case RevokePermission(var permission, var _, var _) -> revoke(permission);
                default -> throw new IllegalArgumentException(change.change());
            }
        }

        /** Returns a WHERE clause that compares each column exactly with one parameter. */
        private String where(String... columns) {
            return Stream.of(columns)
                    .map(session.dialect()::equalsExactly)
                    .collect(Collectors.joining(" AND ", " WHERE ", ""));
        }

        /**
         * Fails if the database finds another name when it searches for this name. Call it after
         * the insert, which rejects the characters that the column cannot be compared with.
         */
        private void requireOneSpelling(List<String> tables, String column, String name)
                throws SQLException {
            for (String table : tables) {
                if (table.equals("permissions") && !hasPermissions) {
                    continue;
                }
                String sql = "SELECT %1$s FROM %2$s WHERE %1$s = ?".formatted(column, table);
                for (String found : session.query(sql, row -> row.text(1), name)) {
                    if (!found.equals(name)) {
                        throw new NameClashException(
                                "the table %s cannot tell \"%s\" from \"%s\""
                                        .formatted(table, name, found));
                    }
                }
            }
        }

        private void revoke(Permission permission) throws SQLException {
            for (Permission one : permission.spellings()) {
                session.update(
                        "DELETE FROM permissions" + where("role", "resource", "action"),
                        one.role(),
                        one.resource(),
                        one.action());
            }
        }

        private void setPassword(String name, String hash) throws SQLException {
            if (session.update("UPDATE users SET password = ?" + where("username"), hash, name)
                    == 0) {
                session.update(
                        "INSERT INTO users (username, password, enabled) VALUES (?, ?, "
                                + session.dialect().yes()
                                + ")",
                        name,
                        hash);
                requireOneSpelling(OF_USERS, "username", name);
            }
        }

        @Override
        public void recordSync(long entry) throws IOException {
            try {
                if (found.term() > 0 && session.isWritable()) {
                    found = new Synced(found.term(), entry);
                    AccountSyncRow.write(session, found.entry());
                }
            } catch (SQLException e) {
                throw failure(e);
            }
        }

        @Override
        public void commit() throws IOException {
            try {
                session.commit();
            } catch (SQLException e) {
                throw failure(e);
            }
            if (found.term() > 0 && !found.equals(file.synced())) {
                file.saveSynced(found);
            }
        }

        @Override
        public void close() {
            session.close();
        }
    }

    /** Reads the users with their roles. A join in SQL would ignore case in some tables. */
    static List<User> users(Session session) throws SQLException {
        Map<String, String> hashes = new TreeMap<>();
        // Some tables allow duplicate users. All nodes must choose the same hash.
        session.eachSmall(
                "SELECT username, password FROM users",
                row ->
                        hashes.merge(
                                row.text(1), row.text(2), BinaryOperator.maxBy(String::compareTo)));
        Map<String, Set<String>> roles = new TreeMap<>();
        session.eachSmall(
                "SELECT username, role FROM roles",
                row -> {
                    Set<String> its = roles.computeIfAbsent(row.text(1), _ -> new TreeSet<>());
                    row.optional(2).ifPresent(its::add);
                });
        List<User> users = new ArrayList<>();
        hashes.forEach(
                (name, hash) ->
                        users.add(
                                new User(
                                        name,
                                        hash,
                                        List.copyOf(roles.getOrDefault(name, Set.of())))));
        return users;
    }

    private static List<Permission> permissions(Session session) throws SQLException {
        return session
                .query(
                        "SELECT role, resource, action FROM permissions",
                        row -> new Permission(row.text(1), row.text(2), row.text(3)))
                .stream()
                .distinct()
                .toList();
    }
}
