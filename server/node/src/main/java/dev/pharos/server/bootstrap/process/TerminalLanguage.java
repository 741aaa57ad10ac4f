package dev.pharos.server.bootstrap.process;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.files.Platform;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Chooses the language of the texts that a node or a command prints for people. */
public final class TerminalLanguage {
    private static final Pattern LOCALE = Pattern.compile("([a-z]{2,3})[^.]*(\\.utf.*)?");
    private static final Language CURRENT = of(System.getenv());

    private TerminalLanguage() {}

    /**
     * Returns the language that the environment variables select. The first variable that is set
     * decides. This method does not ask Java, because Java ignores a locale that is not installed.
     *
     * <p>A locale with another encoding than UTF-8 gets English, because its terminal would garble
     * a translation.
     */
    public static Language of(Map<String, String> variables) {
        String name =
                Stream.of("PHAROS_LANGUAGE", "LC_ALL", "LC_MESSAGES", "LANG")
                        .map(variable -> variables.getOrDefault(variable, ""))
                        .filter(value -> !value.isEmpty())
                        .findFirst()
                        .orElse("");
        Matcher locale = LOCALE.matcher(name.toLowerCase(Locale.ROOT));
        return locale.matches() ? Language.of(locale.group(1)) : Language.ENGLISH;
    }

    /** Returns the language that the environment of this process selects. */
    public static Language current() {
        return CURRENT;
    }

    /** Returns the text in the language that the environment of this process selects. */
    public static String text(Phrase phrase) {
        return CURRENT.text(phrase);
    }

    /**
     * Returns lines that scripts look for in the output of a node. A person at a terminal gets only
     * the selected language. In a pipe or a file, the English text follows the translation.
     */
    public static String textForScripts(Phrase phrase) {
        return !CURRENT.isEnglish() && !isAtTerminal()
                ? text(phrase) + "\n" + phrase.english()
                : text(phrase);
    }

    /**
     * Returns whether the output goes to a terminal. Returns false if {@code JOURNAL_STREAM} is
     * set, because the output then also goes to the log of systemd or of a container.
     */
    public static boolean isAtTerminal() {
        return System.getenv("JOURNAL_STREAM") == null && Platform.hasTerminal();
    }

    /** Lets the standard streams print translations, which the charset of the locale may lack. */
    @SuppressWarnings("checkstyle:console") // This method replaces the streams, and prints nothing.
    public static void prepareOutput() {
        if (!CURRENT.isEnglish() && !(Platform.IS_WINDOWS && Platform.hasTerminal())) {
            System.setOut(new PrintStream(System.out, true, StandardCharsets.UTF_8));
            System.setErr(new PrintStream(System.err, true, StandardCharsets.UTF_8));
        }
    }
}
