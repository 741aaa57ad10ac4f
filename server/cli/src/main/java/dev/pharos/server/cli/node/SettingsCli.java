package dev.pharos.server.cli.node;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.bootstrap.StartCheck;
import dev.pharos.server.cli.options.StartOptions;
import dev.pharos.server.cli.output.ExitCodes;
import dev.pharos.server.cli.output.OutputFormat;
import dev.pharos.server.cli.output.TextTable;
import dev.pharos.server.cli.output.Words;
import dev.pharos.server.cluster.seed.SeedList;
import dev.pharos.server.logging.LogText;
import dev.pharos.server.settings.GivenSetting;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.StoreChoice;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.cluster.SeedNode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code settings}: prints the settings that a node would start with. */
@Command(
        name = "settings",
        description = {
            "Print the settings that a node would start with, and where each setting comes from. No"
                    + " node is started.",
            "If the node could not start with these settings, print the reason and exit with 1."
        },
        footer = {
            "  pharos settings",
            "  pharos settings --conf my.properties --set server.port=8850",
            "  pharos settings --all --json"
        })
public final class SettingsCli implements Callable<Integer> {
    @Mixin private OutputFormat format = new OutputFormat();
    @Mixin private StartOptions options = new StartOptions();

    @Option(
            names = "--all",
            description = "Also print the default values of the keys that are not set.")
    private boolean all;

    @Override
    public Integer call() {
        StartCheck.Checked checked;
        try {
            checked = options.check();
            requireStore(checked.loaded());
        } catch (IOException | SettingException e) {
            format.result(json -> json.flag("starts", false).text("problem", e.getMessage()));
            format.note("pharos: " + escaped(Phrase.messageOf(e)));
            return ExitCodes.NEGATIVE;
        }
        format.result(json -> json(json, checked));
        print(checked);
        return 0;
    }

    private String escaped(Phrase text) {
        return LogText.escape(format.language().text(text));
    }

    private static void requireStore(LoadedSettings loaded) throws IOException, SettingException {
        if (loaded.database().isPresent()) {
            StartCheck.database(loaded);
        } else if (loaded.store() instanceof StoreChoice.Unusable unusable) {
            throw new PhrasedException(
                    new Phrase(
                                    "{problem}; until you correct this, the node can start only if"
                                            + " its data folder already contains configurations")
                            .with("problem", unusable.message()));
        }
    }

    private void print(StartCheck.Checked checked) {
        LoadedSettings loaded = checked.loaded();
        List<GivenSetting> counting = loaded.effectiveSettings();
        TextTable table = new TextTable(new Phrase("KEY"), new Phrase("VALUE"), new Phrase("SET"));
        counting.forEach(one -> table.row(one.key(), one.value(), one.place()));
        for (SettingKey<?> key : defaults(loaded)) {
            table.row(key.name(), key.formattedDefault(), new Phrase("by default"));
        }
        if (counting.isEmpty() && !all) {
            format.line(
                    new Phrase(
                            "no setting is configured, so all settings have their default values"
                                    + " (--all shows them)"));
        } else {
            format.table(table);
        }
        if (checked.seedList().isPresent()) {
            SeedList list = checked.seedList().get();
            format.line(
                    new Phrase("nodes: {nodes}; from {source}")
                            .with("nodes", Phrase.list(nodes(list)))
                            .with("source", list.source()));
        }
        for (GivenSetting one : ignored(loaded)) {
            format.line(
                    escaped(
                            new Phrase("ignored: {name}, {place}: {reason}")
                                    .with("name", one.name())
                                    .with("place", one.place())
                                    .with("reason", one.ignored())));
        }
        loaded.notes().forEach(note -> format.note(new Phrase("note: {note}").with("note", note)));
    }

    private static List<GivenSetting> ignored(LoadedSettings loaded) {
        return loaded.givenSettings().stream().filter(one -> !one.isEffective()).toList();
    }

    private static List<String> nodes(SeedList list) {
        return list.seeds().seeds().stream().map(SeedNode::toString).toList();
    }

    private void json(JsonWriter json, StartCheck.Checked checked) {
        LoadedSettings loaded = checked.loaded();
        json.flag("starts", true);
        json.objects(
                "settings",
                loaded.effectiveSettings(),
                (to, one) -> place(to.text("key", one.key()).text("value", one.value()), one));
        json.objects(
                "defaults",
                defaults(loaded),
                (to, key) -> to.text("key", key.name()).text("value", key.formattedDefault()));
        json.objects(
                "ignored",
                ignored(loaded),
                (to, one) ->
                        place(
                                to.text("name", one.name()).text("reason", one.ignored().english()),
                                one));
        json.texts("nodes", checked.seedList().map(SettingsCli::nodes).orElse(List.of()));
        json.texts("notes", Words.english(loaded.notes()));
    }

    private static void place(JsonWriter json, GivenSetting givenSetting) {
        String source =
                switch (givenSetting.source().kind()) {
                    case FILE -> "file";
                    case ENVIRONMENT -> "environment";
                    case SYSTEM_PROPERTIES -> "jvm";
                    case COMMAND_LINE -> "command line";
                    case SCRIPT -> "script";
                };
        json.text("source", source).text("place", givenSetting.place().english());
        givenSetting.source().file().ifPresent(file -> json.text("file", file));
        if (givenSetting.entry().line() > 0) {
            json.number("line", givenSetting.entry().line());
        }
    }

    /**
     * Returns the setting keys that are not set and therefore have their default values. Returns an
     * empty list unless {@code --all} is given.
     */
    private List<SettingKey<?>> defaults(LoadedSettings loaded) {
        List<String> set = loaded.effectiveSettings().stream().map(GivenSetting::key).toList();
        return all
                ? SettingKeys.all().stream().filter(key -> !set.contains(key.name())).toList()
                : List.of();
    }
}
