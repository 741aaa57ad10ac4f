package dev.pharos.server.cli.change;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The options that make a command wait until the listeners have received its change. */
public final class WaitOptions {
    private static final int DEFAULT_SECONDS = 30;

    @Option(
            names = "--wait",
            description =
                    "Wait until all listeners have received the change. After a timeout, list the"
                            + " listeners that are not up to date, and exit with 1.")
    private boolean waits;

    private Optional<Duration> timeout = Optional.empty();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "The maximum time to wait (default: 30). Implies --wait.")
    void timeout(int seconds) {
        timeout = Optional.of(Duration.ofSeconds(Math.max(0, seconds)));
    }

    public boolean isWanted() {
        return waits || timeout.isPresent();
    }

    /**
     * Rejects {@code --wait} if the command publishes nothing. If the option were ignored, a script
     * could take exit code 0 as proof that the clients have received a change.
     */
    public void requirePublication(boolean publishes, Phrase otherwise) throws IOException {
        if (isWanted() && !publishes) {
            throw new PhrasedException(
                    new Phrase("--wait cannot be used here, because {reason}")
                            .with("reason", otherwise));
        }
    }

    /**
     * Checks that the node supports {@code --wait}, if that option is given. Fails if the node is
     * too old or requires a login. Call this before publishing.
     */
    public void requireSupport(OpsClient ops, ConfigKey key) throws IOException {
        if (isWanted()) {
            ops.read("/config/delivery", OpsClient.parameters(key));
        }
    }

    /**
     * Prints the result of the command, and returns the exit code. With {@code --wait}, it first
     * waits until the listeners have the change.
     *
     * @param members a callback that adds the result of the command to the output of {@code --json}
     */
    public int finish(DeliveryWait wait, OutputFormat format, Consumer<JsonWriter> members) {
        if (!isWanted()) {
            format.result(members);
            return 0;
        }
        DeliveryWait.Result result =
                wait.await(timeout.orElse(Duration.ofSeconds(DEFAULT_SECONDS)), format::note);
        Consumer<Phrase> lines = result.failure().isPresent() ? format::note : format::line;
        if (result.failure().isPresent()) {
            format.note(
                    new Phrase("pharos: the change was made and is not undone, but {reason}")
                            .with("reason", result.failure().get()));
        }
        result.delivery().map(DeliveryWait::describe).orElse(List.of()).forEach(lines);
        result.delivery().map(DeliveryWait::warnings).orElse(List.of()).forEach(format::note);
        if (!wait.isForAll()) {
            result.delivery().stream()
                    .flatMap(one -> one.grays().stream())
                    .forEach(gray -> GrayDoubts.describe(gray).forEach(format::note));
        }
        format.result(
                json -> {
                    members.accept(json);
                    json.flag("delivered", result.failure().isEmpty());
                    result.delivery().ifPresent(one -> json.message("delivery", one));
                });
        return result.failure().isPresent() ? ExitCodes.NEGATIVE : 0;
    }

    /**
     * Waits for the listeners of a request that was published or released as a gray release, and
     * returns the exit code.
     */
    public int finish(NodeCommand command, RequestSummary request, Consumer<JsonWriter> members)
            throws IOException {
        return finish(DeliveryWait.ofRequest(command.ops(), request), command, members);
    }
}
