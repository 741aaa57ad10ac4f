package dev.pharos.server.cli.output;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;

/** The language in which a command prints its texts for people. */
public enum Language {
    ENGLISH,
    CHINESE;

    /**
     * A command that knows its language. The top command decides for each subcommand that does not
     * implement this interface.
     */
    public interface Choice {
        Language language();
    }

    /** Returns the language that the environment variables select. */
    public static Language ofEnvironment(Map<String, String> variables) {
        return TerminalLanguage.isChinese(variables) ? CHINESE : ENGLISH;
    }

    /** Returns the language of a command. With {@code --json}, all its messages are English. */
    public static Language of(CommandSpec command) {
        var json = command.findOption("--json");
        boolean isJson = json != null && Boolean.TRUE.equals(json.getValue());
        CommandSpec chooser = command.userObject() instanceof Choice ? command : command.root();
        return !isJson && chooser.userObject() instanceof Choice choice
                ? choice.language()
                : ENGLISH;
    }

    public String text(Phrase phrase) {
        return this == CHINESE ? phrase.chinese() : phrase.english();
    }
}
