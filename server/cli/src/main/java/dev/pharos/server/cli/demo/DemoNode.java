package dev.pharos.server.cli.demo;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.folder.DataFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node of the demo, in the folder that {@code bin/demo.sh} has made for it. */
final class DemoNode {
    private static final Pattern PID = Pattern.compile("^pid (\\d+)");

    /** What a node reports about itself. */
    record Status(DemoNode node, String role, long term) {}

    private final Path home;
    private final Path data;
    private final int port;
    private Optional<Process> startScript = Optional.empty();
    private boolean isEnding;

    DemoNode(Path scratch, int port) {
        this.home = scratch.resolve(String.valueOf(port));
        this.data = home.resolve("data");
        this.port = port;
    }

    int port() {
        return port;
    }

    /** Returns the role and the term, or empty if the node does not answer. */
    Optional<Status> status() {
        return ask("/v1/core/cluster/nodes").objects("data").stream()
                .filter(member -> member.integer("port", 0) == port)
                .findFirst()
                .flatMap(member -> member.object("extendInfo"))
                .map(own -> new Status(this, own.text("role", ""), own.number("term", 0)));
    }

    /** Returns why the node refuses durable writes. */
    Optional<Phrase> refusal() {
        return ask("/actuator/health/durable")
                .object("details")
                .filter(details -> details.has("cause"))
                .map(details -> details.phrase("cause"));
    }

    /** Returns the services of the default group, with the numbers of their instances. */
    List<JsonObject> services() {
        return ask(
                        "/v3/console/ops/service/list",
                        Map.of("group", "^DEFAULT_GROUP$", "pageSize", "500"))
                .object("data")
                .orElse(JsonObject.EMPTY)
                .objects("pageItems");
    }

    private JsonObject ask(String path) {
        return ask(path, Map.of());
    }

    private JsonObject ask(String path, Map<String, String> query) {
        try {
            String body = NodeCommand.localClient(data).find(path, query).body();
            return body.startsWith("{") ? Json.parse(body) : JsonObject.EMPTY;
        } catch (IOException _) {
            return JsonObject.EMPTY;
        }
    }

    boolean isRunning() throws IOException {
        return DataFolder.runningNodeNote(data).isPresent();
    }

    /** Sends SIGKILL to the process that holds the lock of the data folder. */
    void kill() throws IOException {
        Matcher pid = PID.matcher(DataFolder.runningNodeNote(data).orElse(""));
        if (pid.find()) {
            ProcessHandle.of(Long.parseLong(pid.group(1)))
                    .ifPresent(ProcessHandle::destroyForcibly);
        }
    }

    /**
     * Runs the start script unless the node is running. The script prints the reason of a failure.
     */
    synchronized void start() throws IOException {
        if (!isEnding && !isRunning()) {
            startScript =
                    Optional.of(
                            new ProcessBuilder("sh", home.resolve("bin/startup.sh").toString())
                                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                                    .start());
        }
    }

    synchronized boolean isStarting() {
        return startScript.filter(Process::isAlive).isPresent();
    }

    /**
     * Cancels a start, because the clean-up finds only nodes that have locked their data folder.
     */
    synchronized void cancelStart() {
        isEnding = true;
        if (startScript.isPresent()) {
            startScript.get().destroy();
            startScript.get().onExit().join();
        }
    }
}
