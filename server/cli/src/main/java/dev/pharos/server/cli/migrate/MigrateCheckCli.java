package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.bootstrap.StartCheck;
import dev.pharos.server.cli.options.StartOptions;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.service.account.RefusedAccounts;
import dev.pharos.server.service.account.RefusedAccounts.Refused;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.storage.DatabaseReport;
import dev.pharos.server.storage.factory.Databases;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Command {@code migrate check}: examines the database that a node would use. */
@Command(
        name = "check",
        description = {
            "Examine the database that is configured in a node's settings, such as the database of"
                    + " a Nacos server. Print what the node would do with this database at startup."
                    + " Nothing is changed.",
            "The exit code is 1 if the node would stop or refuse changes."
        },
        footer = {
            "  pharos migrate check",
            "  pharos migrate check --conf /opt/nacos/conf/application.properties -m cluster"
        })
final class MigrateCheckCli implements Callable<Integer> {
    @Mixin private OutputFormat format = new OutputFormat();
    @Mixin private StartOptions options = new StartOptions();

    @Override
    public Integer call() throws IOException, SettingException {
        LoadedSettings loaded = options.withDatabase();
        DatabaseReport report = Databases.inspect(StartCheck.database(loaded));
        List<Phrase> notes = AccessNotes.of(loaded.settings());
        List<Refused> accounts = RefusedAccounts.among(report.users());
        format.result(
                json -> {
                    write(json, report);
                    json.texts("refusedWithoutLogin", Words.english(notes))
                            .objects("refusedAccounts", accounts, MigrateCheckCli::writeAccount);
                });
        print(report);
        printRefusals(notes, accounts);
        return report.obstacles().isEmpty() ? 0 : ExitCodes.NEGATIVE;
    }

    private void print(DatabaseReport report) {
        TextTable table = new TextTable(new Phrase("DATABASE"), report.place());
        table.row(new Phrase("SERVER"), report.server());
        table.row(new Phrase("TABLES OF"), report.schema());
        report.counts().forEach(table::row);
        format.table(table);
        format.line("");
        if (report.oddRows().isEmpty()) {
            format.line(new Phrase("no odd rows: no row in the tables needs special handling"));
        } else {
            format.listing(report.oddRows())
                    .column(new Phrase("ODD ROWS"), DatabaseReport.OddRows::kind)
                    .column(new Phrase("COUNT"), DatabaseReport.OddRows::count)
                    .column(new Phrase("FOR EXAMPLE"), DatabaseReport.OddRows::example)
                    .column(new Phrase("EFFECT"), DatabaseReport.OddRows::effect)
                    .print();
        }
        format.line("");
        for (Phrase step : report.start()) {
            format.line(
                    new Phrase("when a node starts with this database, it {step}")
                            .with("step", step));
        }
    }

    private void printRefusals(List<Phrase> notes, List<Refused> accounts) {
        format.line("");
        for (Phrase note : notes) {
            format.line(new Phrase("refused without a login: {requests}").with("requests", note));
        }
        if (!accounts.isEmpty()) {
            format.line("");
        }
        for (Refused account : accounts) {
            format.line(
                    new Phrase("the user {user} will be unable to log in: {reason}")
                            .with("user", account.user())
                            .with("reason", account.reason()));
        }
    }

    private static void writeAccount(JsonWriter json, Refused account) {
        json.text("user", account.user()).text("reason", account.reason().english());
    }

    private static void write(JsonWriter json, DatabaseReport report) {
        json.text("database", report.place())
                .text("server", report.server())
                .text("tablesOf", report.schema().english())
                .object("rows", counts -> report.counts().forEach(counts::number))
                .objects("oddRows", report.oddRows(), MigrateCheckCli::writeOddRows)
                .texts("start", Words.english(report.start()));
    }

    private static void writeOddRows(JsonWriter json, DatabaseReport.OddRows rows) {
        json.text("kind", rows.kind().english()).number("count", rows.count());
        json.text("example", rows.example()).text("effect", rows.effect().english());
    }
}
