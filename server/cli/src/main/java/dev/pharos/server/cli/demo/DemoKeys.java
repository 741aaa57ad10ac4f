package dev.pharos.server.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs the demo's shop, causes the faults that the user selects with keys, and shows the effect.
 */
final class DemoKeys {
    private static final int GRPC_OFFSET = 1000;
    private static final int KEYS_MAX = 64;
    private static final Duration REFRESH = Duration.ofMillis(500);
    private static final Duration ELECTION_MAX = Duration.ofSeconds(30);

    private final List<DemoNode> nodes = new ArrayList<>();
    private final List<Relay> relays = new ArrayList<>();
    private final Callee.Counts counts = new Callee.Counts();
    private final BlockingQueue<Character> keys = new LinkedBlockingQueue<>(KEYS_MAX);

    @SuppressWarnings("checkstyle:console") // This class is a program that writes to a terminal.
    private final StatusLine line =
            new StatusLine(
                    new PrintWriter(System.out, true, UTF_8), TerminalLanguage.isAtTerminal());

    private List<DemoNode.Status> answering = List.of();
    private boolean hasExplained;

    private DemoKeys(Path scratch, List<Integer> ports) throws IOException {
        for (int port : ports) {
            nodes.add(new DemoNode(scratch, port));
            relays.add(Relay.to(port + GRPC_OFFSET));
        }
    }

    /**
     * Takes the scratch folder and the HTTP ports of the nodes. Runs until a signal ends the JVM.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Integer> ports = Stream.of(arguments).skip(1).map(Integer::valueOf).toList();
        new DemoKeys(Path.of(arguments[0]), ports).run();
    }

    private void run() throws IOException, InterruptedException {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> nodes.forEach(DemoNode::cancelStart)));
        Shop.open(relays, nodes.stream().map(node -> node.port() + GRPC_OFFSET).toList(), counts);
        Thread.ofPlatform().daemon().start(this::readKeys);
        while (true) {
            refresh();
            Character key = keys.poll(REFRESH.toMillis(), TimeUnit.MILLISECONDS);
            if (key != null) {
                switch (Character.toLowerCase(key)) {
                    case 'k' -> killLeader();
                    case 'c' -> cut();
                    case 'r' -> repair();
                    default -> line.repeat();
                }
            }
        }
    }

    private void readKeys() {
        try {
            for (int key = System.in.read(); key >= 0; key = System.in.read()) {
                keys.put((char) key);
            }
        } catch (IOException _) {
            // The demo goes on without keys, as it does at the end of the input.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a running election, so that two quick presses of the key kill two leaders. */
    private void killLeader() throws IOException, InterruptedException {
        long end = System.nanoTime() + ELECTION_MAX.toNanos();
        refresh();
        while (leader().isEmpty() && hasMajority() && System.nanoTime() - end < 0) {
            pause();
        }
        Optional<DemoNode> leader = leader().map(DemoNode.Status::node);
        if (leader.isEmpty()) {
            line.tell(new Phrase("There is no leader to kill. Press r to repair the cluster."));
            return;
        }
        leader.get().kill();
        line.tell(
                new Phrase("Killed the leader on port {port}.").with("port", leader.get().port()));
        while (leader.get().isRunning()) {
            pause();
        }
    }

    private void cut() {
        relays.forEach(Relay::cut);
        line.tell(
                new Phrase(
                        "The providers are cut off from the registry, but the consumers are not."
                                + " The nodes will notice it within half a minute."));
    }

    private void repair() throws IOException, InterruptedException {
        line.tell(new Phrase("Reconnecting the providers, and starting any dead nodes ..."));
        relays.forEach(Relay::repair);
        for (DemoNode node : nodes) {
            node.start();
        }
        while (nodes.stream().anyMatch(DemoNode::isStarting)) {
            pause();
        }
    }

    private void pause() throws InterruptedException {
        Thread.sleep(REFRESH);
        refresh();
    }

    private void refresh() {
        answering = nodes.stream().flatMap(node -> node.status().stream()).toList();
        if (hasMajority()) {
            hasExplained = false;
        } else if (!hasExplained) {
            withRole("CANDIDATE").map(DemoNode.Status::node).ifPresent(this::explain);
        }
        List<Phrase> state = new ArrayList<>();
        state.add(leader().map(DemoKeys::describe).orElse(new Phrase("no leader")));
        state.add(
                new Phrase("{up}/{all} nodes")
                        .with("up", answering.size())
                        .with("all", nodes.size()));
        // A starting node votes before it answers status requests. So the line can show a leader
        // while only one node is up.
        List<DemoNode> up = answering.stream().map(DemoNode.Status::node).toList();
        long starting = nodes.stream().filter(one -> one.isStarting() && !up.contains(one)).count();
        if (starting > 0) {
            state.add(new Phrase("{count} starting").with("count", starting));
        }
        if (relays.getFirst().isCut()) {
            state.add(describeCut());
        }
        line.show(
                state,
                new Phrase("calls: {succeeded} ok, {failed} failed")
                        .with("succeeded", counts.succeeded().sum())
                        .with("failed", counts.failed().sum()));
    }

    /** Counts the unconfirmed instances, as soon as the nodes have noticed the cut. */
    private Phrase describeCut() {
        List<JsonObject> services =
                answering.stream()
                        .limit(1)
                        .flatMap(status -> status.node().services().stream())
                        .filter(service -> Shop.provides(service.text("serviceName", "")))
                        .toList();
        long listed = services.stream().mapToLong(one -> one.number("instanceCount", 0)).sum();
        long kept = services.stream().mapToLong(one -> one.number("unconfirmedCount", 0)).sum();
        boolean isNoticed = !services.isEmpty() && (kept > 0 || listed < Shop.PROVIDERS);
        return isNoticed
                ? new Phrase("{all} cut off, {kept} kept")
                        .with("all", Shop.PROVIDERS)
                        .with("kept", kept)
                : new Phrase("providers cut off");
    }

    private static Phrase describe(DemoNode.Status leader) {
        return new Phrase("leader {port}, term {term}")
                .with("port", leader.node().port())
                .with("term", leader.term());
    }

    private void explain(DemoNode last) {
        Optional<Phrase> reason = last.refusal();
        if (reason.isPresent()) {
            line.tell(
                    new Phrase("The node on port {port} stays a candidate: {reason}")
                            .with("port", last.port())
                            .with("reason", reason.get()));
            hasExplained = true;
        }
    }

    private boolean hasMajority() {
        return answering.size() > nodes.size() / 2;
    }

    private Optional<DemoNode.Status> leader() {
        return withRole("LEADER");
    }

    private Optional<DemoNode.Status> withRole(String role) {
        return answering.stream()
                .filter(status -> status.role().equals(role))
                .max(Comparator.comparingLong(DemoNode.Status::term));
    }
}
