package dev.pharos.server.cli.backup;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.access.ApiToken;
import dev.pharos.core.access.Permission;
import dev.pharos.core.access.Restores;
import dev.pharos.core.access.User;
import dev.pharos.core.model.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Names each account that a restore brings back, changes or removes.
 *
 * @param before the accounts that the restore replaces
 */
record AccountChanges(AccessView before, AccessView backup) {

    /** Returns one message for each change of a user or a permission. */
    List<Phrase> ofUsers() {
        List<Phrase> changes = new ArrayList<>();
        for (User user : backup.users().values()) {
            Optional<User> old = before.users().get(user.name());
            if (old.isEmpty()) {
                changes.add(
                        about(
                                new Phrase(
                                        "the restore brings back the user {name} (roles: {roles})"),
                                user.name(),
                                user.roles()));
                continue;
            }
            if (!old.get().hasPassword(user.passwordHash())) {
                changes.add(
                        new Phrase("the restore brings back an older password of the user {name}")
                                .with("name", user.name()));
            }
            if (!old.get().roles().equals(user.roles())) {
                changes.add(
                        about(
                                new Phrase(
                                        "the restore changes the roles of the user"
                                                + " {name} to: {roles}"),
                                user.name(),
                                user.roles()));
            }
        }
        for (User old : before.users().values()) {
            if (backup.users().get(old.name()).isEmpty()) {
                changes.add(
                        new Phrase("the restore removes the user {name}").with("name", old.name()));
            }
        }
        changes.addAll(
                onlyIn(
                        backup,
                        before,
                        new Phrase(
                                "the restore brings back the permission {action} on"
                                        + " {resource} of the role {role}")));
        changes.addAll(
                onlyIn(
                        before,
                        backup,
                        new Phrase(
                                "the restore removes the permission {action} on"
                                        + " {resource} of the role {role}")));
        return changes;
    }

    /** Returns one message for each API token that changes or stays revoked. */
    List<Phrase> ofTokens() {
        List<Phrase> changes = new ArrayList<>();
        AccessView restored = Restores.withoutRevoked(backup, before);
        for (ApiToken old : before.tokens().values()) {
            if (find(old, restored).isEmpty()) {
                changes.add(
                        new Phrase("the restore removes the API token {name}")
                                .with("name", old.name()));
            }
        }
        for (ApiToken token : backup.tokens().values()) {
            Optional<ApiToken> old = find(token, before);
            if (find(token, restored).isEmpty()) {
                changes.add(
                        new Phrase("the API token {name} of the backup stays revoked")
                                .with("name", token.name()));
            } else if (old.isEmpty()) {
                changes.add(
                        about(
                                new Phrase(
                                        "the restore brings back the API token"
                                                + " {name} (roles: {roles}). If you revoked it"
                                                + " after the backup, revoke it again after"
                                                + " the start"),
                                token.name(),
                                token.roles()));
            } else if (!old.get().roles().equals(token.roles())) {
                changes.add(
                        about(
                                new Phrase(
                                        "the restore changes the roles of the API"
                                                + " token {name} to: {roles}"),
                                token.name(),
                                token.roles()));
            }
        }
        return changes;
    }

    private static Optional<ApiToken> find(ApiToken token, AccessView in) {
        return in.tokens().get(token.name()).filter(one -> one.hash().equals(token.hash()));
    }

    private static Phrase about(Phrase template, String name, List<String> roles) {
        return template.with("name", name)
                .with("roles", roles.isEmpty() ? new Phrase("none") : Phrase.list(roles));
    }

    private static List<Phrase> onlyIn(AccessView one, AccessView other, Phrase template) {
        return one.permissions().values().stream()
                .filter(permission -> !has(other, permission))
                .map(
                        permission ->
                                template.with("action", permission.action())
                                        .with("resource", permission.resource())
                                        .with("role", permission.role()))
                .toList();
    }

    private static boolean has(AccessView view, Permission permission) {
        return permission.spellings().stream()
                .anyMatch(one -> view.permissions().get(one).isPresent());
    }
}
