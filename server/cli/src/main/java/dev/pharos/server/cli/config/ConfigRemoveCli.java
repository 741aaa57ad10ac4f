package dev.pharos.server.cli.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.review.Edit;
import dev.pharos.server.api.review.RequestSummary;
import dev.pharos.server.cli.change.ConfigOptions;
import dev.pharos.server.cli.change.GrayWarnings;
import dev.pharos.server.cli.change.RequestText;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.change.WaitOptions;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code config remove}. It removes a configuration through a change request, so that
 * the removal can be rolled back.
 */
@Command(
        name = "remove",
        description =
                "Remove a configuration. You can undo the removal with pharos request rollback.",
        footer = {
            "  pharos config remove old.yaml --group shop",
            "  pharos config remove old.yaml --namespace prod --request 'Not used any more'"
        })
final class ConfigRemoveCli implements Callable<Integer> {
    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ConfigOptions options = new ConfigOptions();
    @Mixin private WaitOptions waiting = new WaitOptions();

    @Option(
            names = "--request",
            paramLabel = "NOTE",
            description =
                    "Create a change request with this note, instead of removing the configuration"
                            + " now.")
    private Optional<String> request = Optional.empty();

    @Override
    public Integer call() throws IOException {
        waiting.requirePublication(request.isEmpty(), new Phrase("--request publishes nothing"));
        OpsClient ops = command.ops();
        ConfigKey key = options.key();
        Optional<ConfigContent> found = new StoredConfigs(ops).find(key);
        if (found.isEmpty()) {
            return ConfigCli.missing(command, options);
        }
        List<Edit> edits = List.of(Edit.removal(key).basedOn(found.get().md5()));
        List<Phrase> ending = new GrayWarnings(command).ofRemovals(key.namespace(), Set.of(key));
        RequestSummary made;
        if (request.isPresent()) {
            made = ops.propose(key.namespace(), request.get(), edits, Map.of());
            new RequestText(command, made).printCreated();
        } else {
            ops.requireUnprotected(key.namespace(), new Phrase("add --request NOTE"));
            Phrase gone = new Phrase("{name} has just been removed by somebody else");
            made =
                    ops.publish(key.namespace(), "Remove " + Words.name(key), edits, Map.of())
                            .orElseThrow(() -> new PhrasedException(gone.with("name", options)));
            Phrase done =
                    new Phrase("removed {name} with request {id}")
                            .with("name", options)
                            .with("id", made.id());
            new RequestText(command, made).print(done);
        }
        ending.forEach(command::note);
        return waiting.finish(command, made, json -> json.message("request", made));
    }
}
