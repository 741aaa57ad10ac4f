package dev.pharos.server.cli.link;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.link.LinkEndpoints.LinkOverwrite;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.service.link.LinkPreview;
import dev.pharos.server.service.link.LinkReport.RunningLink;
import dev.pharos.server.service.link.LinkService.Removal;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.link.LinkStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Command {@code link}: previews, adds, changes and removes links to other servers, and shows their
 * status.
 */
@Command(
        name = "link",
        description =
                "Copy instances and configurations between this cluster and a running Nacos or"
                        + " another Pharos. Applications on both sides then find each other.",
        footer = {
            "  pharos link add old --to 10.0.0.5:8848",
            "  pharos link add old --to 10.0.0.5:8848 --user nacos --apply",
            "  pharos link status",
            "  pharos link change old --configurations to",
            "  pharos link overwrite old public/DEFAULT_GROUP/app.yaml",
            "  pharos link remove old"
        })
public final class LinkCli {
    private static final String PATH = "/v3/admin/ops/link";
    private static final String NAME = "The name of the link.";

    @Command(description = "Show what a new link would copy. With --apply, add the link.")
    void add(
            @Mixin NodeCommand command,
            @Mixin LinkOptions options,
            @Parameters(
                            paramLabel = "NAME",
                            description = "A name for the other side, such as old.")
                    String name,
            @Option(
                            names = "--apply",
                            description = "Add the link. Without this option, nothing is changed.")
                    boolean applies)
            throws IOException {
        NodeClient node = command.node();
        Map<String, String> form = options.form(name, command.language());
        if (applies) {
            node.requireSuccess(node.change("POST", PATH, form));
            command.result(json -> json.text("added", name));
            command.line(
                    new Phrase("added the link {link}; pharos link status shows its progress")
                            .with("link", name));
        } else {
            JsonObject preview =
                    node.data(node.object(node.change("POST", PATH + "/preview", form)));
            command.result(json -> json.members(preview));
            new LinkText(command, name).preview(preview.as(LinkPreview.class));
        }
    }

    @Command(
            description =
                    "Show what is in sync, what is not and why, and the checklist for a move."
                            + " The exit code is 1 if a link is not in sync.")
    int status(
            @Mixin NodeCommand command,
            @Parameters(
                            paramLabel = "NAME",
                            arity = "0..1",
                            description = "The name of the link (default: all links).")
                    @Nullable String name)
            throws IOException {
        Map<String, String> query = Map.of("clients", "true", "name", name == null ? "" : name);
        JsonObject answer = command.node().object(PATH, query);
        command.result(json -> json.objects("links", answer.objects("data"), JsonWriter::members));
        // A silent link is read as a running link whose state is unknown.
        List<RunningLink> links = answer.list("data", RunningLink.class);
        if (links.isEmpty()) {
            command.line(
                    new Phrase(
                            "this cluster has no link; add one with pharos link add NAME --to"
                                    + " HOST:PORT"));
        }
        for (int i = 0; i < links.size(); i++) {
            if (i > 0) {
                command.line("");
            }
            new LinkText(command, links.get(i).options().name()).status(links.get(i));
        }
        return links.stream().allMatch(one -> one.status().state() == LinkStatus.State.IN_SYNC)
                ? 0
                : ExitCodes.NEGATIVE;
    }

    @Command(
            description =
                    "Change a link while it runs. Options that you leave out keep their values.")
    void change(
            @Mixin NodeCommand command,
            @Mixin LinkOptions options,
            @Parameters(paramLabel = "NAME", description = NAME) String name,
            @Option(
                            names = "--force",
                            description =
                                    "Turn the direction even if that deletes or overwrites"
                                            + " configurations.")
                    boolean isForced)
            throws IOException {
        Map<String, String> form = options.form(name, command.language());
        if (form.size() == 1) {
            throw new PhrasedException(
                    new Phrase("no option was given; pharos link change --help lists the options"));
        }
        if (isForced) {
            form.put("force", "true");
        }
        NodeClient node = command.node();
        node.requireSuccess(node.change("PUT", PATH, form));
        command.result(json -> json.text("changed", name));
        command.line(new Phrase("changed the link {link}").with("link", name));
    }

    @Command(
            description =
                    "Let the link overwrite or remove configurations that it has kept because they"
                            + " differ. The history keeps the replaced versions. The command also"
                            + " discards the edit of an instance's copy on the other side.")
    int overwrite(
            @Mixin NodeCommand command,
            @Parameters(index = "0", paramLabel = "NAME", description = NAME) String name,
            @Parameters(
                            index = "1..*",
                            paramLabel = "CONFIGURATION",
                            description =
                                    "A configuration or an instance as pharos link status"
                                            + " shows it, such as"
                                            + " public/DEFAULT_GROUP/app.yaml.")
                    @Nullable List<String> given,
            @Option(
                            names = "--all",
                            description =
                                    "Overwrite all configurations and edits that the"
                                            + " link has kept.")
                    boolean isAll)
            throws IOException {
        List<String> configs = given == null ? List.of() : given;
        if (isAll != configs.isEmpty()) {
            throw new PhrasedException(
                    new Phrase("name the configurations to overwrite, or use --all"));
        }
        Map<String, String> form =
                Map.of("name", name, "configurations", isAll ? "*" : String.join(",", configs));
        NodeClient node = command.node();
        LinkOverwrite result =
                node.data(node.object(node.change("POST", PATH + "/overwrite", form)))
                        .as(LinkOverwrite.class);
        List<String> approved = result.configurations();
        command.result(json -> json.members(result));
        for (String one : approved) {
            command.line(
                    new Phrase(
                                    "the link now overwrites {configuration}, or removes it if the"
                                            + " source lacks it")
                            .with("configuration", one));
        }

        List<String> others = configs.stream().filter(one -> !approved.contains(one)).toList();
        for (String other : others) {
            command.note(
                    new Phrase(
                                    "pharos: {configuration} is not a conflict of this link, so it"
                                            + " was not overwritten. Check its name and its reason"
                                            + " with pharos link status")
                            .with("configuration", other));
        }
        if (isAll && approved.isEmpty()) {
            command.line(new Phrase("the link has no conflicts, so nothing was overwritten"));
        }
        return others.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    @Command(
            description =
                    "Remove a link and its copies of instances on both sides. Copied configurations"
                            + " stay.")
    void remove(
            @Mixin NodeCommand command,
            @Parameters(paramLabel = "NAME", description = NAME) String name)
            throws IOException {
        NodeClient node = command.node();
        Map<String, String> query = Map.of("name", name);
        JsonObject answer =
                node.data(
                        node.object(node.change("DELETE", PATH, query, "text/plain", new byte[0])));
        Removal removal = answer.as(Removal.class);
        command.result(json -> json.text("removed", name).members(answer));
        command.line(
                new Phrase(
                                "removed the link {link} and its copies of instances; copied"
                                        + " configurations stay")
                        .with("link", name));
        long instances = removal.before().map(status -> status.copies().imported()).orElse(0);
        if (instances > 0) {
            command.note(
                    new Phrase(
                                    "clients of this cluster no longer find {count}"
                                            + " {count:instance|instances} at {link}")
                            .with("count", instances)
                            .with("link", name));
        }
        long exported = removal.before().map(status -> status.copies().exported()).orElse(0);
        if (exported > 0) {
            command.note(
                    new Phrase(
                                    "clients of {link} no longer find {count}"
                                            + " {count:instance|instances} of this cluster")
                            .with("link", name)
                            .with("count", exported));
        }
        if (!removal.clean()) {
            command.note(
                    new Phrase(
                                    "the link could not confirm that {link} has no copies any more."
                                            + " Ephemeral copies expire by themselves. On Nacos,"
                                            + " remove any persistent instances that have the"
                                            + " metadata pharos.link")
                            .with("link", name));
        }
    }
}
