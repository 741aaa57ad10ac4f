package dev.pharos.server.cli.admin;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The command {@code database}, with which an operator decides what happens after the database has
 * lost configurations.
 */
@Command(
        name = "database",
        description = {
            "Recover after the database has lost configurations that the nodes still serve.",
            "",
            "After such a loss, pharos status reports a problem named database-replaced or"
                    + " removals-held. Run one of the commands below once, on the machine of any"
                    + " node. Your choice applies to all nodes."
        },
        footer = {"  pharos database write-back", "  pharos database accept-loss"})
public final class DatabaseCli {
    private static final String PATH = "/v1/pharos/database/";

    @Command(
            name = "write-back",
            description =
                    "Write this node's configurations back to the database. Configurations that"
                            + " exist only in the database stay, unless the database has lost their"
                            + " deletion. Versions that it overwrites stay in the history."
                            + " Exits with 1 if it keeps an item that a user may have removed.")
    int writeBack(@Mixin NodeCommand command) throws IOException {
        JsonObject data =
                decide(command.node(), "write-back").object("data").orElse(JsonObject.EMPTY);
        long changes = data.number("changes", 0);
        List<Phrase> unexplained = data.phrases("unexplained");
        command.result(
                json ->
                        json.number("changes", changes)
                                .texts(
                                        "unexplained",
                                        unexplained.stream().map(Phrase::english).toList()));
        command.line(
                new Phrase(
                                "wrote this node's configurations back to the database; changes"
                                        + " written: {count}")
                        .with("count", changes));
        if (unexplained.isEmpty()) {
            return 0;
        }
        command.note(
                new Phrase(
                        "pharos: only the database had the following items, and the nodes now serve"
                                + " them. They may be new, or the database may have lost their"
                                + " removal. Remove the items that you do not want:"));
        unexplained.forEach(one -> command.note(new Phrase("  kept: {item}").with("item", one)));
        return ExitCodes.NEGATIVE;
    }

    @Command(
            name = "accept-loss",
            description =
                    "Accept the loss, and serve only the configurations that are in the database."
                            + " Each node saves a copy of the lost versions in the folder set-aside"
                            + " inside its data folder.")
    void acceptLoss(@Mixin NodeCommand command) throws IOException {
        decide(command.node(), "accept-loss");
        command.result(json -> json.flag("accepted", true));
        command.line(
                new Phrase(
                        "the nodes now serve the configurations in the database; each node has"
                                + " saved the dropped versions in the folder set-aside in its data"
                                + " folder"));
    }

    private static JsonObject decide(NodeClient node, String decision) throws IOException {
        return node.object(node.post(PATH + decision, Map.of()));
    }
}
