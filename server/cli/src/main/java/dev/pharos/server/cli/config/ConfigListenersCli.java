package dev.pharos.server.cli.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.console.ConsoleConfigEndpoints.GrayVersion;
import dev.pharos.server.cli.change.ConfigOptions;
import dev.pharos.server.cli.change.DeliveryWait;
import dev.pharos.server.cli.change.GrayDoubts;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.config.ConfigListener;
import dev.pharos.server.service.effect.DeliveryService.Delivery;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The command {@code config listeners}, which lists the listeners of a configuration and shows
 * which of them are not up to date.
 */
@Command(
        name = "listeners",
        description = {
            "List the listeners of a configuration on all nodes, and show which of them are not up"
                    + " to date.",
            "The exit code is 1 if a listener is not up to date, or if a node does not answer."
        },
        footer = "  pharos config listeners app.yaml --group shop")
final class ConfigListenersCli implements Callable<Integer> {

    @Mixin private NodeCommand command = new NodeCommand();
    @Mixin private ConfigOptions options = new ConfigOptions();

    @Override
    public Integer call() throws IOException {
        OpsClient ops = command.ops();
        Map<String, String> query = OpsClient.parameters(options.key());
        Delivery delivery = ops.read("/config/delivery", query).as(Delivery.class);
        Optional<String> md5 = new StoredConfigs(ops).find(options.key()).map(ConfigContent::md5);
        if (md5.isEmpty()) {
            command.note(
                    new Phrase("pharos: there is no configuration {name}").with("name", options));
        }
        List<ConfigListener> listeners =
                ops.forConsole()
                        .pages("/config/listeners", query, Integer.MAX_VALUE, ConfigListener.class);
        if (!listeners.isEmpty()) {
            List<String> grays =
                    ops.grayVersions(options.key()).stream().map(GrayVersion::md5).toList();
            command.listing(listeners)
                    .column(new Phrase("ADDRESS"), ConfigListener::ip)
                    .column(new Phrase("PORT"), ConfigListener::port)
                    .column(new Phrase("APP"), ConfigListener::app)
                    .column(new Phrase("CLIENT"), ConfigListener::agent)
                    .column(new Phrase("HAS"), one -> content(one.md5(), md5, grays))
                    .column(
                            new Phrase("SERVICES AT ADDRESS"),
                            one -> Words.services(one.registered()))
                    .print();
        }
        if (md5.isPresent() || !listeners.isEmpty()) {
            DeliveryWait.describe(delivery).forEach(command::line);
        }
        DeliveryWait.warnings(delivery).forEach(command::note);
        delivery.grays().forEach(gray -> GrayDoubts.describe(gray).forEach(command::note));
        command.result(json -> json.members(delivery).message("clients", listeners));
        return md5.isPresent() && delivery.isComplete() ? 0 : ExitCodes.NEGATIVE;
    }

    private static Phrase content(String md5, Optional<String> published, List<String> grays) {
        Phrase other =
                grays.contains(md5) ? new Phrase("a gray release") : new Phrase("another content");
        Phrase content =
                published.equals(Optional.of(md5)) ? new Phrase("the published content") : other;
        return md5.isEmpty() ? new Phrase("nothing") : content;
    }
}
