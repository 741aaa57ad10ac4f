package dev.pharos.server.cli.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.SyntaxProblem;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.console.ConsoleConfigEndpoints.GrayVersion;
import dev.pharos.server.cli.change.ConfigOptions;
import dev.pharos.server.cli.change.ContentFile;
import dev.pharos.server.cli.change.DeliveryWait;
import dev.pharos.server.cli.change.GrayDoubts;
import dev.pharos.server.cli.change.GrayOptions;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.LineDiff;
import dev.pharos.server.cli.change.RequestText;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.change.WaitOptions;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.GrayClients;
import dev.pharos.server.service.config.edit.ConfigTypes;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code config gray}, which starts, shows, widens, promotes and stops the gray release
 * of one configuration.
 */
@Command(
        name = "gray",
        description = {
            "Release a new content to selected clients first (a gray release). Later you can add"
                    + " more clients, publish the content for all clients, or stop the release.",
            "Without options, this command shows the gray releases. In a protected namespace, use"
                    + " pharos request gray instead."
        },
        footer = {
            "  pharos config gray app.yaml new.yaml --address 10.0.0.5",
            "  pharos config gray app.yaml --percent 25 --wait      change the clients",
            "  pharos config gray app.yaml                          show the gray release",
            "  pharos config gray app.yaml --promote                publish for all clients",
            "  pharos config gray app.yaml --stop"
        })
final class ConfigGrayCli implements Callable<Integer> {
    private static final String GRAY = "/config/gray";

    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ConfigOptions options = new ConfigOptions();
    @Mixin private ContentFile content = new ContentFile();
    @Mixin private GrayOptions gray = new GrayOptions();
    @Mixin private WaitOptions waiting = new WaitOptions();

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "The file with the new content. Without a file, the gray release keeps its"
                            + " current content.")
    private Path file = Path.of("");

    @Option(
            names = "--promote",
            description = "Publish the gray content for all clients, and end the gray release.")
    private boolean promotes;

    @Option(
            names = "--force",
            description =
                    "Accept a FILE that has syntax errors. With --promote: publish the gray content"
                            + " even if the main version has changed since the gray release began.")
    private boolean isForced;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            description = "Promote or stop the gray release that selects its clients by this tag.")
    private Optional<String> tag = Optional.empty();

    @Override
    public Integer call() throws IOException {
        Map<String, String> rule = gray.rule();
        boolean ends = promotes || gray.stops();
        if (promotes && (gray.stops() || !rule.isEmpty())) {
            throw new PhrasedException(
                    new Phrase(
                            "--promote cannot be used together with --percent, --address or"
                                    + " --stop"));
        }
        if (hasFile() && rule.isEmpty()) {
            throw new PhrasedException(
                    new Phrase(
                                    "no clients are selected for {file} (expected: --percent N or"
                                            + " --address IP)")
                            .with("file", file));
        }
        if (tag.isPresent() && !ends) {
            throw new PhrasedException(new Phrase("--tag needs --promote or --stop"));
        }
        waiting.requirePublication(
                ends || !rule.isEmpty(),
                new Phrase("with these options, the command only shows the gray releases"));
        OpsClient ops = command.ops();
        Map<String, String> form = OpsClient.parameters(options.key());
        if (!ends && rule.isEmpty()) {
            return show(ops);
        }
        form.putAll(rule);
        tag.ifPresent(name -> form.put("name", "tag_" + name));
        if (!hasFile() && !exists(ops)) {
            Phrase toEnd =
                    new Phrase("pharos: {name} has no such gray release (see {command})")
                            .with("name", options)
                            .with("command", command.suggest(words()));
            Phrase toWiden =
                    new Phrase("pharos: {name} has no such gray release (add a FILE to start one)")
                            .with("name", options);
            return command.negative(ends ? toEnd : toWiden);
        }
        if (!gray.stops()) {
            ops.requireUnprotected(
                    options.key().namespace(),
                    new Phrase("use config put --request NOTE, then request gray"));
        }
        DeliveryWait wait = DeliveryWait.ofListeners(ops, options.key());
        if (gray.stops()) {
            stop(ops, form);
        } else if (promotes) {
            wait = promote(ops, form).orElse(wait);
        } else {
            release(ops, form);
        }
        String done = promotes ? "promoted" : gray.stops() ? "stopped" : "released";
        return waiting.finish(wait, command, json -> json.text("gray", done));
    }

    /** Publishes the gray content. With {@code --wait}, returns the wait for that content. */
    private Optional<DeliveryWait> promote(OpsClient ops, Map<String, String> form)
            throws IOException {
        form.put("force", String.valueOf(isForced));
        new GrayDoubts(command).print(options.key(), name()::equals);
        ops.change("POST", GRAY + "/promote", form, words());
        command.line(
                new Phrase("published the gray release of {name} for all clients")
                        .with("name", options));
        new GrayWarnings(command).print(options.key());
        Optional<ConfigContent> promoted =
                waiting.isWanted() ? new StoredConfigs(ops).find(options.key()) : Optional.empty();
        return promoted.map(one -> DeliveryWait.ofConfig(ops, options.key(), one.md5()));
    }

    private boolean exists(OpsClient ops) throws IOException {

        return ops.grayVersions(options.key()).stream()
                .anyMatch(one -> one.selection().name().equals(name()));
    }

    private void stop(OpsClient ops, Map<String, String> form) throws IOException {
        ops.change("DELETE", GRAY, form, words());
        command.line(new Phrase("stopped the gray release of {name}").with("name", options));
        if (new StoredConfigs(ops).find(options.key()).isEmpty()) {
            command.note(
                    new Phrase(
                            "pharos: warning: the configuration has no main version, so the clients"
                                    + " of the stopped gray release now get no content"));
        }
        new GrayWarnings(command).print(options.key());
    }

    private void release(OpsClient ops, Map<String, String> form) throws IOException {
        if (hasFile()) {
            String text = content.read(file);
            Optional<ConfigContent> published = new StoredConfigs(ops).find(options.key());
            String type = published.map(ConfigContent::type).orElse("");
            Optional<SyntaxProblem> problem =
                    ConfigTypes.check(options.key(), ConfigContent.of(text, type, ""));
            if (problem.isPresent() && !isForced) {
                throw new PhrasedException(
                        new Phrase(
                                        "the gray release was not published: {problem} (add --force"
                                                + " to publish it anyway)")
                                .with(
                                        "problem",
                                        ContentFile.syntaxError(Phrase.of(file), problem.get())));
            }
            if (published.isEmpty()) {
                command.note(
                        new Phrase(
                                        "pharos: warning: there is no configuration {name} yet, so"
                                                + " clients outside the gray release get no"
                                                + " content")
                                .with("name", options));
            }
            new StoredConfigs(ops).warnUnlessCreated(options.key().namespace(), command);
            form.put("content", text);
        }
        ops.change("PUT", GRAY, form, words());
        command.line(
                new Phrase("released {name} to {clients}")
                        .with("name", options)
                        .with("clients", gray.clients()));
        printNext(false);
    }

    private int show(OpsClient ops) throws IOException {
        List<GrayVersion> releases = ops.grayVersions(options.key());
        command.result(json -> json.message("grays", releases));
        if (releases.isEmpty()) {
            command.line(
                    new Phrase(
                                    "{name} has no gray release (to start one, give a FILE and"
                                            + " either --percent N or --address IP)")
                            .with("name", options));
            return ExitCodes.NEGATIVE;
        }
        String published = new StoredConfigs(ops).text(options.key());
        for (GrayVersion one : releases) {
            GrayClients rule = one.selection().clients();
            Phrase clients =
                    rule.kind() == GrayClients.Kind.TAG
                            ? Phrase.of("--tag " + rule.rule())
                            : RequestText.rule(rule.rule());
            command.line(
                    new Phrase("=== for {clients}, since {time}")
                            .with("clients", clients)
                            .with("time", Words.time(one.modifyTime())));
            LineDiff.between(published, one.content()).forEach(command::line);
        }
        new GrayDoubts(command).print(options.key(), _ -> true);
        printNext(ops.needsApproval(options.key().namespace()));
        return 0;
    }

    private void printNext(boolean needsApproval) {
        String own = words();
        List<String> steps =
                needsApproval
                        ? List.of(
                                "request gray ID --percent N",
                                "request publish ID",
                                own + " --stop")
                        : List.of(own + " --percent N", own + " --promote", own + " --stop");
        command.line(new Phrase("Next:"));
        steps.forEach(step -> command.line("  " + command.suggest(step)));
    }

    private boolean hasFile() {
        return !file.toString().isEmpty();
    }

    private String name() {
        return tag.map(one -> "tag_" + one).orElse("beta");
    }

    private String words() {
        return Words.grayCommand(options.key());
    }
}
