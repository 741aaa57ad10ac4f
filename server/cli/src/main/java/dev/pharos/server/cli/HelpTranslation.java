package dev.pharos.server.cli;

import dev.pharos.core.model.Catalogue;
import dev.pharos.core.model.Language;
import java.util.ArrayList;
import java.util.List;
import java.util.ListResourceBundle;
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
 * Translates the help of commands. The annotations contain the English texts, and the catalogue
 * {@code help.po} contains their translations.
 */
final class HelpTranslation {
    static final String CATALOGUE = "help";

    /** An example is indented. Two or more spaces separate the command from its remark. */
    private static final Pattern EXAMPLE = Pattern.compile("( {2}\\S.*? {2,})(\\S.*)");

    private final UnaryOperator<String> translator;

    /** Creates an instance that asks the translator for the translation of each English text. */
    HelpTranslation(UnaryOperator<String> translator) {
        this.translator = translator;
    }

    /** Returns an instance for a language. A text without a translation stays English. */
    static HelpTranslation load(Language language) {
        Catalogue catalogue = language.catalogue(CATALOGUE);
        return new HelpTranslation(english -> catalogue.translate(new Catalogue.Key("", english)));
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
