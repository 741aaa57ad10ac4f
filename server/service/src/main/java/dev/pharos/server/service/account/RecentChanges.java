package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessCommand.ChangePassword;
import dev.pharos.core.access.AccessCommand.CreateFirstAdmin;
import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessCommand.RemoveUser;
import dev.pharos.core.access.AccessCommand.RevokePermission;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.access.Permission;
import dev.pharos.core.config.Author;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes of the cluster's accounts after an entry of the audit trail. A comparison of two
 * states cannot show which side has changed an item, but the trail can.
 *
 * @param isComplete whether the trail still has all entries after that entry
 */
record RecentChanges(Set<String> changes, boolean isComplete) {
    static RecentChanges since(long entry, AccessView view) {
        return since(entry, view, _ -> true);
    }

    /** Leaves out the changes that a node has copied from the database. */
    static RecentChanges ofPeopleSince(long entry, AccessView view) {
        return since(entry, view, one -> !one.author().equals(AccountLog.NODE));
    }

    private static RecentChanges since(long entry, AccessView view, Predicate<AuditEntry> counts) {
        return new RecentChanges(
                view.audit().values().stream()
                        .filter(one -> one.number() > entry && counts.test(one))
                        .map(AuditEntry::change)
                        .collect(Collectors.toSet()),
                view.lastEntry() - entry <= view.audit().size());
    }

    boolean haveRemoved(AccountItem item) {
        return containAny(removals(item));
    }

    boolean mayHaveChanged(AccountItem item) {
        return !isComplete || containAny(Stream.concat(removals(item), additions(item)));
    }

    private boolean containAny(Stream<AccessCommand> commands) {
        return commands.map(command -> AuditEntry.shorten(command.change()))
                .anyMatch(changes::contains);
    }

    /** Returns the commands that add an item, or give it another value. */
    private static Stream<AccessCommand> additions(AccountItem item) {
        Author by = AccountLog.NODE;
        return switch (item) {
            case AccountItem.Login(String user) ->
                    Stream.of(
                            new CreateUser(user, "", by, 0),
                            new CreateFirstAdmin(user, "", by, 0),
                            new ChangePassword(user, "", by, 0));
            case AccountItem.Membership(String user, String role) ->
                    Stream.of(
                            new CreateFirstAdmin(user, "", by, 0),
                            new GrantRole(role, user, by, 0));
            case AccountItem.Right(Permission permission) ->
                    permission.spellings().stream().map(one -> new GrantPermission(one, by, 0));
        };
    }

    /** Returns the commands that remove an item. */
    private static Stream<AccessCommand> removals(AccountItem item) {
        Author by = AccountLog.NODE;
        return switch (item) {
            case AccountItem.Login(String user) -> Stream.of(new RemoveUser(user, by, 0));
            case AccountItem.Membership(String user, String role) ->
                    Stream.of(
                            new RemoveUser(user, by, 0),
                            new RevokeRole(role, Optional.of(user), by, 0),
                            new RevokeRole(role, Optional.empty(), by, 0));
            case AccountItem.Right(Permission permission) ->
                    Stream.concat(
                            Stream.of(new RevokeRole(permission.role(), Optional.empty(), by, 0)),
                            permission.spellings().stream()
                                    .map(one -> new RevokePermission(one, by, 0)));
        };
    }
}
