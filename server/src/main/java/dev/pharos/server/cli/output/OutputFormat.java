package dev.pharos.server.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.logging.LogText;
import java.io.PrintWriter;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Output of a command, as text or JSON. */
@SuppressWarnings("checkstyle:finalClass") // NodeCommand adds the options of the node
public class OutputFormat {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    public boolean json() {
        return json;
    }

    public PrintWriter out() {
        return spec.commandLine().getOut();
    }

    public PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints a line unless JSON is wanted. Control characters other than tabs are escaped. */
    public void line(String text) {
        if (!json) {
            out().println(escape(text));
        }
    }

    /** Prints a remark or progress to standard error, escaped likewise. */
    public void note(String text) {
        err().println(escape(text));
    }

    /** Prints the result as an object, if JSON is wanted. */
    public void result(Consumer<JsonWriter> members) {
        if (json) {
            print(members);
        }
    }

    /** Prints a table unless JSON is wanted. */
    public void table(TextTable table) {
        if (!json) {
            table.print(out());
        }
    }

    private static String escape(String text) {
        return Stream.of(text.split("\t", -1))
                .map(LogText::escape)
                .collect(Collectors.joining("\t"));
    }

    /** Prints a JSON object. */
    public void print(Consumer<JsonWriter> members) {
        out().println(new String(JsonWriter.object(members), UTF_8));
    }
}
