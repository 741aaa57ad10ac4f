package dev.pharos.server.cli.admin;

import dev.pharos.core.access.ApiToken;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Words;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code token}: creates, lists and revokes API tokens. */
@Command(
        name = "token",
        description = {
            "Create, list and revoke API tokens for applications and pipelines.",
            "Send a secret as 'Authorization: Bearer', or as a password with the token's name as"
                    + " the user."
        },
        footer = {
            "  pharos token create deploy --role pipelines --expires 90d",
            "  pharos token list",
            "  pharos token revoke deploy"
        })
public final class TokenCli {
    private static final String PATH = "/token";

    @Command(description = "Create a token, and print its secret. You cannot see the secret again.")
    void create(
            @Mixin NodeCommand command,
            @Parameters(paramLabel = "NAME", description = "The name of the token.") String name,
            @Option(
                            names = "--role",
                            required = true,
                            paramLabel = "ROLE",
                            description = "Give the token this role. You can repeat this option.")
                    List<String> roles,
            @Option(
                            names = "--expires",
                            paramLabel = "TIME",
                            defaultValue = "",
                            description =
                                    "The time until the token expires, such as 90d or 12h. By"
                                            + " default, it never expires.")
                    String expires)
            throws IOException {
        Map<String, String> form =
                Map.of("name", name, "roles", String.join(",", roles), "expires", expires);
        JsonObject token = command.ops().forAccounts().call("POST", PATH, form, "token list");
        for (String role : token.texts("rolesWithoutPermissions")) {
            command.note(
                    new Phrase(
                                    "pharos: warning: the role {role} has no"
                                            + " permissions yet; grant them with pharos"
                                            + " permission grant, or on the console's page"
                                            + " Access")
                            .with("role", role));
        }
        command.result(json -> json.members(token));
        command.line(
                new Phrase("token {name}, expires {time}, secret {secret}")
                        .with("name", name)
                        .with("time", expiry(token))
                        .with("secret", token.text("secret", "")));
    }

    @Command(description = "List all tokens with their last use, which is updated once a minute.")
    void list(@Mixin NodeCommand command) throws IOException {
        List<JsonObject> tokens = command.ops().forAccounts().list(PATH);
        command.result(json -> json.objects("tokens", tokens, JsonWriter::members));
        Phrase expired = new Phrase("{time} (expired)");
        Phrase never = Phrase.inContext("last use", "never");
        command.listing(tokens)
                .column(new Phrase("TOKEN"), one -> one.text("name", ""))
                .column(new Phrase("ROLES"), one -> String.join(", ", one.texts("roles")))
                .column(
                        new Phrase("EXPIRES"),
                        one ->
                                one.flag("expired", false)
                                        ? expired.with("time", expiry(one))
                                        : expiry(one))
                .column(new Phrase("LAST USED"), one -> time(one, "lastUsedAt", never))
                .column(new Phrase("FROM"), one -> one.text("lastUsedFrom", ""))
                .print();
    }

    @Command(
            description =
                    "Revoke a token. If logins are required, its clients are disconnected and lose"
                            + " their ephemeral instances.")
    int revoke(
            @Mixin NodeCommand command,
            @Parameters(paramLabel = "NAME", description = "The name of the token.") String typed)
            throws IOException {
        String name = typed.replaceFirst("^" + ApiToken.USER_PREFIX, "");
        OpsClient accounts = command.ops().forAccounts();
        if (accounts.list(PATH).stream().noneMatch(token -> token.text("name", "").equals(name))) {
            return command.negative(
                    new Phrase("pharos: there is no token {name}").with("name", name));
        }
        accounts.change("DELETE", PATH, Map.of("name", name), "token list");
        command.result(json -> json.text("revoked", name));
        command.line(new Phrase("revoked token {name}").with("name", name));
        return 0;
    }

    private static Phrase expiry(JsonObject token) {
        return time(token, "expiresAt", Phrase.inContext("expiry", "never"));
    }

    private static Phrase time(JsonObject token, String field, Phrase never) {
        long millis = token.number(field, 0);
        return millis == 0 ? never : Phrase.of(Words.time(millis));
    }
}
