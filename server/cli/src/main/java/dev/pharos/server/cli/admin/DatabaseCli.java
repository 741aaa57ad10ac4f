package dev.pharos.server.cli.admin;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import java.io.IOException;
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
                            + " deletion. Versions that it overwrites stay in the history.")
    void writeBack(@Mixin NodeCommand command) throws IOException {
        long changes =
                decide(command.node(), "write-back")
                        .object("data")
                        .map(data -> data.number("changes", 0))
                        .orElse(0L);
        command.result(json -> json.number("changes", changes));
        command.line(
                new Phrase(
                                "wrote this node's configurations back to the database; changes"
                                        + " written: {count}")
                        .with("count", changes));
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
