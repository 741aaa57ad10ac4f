package dev.pharos.server.cli.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code drain}, which prepares a cluster node for being stopped. */
@Command(
        name = "drain",
        description =
                "Prepare a node so that you can stop it safely. The node reports that it is not"
                        + " ready, transfers the leadership, and moves its clients to other nodes."
                        + " The exit code is 1 if it is not yet safe to stop the node.",
        footer = {"  pharos drain && sh bin/shutdown.sh", "  pharos drain --undo"})
public final class DrainCli implements Callable<Integer> {
    private static final String PATH = "/v3/admin/core/cluster/drain";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration MAJORITY_POLL = Duration.ofSeconds(1);
    private static final String HOLDS_MAJORITY = "holdsMajority";

    @Mixin private NodeCommand command = new NodeCommand();

    @Option(
            names = "--undo",
            description =
                    "End the drain, so that the node is ready again. A restart also ends the"
                            + " drain.")
    private boolean undo;

    @Option(
            names = "--await-majority",
            description =
                    "If another member is down, wait until a majority of the members would still be"
                            + " running after this node stops. The wait has no timeout. Use this"
                            + " option if your script stops the node even after a failed drain.")
    private boolean awaitsMajority;

    @Override
    public Integer call() throws IOException, InterruptedException {
        command.refuseVariableBesideLocalNode();
        command.noteServerOfVariable();
        NodeClient node = command.node();
        if (undo) {
            node.object(node.delete(PATH, Map.of()));
            command.result(json -> json.flag("drained", false));
            command.line(new Phrase("the drain has ended"));
            return 0;
        }
        if (awaitsMajority) {
            awaitMajority(node);
            return 0;
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        JsonObject state = node.call(PATH, Map.of());
        while (!state.flag("drained", false) && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL);
            state = node.call(PATH, Map.of());
        }
        print(state, describe(state));
        boolean isSafe = state.flag("drained", false) && state.text("warning", "").isEmpty();
        return isSafe ? 0 : ExitCodes.NEGATIVE;
    }

    private void awaitMajority(NodeClient node) throws IOException, InterruptedException {
        JsonObject state = node.call(PATH, Map.of());
        if (state.flag(HOLDS_MAJORITY, false)) {
            command.line(
                    new Phrase(
                            "waiting, because a member is down and the majority needs this node"));
            command.out().flush();
        }
        while (state.flag(HOLDS_MAJORITY, false)) {
            Thread.sleep(MAJORITY_POLL);
            state = node.call(PATH, Map.of());
        }
        print(
                state,
                new Phrase("this node does not need to wait for another member before it stops"));
    }

    private void print(JsonObject state, Phrase text) {
        command.result(json -> json.members(state));
        command.line(text);
    }

    private static Phrase describe(JsonObject state) {
        long clients = state.number("clients", 0);
        if (!state.flag("drained", false)) {
            return unfinished(state, clients);
        }
        List<Phrase> clauses = new ArrayList<>(List.of(new Phrase("drained")));
        if (clients != 0) {
            clauses.add(
                    new Phrase(
                                    "{count} gRPC clients keep reconnecting to this node, perhaps"
                                            + " because they know no other node")
                            .with("count", clients));
        }
        Phrase warning = state.phrase("warning");
        clauses.add(
                warning.isEmpty()
                        ? new Phrase("the node can be stopped")
                        : new Phrase("but {warning}").with("warning", warning));
        return Phrase.clauses(clauses);
    }

    private static Phrase unfinished(JsonObject state, long clients) {
        List<Phrase> reasons = new ArrayList<>();
        if (state.flag("leads", false)) {
            reasons.add(new Phrase("is still the leader"));
        }
        if (state.flag("runsLinks", false)) {
            reasons.add(new Phrase("still runs a link"));
        }
        reasons.add(new Phrase("has {count} gRPC clients").with("count", clients));
        return new Phrase(
                        "the drain has not finished after {seconds} s: the node {reasons}; the"
                                + " drain continues until you run pharos drain --undo (see pharos"
                                + " status)")
                .with("seconds", TIMEOUT.toSeconds())
                .with(
                        "reasons",
                        Phrase.join(reasons, Phrase.inContext("between clauses", " and ")));
    }
}
