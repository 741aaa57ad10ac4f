package dev.pharos.server.cli.admin;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pharos.core.encryption.EncryptionView.Phase;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.encryption.EncryptionEndpoints.Encryption;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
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

/**
 * The command {@code encryption}, which creates keys and encrypts or decrypts the stored
 * configurations.
 */
@Command(
        name = "encryption",
        description =
                "Manage the encryption of stored configurations. Only configurations whose data ID"
                        + " has the prefix cipher- are encrypted.",
        footer = {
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

    /**
     * The option that limits how long a command waits until the stored configurations are encrypted
     * or decrypted.
     */
    static final class Timeout {
        @Option(
                names = "--timeout",
                paramLabel = "SECONDS",
                description =
                        "The maximum time to wait (default: 600). After a timeout, the nodes"
                                + " continue to encrypt or decrypt in the background.")
        private int seconds = 600;
    }

    @Command(
            name = "new-key",
            description = "Add a new key to a key file. The file is created if it does not exist.",
            footer = "  pharos encryption new-key conf/keys")
    void newKey(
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
        format.line(new Phrase("added the key {key} to {file}").with("key", id).with("file", file));
        format.line(
                new Phrase(
                        "- Keep a copy of this file, separate from your backups. If you lose the"
                                + " key, you cannot read the encrypted configurations."));
        format.line(
                new Phrase(
                        "- Copy this file to every node and set pharos.encryption.key-file to its"
                                + " path. Then run pharos encryption start."));
        format.result(json -> json.text("key", id));
    }

    /**
     * Appends the text to the file, or creates the file. Appending keeps the existing keys, the
     * owner and the permissions of the file.
     */
    private static void append(Path file, String text) throws IOException {
        if (Files.exists(file)) {
            Files.writeString(file, text, StandardOpenOption.APPEND, StandardOpenOption.SYNC);
        } else {
            Path whole = file.toAbsolutePath();
            if (!Files.isDirectory(whole.resolveSibling(""))) {
                throw new PhrasedException(
                        new Phrase("the folder of {file} does not exist").with("file", file));
            }
            AtomicFile.write(
                    whole.resolveSibling(""), String.valueOf(whole.getFileName()), text.strip());
        }
    }

    private static List<String> requireKeys(Path file) throws IOException {
        KeyFile keys = new KeyFile(Optional.of(file));
        keys.read();
        if (keys.problem().isPresent()) {
            throw new PhrasedException(
                    new Phrase(
                                    "no key was added, because there is a problem with the key file"
                                            + " {problem}")
                            .with("problem", keys.problem().get()));
        }
        return keys.ids();
    }

    @Command(
            description =
                    "Show whether the configurations named cipher-* are encrypted. While they are"
                            + " being encrypted or decrypted, show the progress.",
            footer = "  pharos encryption status --json")
    int status(@Mixin NodeCommand command) throws IOException {
        return report(read(command), command);
    }

    @Command(
            aliases = "rotate",
            description =
                    "Encrypt the configurations named cipher-* and their history, using the last"
                            + " key in the key file. Run this command again after you add a key.",
            footer = "  pharos encryption start")
    int start(@Mixin NodeCommand command, @Mixin Timeout timeout) throws IOException {

        Encryption begun = begin(command, "PUT", Map.of());
        if (begun.database()) {
            command.note(
                    new Phrase(
                                    "pharos: warning: a Nacos server that uses the same tables"
                                            + " cannot decrypt the configurations named cipher-*,"
                                            + " so its clients get encrypted text. To decrypt them"
                                            + " again, run {command}")
                            .with("command", command.suggest("encryption stop")));
        }
        int status = report(awaitEnd(command, begun, timeout), command);
        command.line(
                begun.database()
                        ? new Phrase(
                                "These were not converted: earlier backups and exports, files in"
                                        + " the set-aside folders of the nodes, and the database's"
                                        + " own logs and dumps.")
                        : new Phrase(
                                "These were not converted: earlier backups and exports, files in"
                                        + " the set-aside folders of the nodes."));
        return status;
    }

    @Command(
            description =
                    "Decrypt the configurations named cipher-* and their history, and store them as"
                            + " plain text again.",
            footer = "  pharos encryption stop")
    int stop(
            @Mixin NodeCommand command,
            @Mixin Timeout timeout,
            @Option(
                            names = "--force",
                            description =
                                    "Go on even if a link then sends the secrets that it holds"
                                            + " back.")
                    boolean isForced)
            throws IOException {

        Encryption begun = begin(command, "DELETE", isForced ? Map.of("force", "true") : Map.of());
        return report(awaitEnd(command, begun, timeout), command);
    }

    private static Encryption awaitEnd(NodeCommand command, Encryption begun, Timeout timeout)
            throws IOException {
        long sinceNanos = System.nanoTime();
        Encryption now = begun;
        Phrase shown = Phrase.EMPTY;
        while (now.isUnderWay()
                && System.nanoTime() - sinceNanos < Duration.ofSeconds(timeout.seconds).toNanos()) {
            Phrase trouble = now.trouble();
            Phrase end = trouble.isEmpty() ? new Phrase(" ...") : new Phrase(": ").plus(trouble);
            Phrase step = step(now).plus(end);
            if (!step.equals(shown)) {
                command.note(step);
                shown = step;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
            now = readThroughElection(command);
        }
        if (!now.key().equals(begun.key())) {
            throw new PhrasedException(
                    new Phrase(
                                    "this command stopped waiting, because somebody has started or"
                                            + " stopped encryption in the meantime; to see the"
                                            + " current state, run {command}")
                            .with("command", command.suggest(STATUS)));
        }
        return now;
    }

    private static Encryption readThroughElection(NodeCommand command) throws IOException {
        long sinceNanos = System.nanoTime();
        while (true) {
            try {
                return read(command);
            } catch (IOException e) {
                if (System.nanoTime() - sinceNanos > ELECTION_MAX.toNanos()) {
                    throw new PhrasedException(
                            new Phrase(
                                            "the node has stopped answering, but the encryption or"
                                                    + " decryption continues in the background; see"
                                                    + " {command}: {reason}")
                                    .with("command", command.suggest(STATUS))
                                    .with("reason", Phrase.messageOf(e)),
                            e);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private static Encryption read(NodeCommand command) throws IOException {
        return command.ops().read(PATH, Map.of()).as(Encryption.class);
    }

    private static Encryption begin(NodeCommand command, String method, Map<String, String> form)
            throws IOException {
        return command.ops().call(method, PATH, form, STATUS).as(Encryption.class);
    }

    private static Phrase step(Encryption status) {
        return status.phase() == Phase.CONVERTING
                ? new Phrase("converting the stored configurations")
                : new Phrase(
                        "erasing the old copies of these configurations from logs and snapshots");
    }

    private static int report(Encryption status, OutputFormat format) {
        String key = status.key();
        Phrase form =
                key.isEmpty()
                        ? new Phrase("stored as plain text")
                        : new Phrase("encrypted with the key {key}").with("key", key);
        Phrase trouble = status.trouble();
        if (status.isUnderWay()) {
            format.line(
                    new Phrase(
                                    "new configurations named cipher-* are {form}. The work on the"
                                            + " existing configurations is NOT finished yet: the"
                                            + " nodes are {step}")
                            .with("form", form)
                            .with("step", step(status)));
            for (String node : status.waitingFor()) {
                format.line(
                        new Phrase(
                                        "- waiting for {node}; if that node is running, its log"
                                                + " shows the reason")
                                .with("node", node));
            }
        } else {
            format.line(
                    trouble.isEmpty()
                            ? new Phrase("cipher- configurations are {form}").with("form", form)
                            : new Phrase("NOT all cipher- configurations are {form}")
                                    .with("form", form));
        }
        if (!trouble.isEmpty()) {
            format.line(Phrase.of("- ").plus(trouble));
        }
        List<String> keys = status.keys();
        if (!key.isEmpty() && keys.contains(key) && !keys.getLast().equals(key)) {
            format.line(
                    new Phrase(
                                    "- the newer key {key} is not in use; run pharos encryption"
                                            + " start to switch to it")
                            .with("key", keys.getLast()));
        }
        boolean lacksKey = !key.isEmpty() && !keys.contains(key);
        if (lacksKey) {
            String setting = SettingKeys.ENCRYPTION_KEY_FILE.name();
            var missing =
                    new FindingException(FindingKind.KEY_MISSING.at(setting).with("key", key));
            format.line(Phrase.of("- ").plus(missing.phrase()));
        }
        format.result(json -> json.members(status));
        return status.isUnderWay() || !trouble.isEmpty() || lacksKey ? ExitCodes.NEGATIVE : 0;
    }
}
