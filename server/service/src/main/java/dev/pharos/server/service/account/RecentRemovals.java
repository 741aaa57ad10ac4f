package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessCommand;
import dev.pharos.core.access.AccessCommand.RemoveUser;
import dev.pharos.core.access.AccessCommand.RevokePermission;
import dev.pharos.core.access.AccessCommand.RevokeRole;
import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.AuditEntry;
import dev.pharos.core.access.Permission;
import dev.pharos.core.config.Author;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The account changes that people have made in the cluster since a node's last sync. Another node
 * may have written an item to the database, and somebody may have removed it again, between two
 * syncs of this node. Only the audit trail then shows that the row did not come from Nacos.
 */
record RecentRemovals(Set<String> changes) {

    /** Collects the audit entries whose number is higher than {@code entry}. */
    static RecentRemovals since(long entry, AccessView view) {
        return new RecentRemovals(
                view.audit().values().stream()
                        .filter(
                                one ->
                                        one.number() > entry
                                                && !one.author().equals(AccountLog.NODE))
                        .map(AuditEntry::change)
                        .collect(Collectors.toSet()));
    }

    boolean contains(AccountItem item) {
        return removals(item)
                .map(command -> AuditEntry.shorten(command.change()))
                .anyMatch(changes::contains);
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
                    permission.spellings().stream().map(one -> new RevokePermission(one, by, 0));
        };
    }
}
