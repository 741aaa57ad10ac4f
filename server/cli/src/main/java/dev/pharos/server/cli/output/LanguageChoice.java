package dev.pharos.server.cli.output;

import dev.pharos.core.model.Language;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A command that knows its language. The top command decides for each subcommand that does not
 * implement this interface.
 */
public interface LanguageChoice {
    Language language();

    /** Returns the language of a command. With {@code --json}, all its messages are English. */
    static Language of(CommandSpec command) {
        var json = command.findOption("--json");
        boolean isJson = json != null && Boolean.TRUE.equals(json.getValue());
        CommandSpec chooser =
                command.userObject() instanceof LanguageChoice ? command : command.root();
        return !isJson && chooser.userObject() instanceof LanguageChoice choice
                ? choice.language()
                : Language.ENGLISH;
    }
}
