package dev.pharos.server.cli.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.Forms;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.review.ProtectionEndpoints.ProtectionStatus;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.client.OpsClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command {@code namespace}: lists, creates, removes and protects namespaces. */
@Command(
        name = "namespace",
        description =
                "List, create, remove and protect namespaces, and turn their syntax"
                        + " check on or off.",
        footer = {
            "  pharos namespace list",
            "  pharos namespace create prod",
            "  pharos namespace protect prod --exempt pipeline",
            "  pharos namespace unprotect prod",
            "  pharos namespace check-syntax test"
        })
public final class NamespaceCli {
    private static final String NAMESPACE = "/v3/admin/core/namespace";
    private static final String PROTECTION = "/namespace/protection";

    private static final String SYNTAX_CHECK = "/namespace/syntax-check";
    private static final String ID = "The ID of the namespace.";
    private static final Phrase NO = new Phrase("no");
    private static final List<Phrase> COLORS =
            List.of(
                    new Phrase("red"),
                    new Phrase("orange"),
                    new Phrase("purple"),
                    new Phrase("blue"),
                    new Phrase("green"));

    @Command(
            description = "List the namespaces and show which of them are protected.",
            footer = "  pharos namespace list --json")
    void list(@Mixin NodeCommand command) throws IOException {
        OpsClient ops = command.ops();
        Map<String, JsonObject> created = new TreeMap<>();
        new StoredConfigs(ops)
                .namespaces()
                .forEach(one -> created.put(Namespace.of(one.text("namespace", "")).id(), one));
        Map<String, ProtectionStatus> protections = new TreeMap<>();
        ops.protections().forEach(one -> protections.put(one.namespaceId().id(), one));
        List<String> checked =
                ops.syntaxChecked().stream().map(one -> one.namespaceId().id()).toList();
        Set<String> ids = new TreeSet<>(created.keySet());
        ids.addAll(protections.keySet());
        ids.addAll(checked);
        List<Row> rows = new ArrayList<>();

        for (String id : ids) {
            JsonObject one = created.getOrDefault(id, JsonObject.EMPTY);
            Optional<ProtectionStatus> protection = Optional.ofNullable(protections.get(id));
            // As in the console, the table does not count internal configurations.
            int internal =
                    command.json() || one.number("configCount", 0) == 0
                            ? 0
                            : ops.internalConfigs(id).size();
            rows.add(
                    new Row(
                            id,
                            one.text("namespaceShowName", ""),
                            protection.isPresent(),
                            checked.contains(id),
                            protection.map(ProtectionStatus::color),
                            protection.map(ProtectionStatus::exemptRoles).orElse(List.of()),
                            one.text("configCount")
                                    .map(count -> Long.parseLong(count) - internal)));
        }
        command.listing(rows)
                .column("ID", Row::namespaceId)
                .column(
                        new Phrase("NAME"),
                        row ->
                                created.getOrDefault(row.namespaceId(), JsonObject.EMPTY)
                                        .text("namespaceShowName", "-"))
                .column(
                        new Phrase("CONFIGS"),
                        row -> row.configCount().map(String::valueOf).orElse("-"))
                .column(
                        new Phrase("PROTECTED"),
                        row -> row.color().map(NamespaceCli::protectedIn).orElse(NO))
                .column(new Phrase("EXEMPT ROLES"), row -> String.join(", ", row.exemptRoles()))
                .column(
                        new Phrase("SYNTAX CHECK"),
                        row -> row.checksSyntax() ? new Phrase("yes") : NO)
                .print();
        command.result(json -> json.message("namespaces", rows));
    }

    /** A namespace in the output of {@code --json}. */
    private record Row(
            String namespaceId,
            String name,
            @JsonProperty("protected") boolean isProtected,
            boolean checksSyntax,
            Optional<String> color,
            List<String> exemptRoles,
            Optional<Long> configCount) {}

    private static Phrase protectedIn(String color) {
        return new Phrase("yes, {color}").with("color", Words.translated(color, COLORS));
    }

    @Command(
            description = "Create a namespace.",
            footer = "  pharos namespace create prod --name Production")
    void create(
            @Mixin NodeCommand command,
            @Option(
                            names = "--name",
                            paramLabel = "TEXT",
                            description = "The name that the console shows (default: the ID).")
                    Optional<String> name,
            @Parameters(paramLabel = "ID", description = ID) String id)
            throws IOException {
        NodeClient node = command.node();
        node.object(
                node.post(NAMESPACE, Map.of("namespaceId", id, "namespaceName", name.orElse(id))));
        command.line(new Phrase("created the namespace {namespace}").with("namespace", id));
        command.result(json -> json.text("namespaceId", id));
    }

    @Command(
            description =
                    "Remove an empty namespace. The command refuses a namespace that"
                            + " still has configurations or services.",
            footer = "  pharos namespace remove test")
    void remove(
            @Mixin NodeCommand command, @Parameters(paramLabel = "ID", description = ID) String id)
            throws IOException {
        if (Namespace.of(id).isPublic()) {
            throw new PhrasedException(new Phrase("the namespace public cannot be removed"));
        }
        StoredConfigs stored = new StoredConfigs(command.ops());
        stored.requireCreated(Namespace.of(id));
        JsonObject definition =
                stored.namespaces().stream()
                        .filter(
                                one ->
                                        Namespace.of(one.text("namespace", ""))
                                                .equals(Namespace.of(id)))
                        .findFirst()
                        .orElse(JsonObject.EMPTY);
        requireEmpty(command.ops(), id, definition.number("configCount", 0));
        NodeClient node = command.node();
        node.requireSuccess(node.delete(NAMESPACE, Map.of("namespaceId", id)));
        if (stored.isCreated(Namespace.of(id))) {
            // Somebody has written to the namespace after the check, so the node has only marked it
            // for a later removal. An update clears that mark.
            Map<String, String> same =
                    Map.of(
                            "namespaceId",
                            id,
                            "namespaceName",
                            definition.text("namespaceShowName", id),
                            "namespaceDesc",
                            definition.text("namespaceDesc", ""));
            node.requireSuccess(node.change("PUT", NAMESPACE, same, Forms.TYPE, new byte[0]));
            throw new PhrasedException(
                    new Phrase(
                                    "the namespace {namespace} was not removed, because"
                                            + " it has just received a configuration or a service")
                            .with("namespace", id));
        }
        command.line(new Phrase("removed the namespace {namespace}").with("namespace", id));
        command.result(json -> json.text("namespaceId", id).flag("removed", true));
    }

    private static void requireEmpty(OpsClient ops, String id, long mainVersions)
            throws IOException {
        Map<String, String> search =
                Map.of("search", "blur", "tenant", id, "group", "*", "dataId", "*");
        long configs =
                mainVersions + ops.grays(search).stream().filter(one -> !one.hasFormal()).count();
        Map<String, String> query = Map.of("namespaceId", id, "withInstances", "false");
        int services = ops.node().pages("/v1/ns/catalog/services", query, "serviceList").size();
        if (configs + services > 0) {
            String quoted = Words.quoted(id);
            throw new PhrasedException(
                    new Phrase(
                                    "the namespace {namespace} was not removed, because"
                                            + " it still has {configs}"
                                            + " {configs:configuration|configurations} and"
                                            + " {services} {services:service|services} (see"
                                            + " {configList} and {serviceList})")
                            .with("namespace", id)
                            .with("configs", configs)
                            .with("services", services)
                            .with("configList", ops.command("config list --namespace " + quoted))
                            .with(
                                    "serviceList",
                                    ops.command("service list --namespace " + quoted)));
        }
    }

    @Command(
            description =
                    "Refuse direct writes in a namespace. Each change then needs a change request"
                            + " that a second user approves.",
            footer = {
                "  pharos namespace protect prod",
                "  pharos namespace protect prod --color orange --exempt pipeline",
                "  pharos namespace protect prod --exempt ''       remove all exemptions"
            })
    void protect(
            @Mixin NodeCommand command,
            @Option(
                            names = "--color",
                            paramLabel = "NAME",
                            description =
                                    "The color of the namespace in the console: red (default),"
                                            + " orange, purple, blue or green.")
                    Optional<String> color,
            @Option(
                            names = "--exempt",
                            paramLabel = "ROLE",
                            description =
                                    "Let the users with this role write directly, without a change"
                                            + " request. You can repeat this option. The roles that"
                                            + " you give replace the earlier list of exempt roles.")
                    @Nullable List<String> roles,
            @Parameters(paramLabel = "ID", description = ID) String id)
            throws IOException {
        OpsClient ops = command.ops();
        new StoredConfigs(ops).requireKnown(Namespace.of(id));
        Map<String, String> form = new TreeMap<>(Map.of("namespaceId", id));
        color.ifPresent(name -> form.put("color", name));
        if (roles != null) {
            form.put("exemptRoles", String.join(",", roles));
        }
        List<Phrase> notices =
                ops.change("PUT", PROTECTION, form, "namespace list")
                        .object("data")
                        .map(data -> data.phrases("notices"))
                        .orElse(List.of());
        command.line(
                new Phrase(
                                "protected {namespace}: changes need a request that a second user"
                                        + " approves")
                        .with("namespace", id));
        notices.forEach(notice -> command.line(Phrase.of("- ").plus(notice)));
        command.result(
                json ->
                        json.text("namespaceId", id)
                                .flag("protected", true)
                                .texts("notices", Words.english(notices)));
    }

    @Command(
            description = "Allow direct writes in a namespace again.",
            footer = "  pharos namespace unprotect prod")
    void unprotect(
            @Mixin NodeCommand command, @Parameters(paramLabel = "ID", description = ID) String id)
            throws IOException {
        command.ops().change("DELETE", PROTECTION, Map.of("namespaceId", id), "namespace list");
        command.line(
                new Phrase("{namespace} is no longer protected: changes need no approval")
                        .with("namespace", id));
        command.result(json -> json.text("namespaceId", id).flag("protected", false));
    }

    @Command(
            name = "check-syntax",
            description =
                    "Make a namespace refuse YAML, JSON, XML and properties configurations that"
                            + " have syntax errors. The check also applies to writes from clients"
                            + " and through the Nacos APIs.",
            footer = {
                "  pharos namespace check-syntax test",
                "  pharos namespace check-syntax test --off"
            })
    void checkSyntax(
            @Mixin NodeCommand command,
            @Option(names = "--off", description = "Turn the syntax check off.") boolean isOff,
            @Parameters(paramLabel = "ID", description = ID) String id)
            throws IOException {
        String method = isOff ? "DELETE" : "PUT";
        command.ops().change(method, SYNTAX_CHECK, Map.of("namespaceId", id), "namespace list");
        command.line(
                isOff
                        ? new Phrase("{namespace} no longer checks the syntax of direct writes")
                                .with("namespace", id)
                        : new Phrase(
                                        "{namespace} now refuses contents that do not parse, on"
                                                + " every API. Contents that are already stored are"
                                                + " not checked")
                                .with("namespace", id));
        command.result(json -> json.text("namespaceId", id).flag("checksSyntax", !isOff));
    }
}
