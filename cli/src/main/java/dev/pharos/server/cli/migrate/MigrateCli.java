package dev.pharos.server.cli.migrate;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.Listing;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.service.link.side.StoredAccounts;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code migrate}, which moves data from Nacos to Pharos. */
@Command(
        name = "migrate",
        description = "Migrate from a running Nacos, or from its database.",
        subcommands = {MigrateCheckCli.class, MigrateMergeCli.class},
        footer = {
            "  pharos migrate check                                examine the database",
            "  pharos migrate import --nacos 10.0.0.5:8848",
            "  pharos migrate import --nacos 10.0.0.5:8848 --user nacos --password-file secret",
            "  pharos migrate compare --nacos 10.0.0.5:8848"
        })
public final class MigrateCli {
    @Command(
            name = "import",
            description = {
                "Copy configurations, namespaces and persistent services from a running Nacos"
                        + " (1.1.3 to 3.0) or Pharos.",
                "",
                "You can repeat the import to copy later changes. The import does not overwrite"
                        + " objects that were created or changed on this node. It lists these"
                        + " objects and exits with 1. Ephemeral instances are not copied, because"
                        + " their clients register them again. Gray releases that select clients by"
                        + " tag are not copied from Nacos, because its API does not show them."
            },
            footer = {
                "  pharos migrate import --nacos 10.0.0.5:8848",
                "  pharos migrate import --nacos https://nacos.example.com/nacos --user nacos"
            })
    int load(
            @Mixin NodeCommand command,
            @Mixin SourceLogin source,
            @Option(
                            names = "--overwrite",
                            description =
                                    "Also replace objects that were created or changed on this"
                                            + " node.")
                    boolean overwrites,
            @Option(
                            names = "--only",
                            split = ",",
                            paramLabel = "KIND",
                            description =
                                    "Copy only these kinds: namespaces, configurations,"
                                            + " gray-releases, services, instances.")
                    @Nullable List<String> only,
            @Option(
                            names = "--namespaces",
                            split = ",",
                            paramLabel = "ID",
                            description = "Copy only these namespaces (default: all).")
                    @Nullable List<String> namespaces,
            @Option(
                            names = "--services",
                            split = ",",
                            paramLabel = "PATTERN",
                            description =
                                    "Copy only the services that match patterns such as orders*"
                                            + " (default: all).")
                    @Nullable List<String> services)
            throws IOException {
        var scope =
                new Link.Scope(
                        namespaces == null
                                ? List.of()
                                : namespaces.stream().map(Namespace::of).toList(),
                        services == null ? List.of() : services);
        var selection = new Importer.Selection(kinds(only), scope, overwrites);
        return finish(
                command,
                new Importer(source.reader(command.language()), command.node(), selection)
                        .run(command.progress()));
    }

    private static Set<ImportReport.Kind> kinds(@Nullable List<String> only) throws IOException {
        List<String> known = ImportReport.Kind.DATA.stream().map(ImportReport.Kind::word).toList();
        if (only != null && !known.containsAll(only)) {
            throw new PhrasedException(
                    new Phrase("--only {given} (expected: {known})")
                            .with("given", String.join(",", only))
                            .with("known", Phrase.list(known)));
        }
        return ImportReport.Kind.DATA.stream()
                .filter(kind -> only == null || only.contains(kind.word()))
                .collect(Collectors.toSet());
    }

    @Command(
            description = {
                "Copy the users, roles and permissions of a running Nacos or Pharos. The passwords"
                        + " keep working if that server reveals their hashes, as Nacos does.",
                "",
                "The command removes nothing. To copy administrators, run it on the machine of a"
                        + " node."
            },
            footer = "  pharos migrate accounts --nacos 10.0.0.5:8848 --user nacos")
    int accounts(
            @Mixin NodeCommand command,
            @Mixin SourceLogin source,
            @Option(
                            names = "--overwrite",
                            description =
                                    "Also replace the passwords of existing users, and merge roles"
                                            + " that further users have on this node.")
                    boolean overwrites,
            @Option(
                            names = "--users",
                            split = ",",
                            paramLabel = "NAME",
                            description =
                                    "Copy only these users, with their roles and permissions"
                                            + " (default: all).")
                    @Nullable List<String> users)
            throws IOException {
        Phrase unlisted = new Phrase("the source server does not list its accounts");
        StoredAccounts all =
                source.reader(command.language())
                        .accounts()
                        .orElseThrow(() -> new PhrasedException(unlisted));
        NodeClient node = command.node();
        ImportReport report = new ImportReport(ImportReport.Kind.ACCOUNTS);
        new AccountImporter(node, overwrites, report)
                .run(
                        all,
                        users == null ? all : all.of(users),
                        SourceLogin.readerOf(node).accounts().orElseThrow());
        return finish(command, report);
    }

    private static int finish(NodeCommand command, ImportReport report) {
        if (command.json()) {
            command.result(json -> writeReport(json, report));
        } else {
            print(command, report);
        }
        if (report.count(ImportResult.FAILED) > 0) {
            return ExitCodes.FAILED;
        }
        return report.count(ImportResult.KEPT) > 0 ? ExitCodes.NEGATIVE : 0;
    }

    @Command(
            description = {
                "Compare the configurations of a running Nacos with the configurations of this"
                        + " node. The comparison covers contents, md5 values, types, descriptions,"
                        + " tags, and the gray releases that the server reveals.",
                "The exit code is 0 when they are equal and 1 when they differ."
            },
            footer = {
                "  pharos migrate compare --nacos 10.0.0.5:8848",
                "  pharos migrate compare --nacos 10.0.0.5:8848 --server 10.0.0.11:8848 --json"
            })
    int compare(@Mixin NodeCommand command, @Mixin SourceLogin source) throws IOException {
        Comparison comparison = new Comparison(source.reader(command.language()), command.node());
        SortedSet<Difference> differences = comparison.run(command.progress());
        int compared = comparison.compared();
        command.result(
                json ->
                        json.number("configurations", compared)
                                .objects("differences", differences, MigrateCli::write));
        if (!differences.isEmpty()) {
            command.listing(differences)
                    .column(new Phrase("CONFIGURATION"), Difference::key)
                    .column(new Phrase("DIFFERENCE"), Difference::description)
                    .column(new Phrase("MD5 THERE"), Difference::there)
                    .column(new Phrase("MD5 HERE"), Difference::here)
                    .print();
        }
        command.line(
                new Phrase(
                                "{configurations} {configurations:configuration|configurations},"
                                        + " {differences} {differences:difference|differences}")
                        .with("configurations", compared)
                        .with("differences", differences.size()));
        if (!comparison.grayFailure().isEmpty()) {
            command.note(Importer.GRAYS_HIDDEN.with("reason", comparison.grayFailure()));
        }
        return differences.isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    private static void write(JsonWriter json, Difference one) {
        json.text("namespace", one.key().namespace().id())
                .text("group", one.key().group())
                .text("dataId", one.key().dataId())
                .text("difference", one.description().english())
                .text("md5There", one.there())
                .text("md5Here", one.here());
    }

    private static void print(OutputFormat format, ImportReport report) {
        Listing<ImportReport.Kind> table =
                format.listing(report.kinds()).column("", ImportReport.Kind::label);
        for (ImportResult result : ImportResult.values()) {
            table.column(title(result), kind -> report.count(kind, result));
        }
        table.print();
        if (!report.open().isEmpty()) {
            format.line("");
            TextTable open = new TextTable(new Phrase("NOT IMPORTED"), new Phrase("REASON"));
            report.open().forEach(open::row);
            format.table(open);
        }
        if (report.count(ImportResult.KEPT) > 0) {
            format.note(
                    new Phrase(
                            "pharos: some objects were not imported, because this node has its own"
                                    + " version of them; add --overwrite to replace these"
                                    + " versions"));
        }
    }

    private static void writeReport(JsonWriter json, ImportReport report) {
        for (ImportReport.Kind kind : report.kinds()) {
            json.object(
                    kind.label().english().replace(" r", "R"),
                    counts -> {
                        for (ImportResult one : ImportResult.values()) {
                            String name = one.name().toLowerCase(Locale.ROOT);
                            counts.number(name, report.count(kind, one));
                        }
                    });
        }
        json.objects("notImported", report.open().entrySet(), MigrateCli::writeOpen);
    }

    private static Phrase title(ImportResult result) {
        return switch (result) {
            case ADDED -> new Phrase("ADDED");
            case UPDATED -> new Phrase("UPDATED");
            case UNCHANGED -> new Phrase("UNCHANGED");
            case KEPT -> new Phrase("KEPT");
            case FAILED -> new Phrase("FAILED");
        };
    }

    private static void writeOpen(JsonWriter json, Map.Entry<Phrase, Phrase> entry) {
        json.text("name", entry.getKey().english()).text("reason", entry.getValue().english());
    }
}
