package dev.pharos.server.cli.admin;

import dev.pharos.core.access.Permission;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code permission}: grants, lists and revokes the permissions of roles. */
@Command(
        name = "permission",
        description = {
            "Grant, list and revoke the permissions of roles.",
            "If you can read the data folder of a node, you need no password for these commands."
        },
        footer = {
            "  pharos permission grant developers 'dev:*:*' rw",
            "  pharos permission grant shop-apps 'prod:shop:config/*' r",
            "  pharos permission list --role developers",
            "  pharos permission revoke developers 'dev:*:*' rw"
        })
public final class PermissionCli {
    private static final String PERMISSIONS = "/v1/auth/permissions";

    /** The arguments that name one permission. */
    static final class Named {
        @Parameters(
                index = "0",
                paramLabel = "ROLE",
                description = "The role of a user or of an API token.")
        private String role = "";

        @Parameters(
                index = "1",
                paramLabel = "RESOURCE",
                description =
                        "NAMESPACE:GROUP:*, NAMESPACE:GROUP:config/DATA_ID or"
                                + " NAMESPACE:GROUP:naming/SERVICE; * is a wildcard.")
        private String resource = "";

        @Parameters(
                index = "2",
                paramLabel = "ACTION",
                description = "r to read, w to write, or rw for both.")
        private String action = "";

        Map<String, String> form() {
            return Map.of("role", role, "resource", resource, "action", action);
        }

        Permission permission() {
            return new Permission(role, resource, action);
        }

        Phrase describe(Phrase template) {
            return template.with("role", role).with("resource", resource).with("action", action);
        }
    }

    @Command(description = "Give a role a permission.")
    void grant(@Mixin NodeCommand command, @Mixin Named named) throws IOException {
        NodeClient node = command.node();
        node.requireSuccess(node.post(PERMISSIONS, named.form()));
        command.result(json -> members(json, named.permission()));
        command.line(
                named.describe(new Phrase("granted {action} on {resource} to the role {role}")));
    }

    @Command(description = "List the permissions of all roles.")
    void list(
            @Mixin NodeCommand command,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            defaultValue = "",
                            description = "Only the permissions of this role.")
                    String role)
            throws IOException {
        List<Permission> permissions = read(command.node(), role);
        command.result(json -> json.objects("permissions", permissions, PermissionCli::members));
        command.listing(permissions)
                .column(new Phrase("ROLE"), Permission::role)
                .column(new Phrase("RESOURCE"), Permission::resource)
                .column(Phrase.inContext("permission", "ACTION"), Permission::action)
                .print();
    }

    @Command(description = "Take a permission away from a role.")
    int revoke(@Mixin NodeCommand command, @Mixin Named named) throws IOException {
        NodeClient node = command.node();
        Permission permission = named.permission();
        if (read(node, permission.role()).stream().noneMatch(permission.spellings()::contains)) {
            return command.negative(
                    named.describe(
                            new Phrase(
                                    "pharos: the role {role} has no permission"
                                            + " {action} on {resource}; see pharos permission"
                                            + " list")));
        }
        node.requireSuccess(node.delete(PERMISSIONS, named.form()));
        command.result(json -> members(json, permission));
        command.line(
                named.describe(new Phrase("revoked {action} on {resource} from the role {role}")));
        return 0;
    }

    private static List<Permission> read(NodeClient node, String role) throws IOException {
        return node
                .pages(PERMISSIONS, Map.of("search", "accurate", "role", role), "pageItems")
                .stream()
                .map(
                        one ->
                                new Permission(
                                        one.text("role", ""),
                                        one.text("resource", ""),
                                        one.text("action", "")))
                .toList();
    }

    private static void members(JsonWriter json, Permission permission) {
        json.text("role", permission.role())
                .text("resource", permission.resource())
                .text("action", permission.action());
    }
}
