package dev.pharos.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.ListResourceBundle;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Translates the help of commands into Chinese. The annotations contain the English texts, and the
 * resource {@code help.zh.txt} contains the translation of each English text.
 */
final class ChineseHelp {
    private static final String RESOURCE = "help.zh.txt";

    /** An example is indented. Two or more spaces separate the command from its remark. */
    private static final Pattern EXAMPLE = Pattern.compile("( {2}\\S.*? {2,})(\\S.*)");

    private final UnaryOperator<String> translator;

    /** Creates an instance that asks the translator for the translation of each English text. */
    ChineseHelp(UnaryOperator<String> translator) {
        this.translator = translator;
    }

    /** Returns an instance that uses the resource. A text without a translation stays English. */
    static ChineseHelp load() {
        Map<String, String> translations = translations();
        return new ChineseHelp(english -> translations.getOrDefault(english, english));
    }

    /** Reads the resource, and returns the Chinese texts by their English texts. */
    static Map<String, String> translations() {
        List<String> lines;
        try (InputStream in = requireNonNull(ChineseHelp.class.getResourceAsStream(RESOURCE))) {
            lines =
                    new String(in.readAllBytes(), UTF_8)
                            .lines()
                            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                            .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> translations = new LinkedHashMap<>();
        for (int i = 0; i < lines.size(); i += 2) {
            if (i + 1 == lines.size() || translations.put(lines.get(i), lines.get(i + 1)) != null) {
                throw new IllegalStateException(
                        RESOURCE + " needs exactly one translation of: " + lines.get(i));
            }
        }
        return translations;
    }

    /** Replaces the help texts of a command and of all its subcommands. */
    void translate(CommandSpec command) {
        // Picocli must return the texts with their variables, and fill them only when it prints.
        command.interpolateVariables(false);
        UsageMessageSpec usage = command.usageMessage();
        // The heading gets its own line, because picocli does not know its width in a terminal.
        usage.synopsisHeading(translator.apply("Usage:") + "%n  ")
                .commandListHeading(translator.apply("Commands:") + "%n")
                .description(translate(usage.description()))
                .footer(translate(usage.footer()));
        command.resourceBundle(descriptionsOfArguments(command));
        command.interpolateVariables(true);
        command.subcommands().values().forEach(one -> translate(one.getCommandSpec()));
    }

    private String[] translate(String[] lines) {
        return Stream.of(lines).map(this::translate).toArray(String[]::new);
    }

    private String translate(String line) {
        Matcher example = EXAMPLE.matcher(line);
        if (example.matches()) {
            return example.group(1) + translator.apply(example.group(2));
        }
        return line.isEmpty() || line.startsWith(" ") ? line : translator.apply(line);
    }

    /** Options and parameters are immutable, so only a bundle can replace their descriptions. */
    private ListResourceBundle descriptionsOfArguments(CommandSpec command) {
        List<Object[]> entries = new ArrayList<>();
        for (ArgSpec argument : command.args()) {
            String[] lines = translate(argument.description());
            for (int i = 0; i < lines.length; i++) {
                entries.add(new Object[] {bundleKey(argument) + "." + i, lines[i]});
            }
        }
        return new ListResourceBundle() {
            @Override
            protected Object[][] getContents() {
                return entries.toArray(Object[][]::new);
            }
        };
    }

    /** Returns the key under which picocli looks for the description of an argument. */
    private static String bundleKey(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? option.longestName().replaceFirst("^-+", "")
                : argument.paramLabel() + "[" + ((PositionalParamSpec) argument).index() + "]";
    }
}
