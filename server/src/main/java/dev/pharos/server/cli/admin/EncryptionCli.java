package dev.pharos.server.cli.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.service.encryption.KeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code encryption}: makes keys, and encrypts or decrypts what is stored. */
@Command(
        name = "encryption",
        description = "Encrypt the configurations named cipher-* where they are stored.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  pharos encryption new-key conf/keys",
            "  pharos encryption start",
            "  pharos encryption status",
            "  pharos encryption stop"
        })
public final class EncryptionCli {
    private static final String PATH = "/encryption";
    private static final String STATUS = "encryption status";
    private static final Duration PAUSE = Duration.ofMillis(250);

    private static final Duration ELECTION_MAX = Duration.ofSeconds(10);

    /** Time for which to wait for a conversion. */
    static final class Timeout {
        @Option(
                names = "--timeout",
                paramLabel = "SECONDS",
                description = "Wait at most so long (600); the nodes go on in any case.")
        private int seconds = 600;
    }

    @Command(
            name = "new-key",
            description = "Add a new key to a file, which is created if necessary.",
            footer = {"", "Examples:", "  pharos encryption new-key conf/keys"})
    int newKey(
            @Mixin OutputFormat format,
            @Parameters(paramLabel = "FILE", description = "The key file.") Path file)
            throws IOException {
        String before = "";
        if (Files.exists(file)) {
            requireKeys(file);
            before = Files.readString(file, ISO_8859_1).endsWith("\n") ? "" : "\n";
        }
        append(file, before + KeyFile.newKey() + "\n");
        String id = requireKeys(file).getLast();
        format.line("added the key " + id + " to " + file);
        format.line(
                "- Keep a copy apart from the backups: without the key, what it has"
                        + " encrypted is lost.");
        format.line(
                "- Give all nodes this file as pharos.encryption.key-file, then run pharos"
                        + " encryption start.");
        format.result(json -> json.text("key", id));
        return 0;
    }

    /** Adds to the file, so that its keys, its owner and its rights stay as they are. */
    private static void append(Path file, String text) throws IOException {
        if (Files.exists(file)) {
            Files.writeString(file, text, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
        } else {
            Path whole = file.toAbsolutePath();
            if (!Files.isDirectory(whole.resolveSibling(""))) {
                throw new IOException("the folder of " + file + " does not exist");
            }
            AtomicFile.writeSecret(
                    whole.resolveSibling(""), String.valueOf(whole.getFileName()), text.strip());
        }
    }

    private static List<String> requireKeys(Path file) throws IOException {
        KeyFile keys = new KeyFile(Optional.of(file));
        keys.read();
        if (keys.problem().isPresent()) {
            throw new IOException("no key was added to " + keys.problem().get());
        }
        return keys.ids();
    }

    @Command(
            description = "Show whether they are encrypted, and how far a conversion is.",
            footer = {"", "Examples:", "  pharos encryption status --json"})
    int status(@Mixin NodeCommand command) throws IOException {
        return report(command.ops().read(PATH, Map.of()), command);
    }

    @Command(
            aliases = "rotate",
            description =
                    "Encrypt them with the last key of the file, with their history; again"
                            + " for each new key.",
            footer = {"", "Examples:", "  pharos encryption start"})
    int start(@Mixin NodeCommand command, @Mixin Timeout timeout) throws IOException {
        OpsClient ops = command.ops();
        JsonObject begun = ops.change("PUT", PATH, Map.of(), STATUS).object("data").orElseThrow();
        if (begun.flag("database", false)) {
            command.note(
                    "pharos: warning: a Nacos on the same tables cannot read these"
                            + " configurations, and gives its clients cipher text; "
                            + ops.command("encryption stop")
                            + " decrypts them");
        }
        int status = report(awaitEnd(ops, begun, timeout, command), command);
        command.line(
                "Not converted: earlier backups and exports, files that a node has set aside"
                        + (begun.flag("database", false)
                                ? ", and the database's own logs and dumps."
                                : "."));
        return status;
    }

    @Command(
            description = "Store them in clear again, with their history.",
            footer = {"", "Examples:", "  pharos encryption stop"})
    int stop(@Mixin NodeCommand command, @Mixin Timeout timeout) throws IOException {
        OpsClient ops = command.ops();
        JsonObject begun =
                ops.change("DELETE", PATH, Map.of(), STATUS).object("data").orElseThrow();
        return report(awaitEnd(ops, begun, timeout, command), command);
    }

    private static JsonObject awaitEnd(
            OpsClient ops, JsonObject begun, Timeout timeout, OutputFormat format)
            throws IOException {
        long sinceNanos = System.nanoTime();
        JsonObject now = begun;
        String shown = "";
        while (isUnderWay(now)
                && System.nanoTime() - sinceNanos < Duration.ofSeconds(timeout.seconds).toNanos()) {
            String step =
                    step(now)
                            + now.text("trouble")
                                    .filter(text -> !text.isEmpty())
                                    .map(text -> ": " + text)
                                    .orElse(" ...");
            if (!step.equals(shown)) {
                format.note(step);
                shown = step;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
            now = readThroughElection(ops);
        }
        if (!now.text("key").equals(begun.text("key"))) {
            throw new IOException("another command has taken over; see " + ops.command(STATUS));
        }
        return now;
    }

    private static JsonObject readThroughElection(OpsClient ops) throws IOException {
        long sinceNanos = System.nanoTime();
        while (true) {
            try {
                return ops.read(PATH, Map.of());
            } catch (IOException e) {
                if (System.nanoTime() - sinceNanos > ELECTION_MAX.toNanos()) {
                    throw new IOException(
                            "the conversion has begun, and the nodes go on with it; see "
                                    + ops.command(STATUS)
                                    + ": "
                                    + e.getMessage(),
                            e);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private static boolean isUnderWay(JsonObject status) {
        return status.text("phase", "").matches("CONVERTING|ERASING");
    }

    private static String step(JsonObject status) {
        return status.text("phase", "").equals("CONVERTING")
                ? "converting what is stored"
                : "erasing the former form from logs and snapshots";
    }

    private static int report(JsonObject status, OutputFormat format) {
        String key = status.text("key", "");
        String form = key.isEmpty() ? "stored in clear" : "encrypted with the key " + key;
        String trouble = status.text("trouble", "");
        if (isUnderWay(status)) {
            format.line(
                    "new cipher- configurations are " + form + "; NOT finished: " + step(status));
            status.texts("waitingFor")
                    .forEach(
                            node ->
                                    format.line(
                                            "- waiting for "
                                                    + node
                                                    + "; its log says why, if it runs"));
        } else {
            format.line(
                    (trouble.isEmpty() ? "" : "NOT all ") + "cipher- configurations are " + form);
        }
        if (!trouble.isEmpty()) {
            format.line("- " + trouble);
        }
        List<String> keys = status.texts("keys");
        if (!key.isEmpty() && keys.contains(key) && !keys.getLast().equals(key)) {
            format.line(
                    "- the newer key "
                            + keys.getLast()
                            + " is not in use; pharos encryption start changes to it");
        }
        format.result(json -> json.members(status));
        return isUnderWay(status) || !trouble.isEmpty() ? ExitCodes.NEGATIVE : 0;
    }
}
