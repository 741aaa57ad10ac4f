package dev.pharos.server.cli.admin;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.spi.PhrasedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code user}: lists, adds, resets and removes users. */
@Command(
        name = "user",
        description = {
            "List, add, reset and remove users.",
            "If you can read the data folder of a node, you need no password for these commands."
        },
        footer = {
            "  pharos user list",
            "  pharos user add ann --role developers",
            "  pharos user add root --admin",
            "  pharos user reset nacos",
            "  pharos user remove ann"
        })
public final class UserCli {
    private static final String USERS = "/v1/auth/users";
    private static final String ROLES = "/v1/auth/roles";

    /**
     * The option that chooses a user's password. The password is either read from standard input,
     * or generated and printed.
     */
    static final class Password {
        @Option(
                names = "--password-stdin",
                description =
                        "Read the password from standard input. Without this option, a random"
                                + " password is generated.")
        private boolean isRead;

        String choose() throws IOException {
            if (!isRead) {
                return AccountService.randomPassword();
            }
            String line =
                    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                            .readLine();
            if (line == null || line.isEmpty()) {
                throw new PhrasedException(
                        new Phrase("--password-stdin: there is no password in standard input"));
            }
            return line;
        }

        void print(OutputFormat format, String name, String password) {
            format.result(
                    json -> {
                        json.text("username", name);
                        if (!isRead) {
                            json.text("password", password);
                        }
                    });
            format.line(
                    isRead
                            ? new Phrase("user {name}").with("name", name)
                            : new Phrase("user {name}, password {password}")
                                    .with("name", name)
                                    .with("password", password));
        }
    }

    @Command(description = "List all users with their roles.")
    void list(@Mixin NodeCommand command) throws IOException {
        NodeClient node = command.node();
        Map<String, List<String>> users = new TreeMap<>();
        Map<String, String> all = Map.of("search", "accurate");
        for (JsonObject user : node.pages(USERS, all, "pageItems")) {
            users.put(user.text("username", ""), new ArrayList<>());
        }
        for (JsonObject role : node.pages(ROLES, all, "pageItems")) {
            users.computeIfAbsent(role.text("username", ""), _ -> new ArrayList<>())
                    .add(role.text("role", ""));
        }
        BiConsumer<JsonWriter, String> account =
                (to, name) ->
                        to.text("username", name)
                                .texts("roles", users.getOrDefault(name, List.of()));
        command.result(json -> json.objects("users", users.keySet(), account));
        TextTable table = new TextTable(new Phrase("USER"), new Phrase("ROLES"));
        users.forEach((name, roles) -> table.row(name, String.join(", ", roles)));
        command.table(table);
    }

    @Command(description = "Add a user, and print the password.")
    void add(
            @Mixin NodeCommand command,
            @Mixin Password password,
            @Parameters(paramLabel = "NAME", description = "The name of the user.") String name,
            @Option(names = "--admin", description = "Make the user an administrator.")
                    boolean admin,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            description = "Give the user this role. You can repeat this option.")
                    List<String> roles)
            throws IOException {
        NodeClient node = command.node();
        String chosen = password.choose();
        node.requireSuccess(node.post(USERS, Map.of("username", name, "password", chosen)));
        List<String> granted = new ArrayList<>(roles == null ? List.of() : roles);
        if (admin) {
            granted.add("ROLE_ADMIN");
        }
        for (String role : granted) {
            NodeClient.Response response = node.post(ROLES, Map.of("role", role, "username", name));
            if (!response.isSuccess()) {
                // The node has refused the role, so delete the new user again. Otherwise the user
                // would remain, with a generated password that was never printed.
                node.delete(USERS, Map.of("username", name));
                throw node.refused(response);
            }
        }
        password.print(command, name, chosen);
    }

    @Command(description = "Give a user a new password, and print it.")
    void reset(
            @Mixin NodeCommand command,
            @Mixin Password password,
            @Parameters(paramLabel = "NAME", description = "The name of the user.") String name)
            throws IOException {
        NodeClient node = command.node();
        String chosen = password.choose();
        node.requireSuccess(node.put(USERS, Map.of("username", name, "newPassword", chosen)));
        password.print(command, name, chosen);
    }

    @Command(description = "Remove a user. The last administrator cannot be removed.")
    int remove(
            @Mixin NodeCommand command,
            @Parameters(paramLabel = "NAME", description = "The name of the user.") String name)
            throws IOException {
        NodeClient node = command.node();
        Map<String, String> same = Map.of("search", "accurate", "username", name);
        if (node.pages(USERS, same, "pageItems").isEmpty()) {
            return command.negative(
                    new Phrase("pharos: there is no user {name}").with("name", name));
        }
        node.requireSuccess(node.delete(USERS, Map.of("username", name)));
        command.result(json -> json.text("removed", name));
        command.line(new Phrase("removed user {name}").with("name", name));
        return 0;
    }
}
