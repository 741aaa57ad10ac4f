package dev.pharos.server.cli.migrate;

import dev.pharos.core.access.Permission;
import dev.pharos.core.access.User;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.migrate.ImportReport.Kind;
import dev.pharos.server.service.link.side.StoredAccounts;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies the users, roles and permissions of another server to a node. It removes nothing.
 *
 * @param overwrites whether to replace the passwords of existing users, and to merge roles that
 *     further users have on the node
 */
record AccountImporter(NodeClient node, boolean overwrites, ImportReport report) {
    private static final Phrase NO_PASSWORD =
            new Phrase(
                    "the source server does not reveal its password. Create the user with pharos"
                            + " user add, and repeat this command");

    /** Copies the wanted part of all accounts of the source. */
    void run(StoredAccounts all, StoredAccounts wanted, StoredAccounts present) throws IOException {
        // A new password ends the login of its user, so the caller's own password comes last.
        Optional<User> own =
                wanted.find(String.valueOf(System.getenv("PHAROS_USER")))
                        .filter(one -> overwrites && present.find(one.name()).isPresent());
        Set<String> foreign = overwrites ? Set.of() : present.rolesWithOtherUsers(all);
        Set<String> granted = new HashSet<>();
        for (User user : wanted.users()) {
            report.guard(
                    Kind.USERS,
                    label(user),
                    () -> {
                        // A user who keeps a different password may be another person, so that user
                        // gets no roles.
                        if (own.equals(Optional.of(user)) || copyUser(user, present)) {
                            copyRoles(user, present, foreign);
                            granted.addAll(user.roles());
                        }
                    });
        }
        for (Permission permission : wanted.permissions()) {
            if (granted.contains(permission.role())) {
                copyPermission(permission, present, foreign);
            }
        }
        if (own.isPresent()) {
            report.guard(Kind.USERS, label(own.get()), () -> copyUser(own.get(), present));
        }
    }

    private static Phrase label(User user) {
        return new Phrase("user {name}").with("name", user.name());
    }

    /** Returns whether the node now has the account. */
    private boolean copyUser(User user, StoredAccounts present) throws IOException {
        if (user.passwordHash().isEmpty() && present.find(user.name()).isEmpty()) {
            report.add(Kind.USERS, ImportResult.FAILED, label(user), NO_PASSWORD);
            return false;
        }
        ImportResult result = ImportResult.UNCHANGED;
        if (!user.passwordHash().isEmpty()) {
            Map<String, String> form =
                    Map.of(
                            "username",
                            user.name(),
                            "passwordHash",
                            user.passwordHash(),
                            "overwrite",
                            String.valueOf(overwrites));
            result =
                    ImportResult.valueOf(
                            node.object(node.change("POST", "/v3/admin/ops/user/import", form))
                                    .text("data", ""));
        }
        if (result == ImportResult.KEPT) {
            report.kept(
                    Kind.USERS,
                    label(user),
                    new Phrase(
                            "exists on this node with a different password, or with single"
                                    + " sign-on"));
            return false;
        }
        report.add(Kind.USERS, result);
        return true;
    }

    private void copyRoles(User user, StoredAccounts present, Set<String> foreign)
            throws IOException {
        for (String role : user.roles()) {
            Phrase label =
                    new Phrase("role {role} of the user {name}")
                            .with("role", role)
                            .with("name", user.name());
            if (present.find(user.name()).filter(own -> own.roles().contains(role)).isPresent()) {
                report.add(Kind.ROLES, ImportResult.UNCHANGED);
            } else {
                grant(
                        Kind.ROLES,
                        label,
                        foreign.contains(role),
                        "/v3/auth/role",
                        Map.of("role", role, "username", user.name()));
            }
        }
    }

    private void copyPermission(Permission one, StoredAccounts present, Set<String> foreign)
            throws IOException {
        Phrase label =
                new Phrase("permission {action} on {resource} of the role {role}")
                        .with("action", one.action())
                        .with("resource", one.resource())
                        .with("role", one.role());
        if (Permission.isExpression(one.resource())) {
            report.leaveOut(
                    label,
                    new Phrase(
                            "it is a regular expression, but Pharos treats only * as a wildcard"));
        } else if (!one.canMatch() || present.permissions().contains(one)) {
            // A permission that matches nothing has no effect on either side.
            report.add(Kind.PERMISSIONS, ImportResult.UNCHANGED);
        } else {
            grant(
                    Kind.PERMISSIONS,
                    label,
                    foreign.contains(one.role()),
                    "/v3/auth/permission",
                    Map.of("role", one.role(), "resource", one.resource(), "action", one.action()));
        }
    }

    /**
     * Adds a role or a permission, unless this node may use the name of the role for other people.
     */
    private void grant(
            Kind kind, Phrase label, boolean isForeign, String path, Map<String, String> form)
            throws IOException {
        if (isForeign) {
            report.kept(
                    kind,
                    label,
                    new Phrase(
                            "further users have this role on this node, so the rights of both roles"
                                    + " would be merged"));
            return;
        }
        report.guard(
                kind,
                label,
                () -> {
                    node.requireSuccess(node.post(path, form));
                    report.add(kind, ImportResult.ADDED);
                });
    }
}
