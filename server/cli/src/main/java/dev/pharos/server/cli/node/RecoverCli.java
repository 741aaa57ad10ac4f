package dev.pharos.server.cli.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.spi.cluster.RecoveryPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code cluster recover}. */
@Command(
        name = "recover",
        description = {
            "Make the remaining nodes a working cluster, after half or more of the"
                    + " members are lost permanently. The nodes keep running, and the cluster"
                    + " keeps every write that one of them has. Nodes with empty data folders"
                    + " then join the cluster.",
            "",
            "Without --yes, the command only says what would be lost, and the exit code"
                    + " is 1. The command refuses while a missing member is known to run. If a"
                    + " missing member does not answer at all, check that it is off, and name it"
                    + " in --stopped."
        },
        footer = {
            "  pharos cluster recover",
            "  pharos cluster recover --yes",
            "  pharos cluster recover --yes --stopped 10.0.0.12:8848,10.0.0.13:8848"
        })
final class RecoverCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();

    @Option(names = "--yes", description = "Give up the missing members and their data.")
    private boolean isConfirmed;

    @Option(
            names = "--stopped",
            split = ",",
            paramLabel = "HOST:PORT",
            description =
                    "State that these silent members are switched off or destroyed. If they are"
                            + " still running, they can continue as a second cluster.")
    private List<String> stopped = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        command.noteServerOfVariable();
        JsonObject plan =
                command.node()
                        .call(
                                "/v3/admin/core/cluster/recover",
                                Map.of(
                                        "confirmed",
                                        String.valueOf(isConfirmed),
                                        "stopped",
                                        String.join(",", stopped)));
        Phrase lost = Phrase.list(plan.texts("lost"));
        command.result(json -> json.members(plan));
        command.line(
                new Phrase("kept: the data of {nodes}; the newest data is on {source}")
                        .with("nodes", Phrase.list(plan.texts("remaining")))
                        .with("source", plan.text("source", "")));
        command.line(new Phrase("removed: the members {nodes}").with("nodes", lost));
        command.line(loss(plan));
        List<String> silent = plan.texts("silent");
        if (!isConfirmed && !silent.isEmpty()) {
            return command.negative(
                    new Phrase(
                                    "nothing was changed. These members do not answer, and may be"
                                            + " running: {nodes}; {remedy}")
                            .with("nodes", Phrase.list(silent))
                            .with("remedy", RecoveryPlan.SILENT_REMEDY));
        }
        if (!isConfirmed) {
            return command.negative(
                    new Phrase(
                            "nothing was changed. If these members can return with"
                                    + " their data, start them instead. Otherwise run `pharos"
                                    + " cluster recover --yes`"));
        }
        command.line(
                new Phrase(
                        "the cluster is recovered. Listed nodes with empty data folders"
                                + " now join it. If a machine is lost, replace its address in the"
                                + " node list, and start a new node"));
        return 0;
    }

    private static Phrase loss(JsonObject plan) {
        long entries = plan.number("entriesLost", 0);
        if (entries > 0) {
            return new Phrase(
                            "lost: at least {count} log {count:entry|entries} with"
                                    + " writes that only these members had")
                    .with("count", entries);
        }
        return plan.flag("whole", false)
                ? new Phrase(
                        "lost: no acknowledged write, because each write has reached a"
                                + " remaining member")
                : new Phrase("lost: any write that only these members had; no such write is known");
    }
}
