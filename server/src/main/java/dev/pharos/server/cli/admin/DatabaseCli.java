package dev.pharos.server.cli.admin;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.options.TargetNode;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Command {@code database}: decides about a database that has lost configurations. */
@Command(
        name = "database",
        description = {
            "Decide about a database that has lost configurations which the nodes still serve.",
            "",
            "pharos status shows the finding database-replaced or removals-held then. Run one of"
                    + " the commands once, on the machine of a node; it counts for all nodes."
        },
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  pharos database write-back", "  pharos database accept-loss"})
public final class DatabaseCli {
    private static final String PATH = "/v1/pharos/database/";

    @Command(
            name = "write-back",
            description =
                    "Write this node's copy into the database. What only the database has, or"
                            + " has in a newer version, stays.")
    int writeBack(@Mixin NodeCommand command) throws IOException {
        long changes =
                decide(command.target(), "write-back")
                        .object("data")
                        .map(data -> data.number("changes", 0))
                        .orElse(0L);
        if (command.json()) {
            command.print(json -> json.number("changes", changes));
        } else {
            command.out()
                    .println(
                            "the database has this node's configurations again; changes written: "
                                    + changes);
        }
        return 0;
    }

    @Command(
            name = "accept-loss",
            description =
                    "Serve what the database has. Each node sets aside the versions that it drops.")
    int acceptLoss(@Mixin NodeCommand command) throws IOException {
        decide(command.target(), "accept-loss");
        if (command.json()) {
            command.print(json -> json.flag("accepted", true));
        } else {
            command.out()
                    .println(
                            "the nodes serve what the database has; what they dropped is in the"
                                    + " folder set-aside of their data folders");
        }
        return 0;
    }

    private static JsonObject decide(TargetNode target, String decision) throws IOException {
        NodeClient node = target.node();
        return node.object(node.send(PATH + decision, Map.of(), Map.of()));
    }
}
