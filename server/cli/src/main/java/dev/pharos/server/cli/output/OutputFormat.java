package dev.pharos.server.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.logging.LogText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints the output of a command, as text or as JSON. */
@SuppressWarnings("checkstyle:finalClass") // NodeCommand extends this class.
public class OutputFormat {
    private static final int NAMED_MAX = 10;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    private boolean hasResult = true;

    /** Returns a format for an intermediate step, because a command prints only one JSON object. */
    public OutputFormat withoutResult() {
        OutputFormat step = new OutputFormat();
        step.spec = spec;
        step.json = json;
        step.hasResult = false;
        return step;
    }

    public boolean json() {
        return json;
    }

    public Language language() {
        return LanguageChoice.of(spec);
    }

    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    public PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /**
     * Prints a line, unless {@code --json} is given. Control characters other than tabs are
     * escaped.
     */
    public void line(Phrase text) {
        line(language().text(text));
    }

    /** Prints a line that needs no translation, such as a name, a command or an empty line. */
    public void line(String text) {
        if (!json) {
            out().println(escape(text));
        }
    }

    /**
     * Prints a warning or a progress message to standard error. Control characters other than tabs
     * are escaped.
     */
    public void note(Phrase text) {
        note(language().text(text));
    }

    /** Prints a line that needs no translation to standard error. */
    public void note(String text) {
        err().println(escape(text));
    }

    /** Prints a note that names up to ten of these files. Prints nothing if there are none. */
    public void noteSome(Phrase message, List<String> files) {
        if (!files.isEmpty()) {
            int others = files.size() - NAMED_MAX;
            Phrase named = Phrase.list(files.stream().limit(NAMED_MAX).toList());
            Phrase some =
                    new Phrase("{named} and {others} more")
                            .with("named", named)
                            .with("others", others);
            note(message.with("files", others > 0 ? some : named));
        }
    }

    /** Prints the result as a JSON object if {@code --json} is given. */
    public void result(Consumer<JsonWriter> members) {
        if (json && hasResult) {
            out().println(new String(JsonWriter.object(members), UTF_8));
        }
    }

    /** Prints a table, unless {@code --json} is given. */
    public void table(TextTable table) {
        if (!json) {
            table.print(out(), language());
        }
    }

    /** Begins a table with one row for each item. */
    public <T> Listing<T> listing(Collection<T> items) {
        return new Listing<>(this, items, new ArrayList<>(), new ArrayList<>());
    }

    /** Prints the reason for a negative answer to standard error, and returns the exit code. */
    public int negative(Phrase reason) {
        note(reason);
        return ExitCodes.NEGATIVE;
    }

    public Progress progress() {
        return new Progress(err(), language());
    }

    private static String escape(String text) {
        return Stream.of(text.split("\t", -1))
                .map(LogText::escape)
                .collect(Collectors.joining("\t"));
    }
}
