package dev.pharos.server.cli.migrate;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.service.link.side.StoredAccounts;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.List;
import java.util.Set;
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
        var importer = new Importer(source.reader(command.language()), command.node(), selection);
        return importer.run(command.progress()).finish(command);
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
        return report.finish(command);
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
        return new Comparison(source.reader(command.language()), command.node()).run(command);
    }
}
