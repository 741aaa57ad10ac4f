package dev.pharos.server.cli;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Finds the command or the option that a user has mistyped. Picocli's own suggestions accept any
 * similar word, such as import for export.
 */
final class Suggestions {
    private static final int ABBREVIATION_MIN = 3;

    /** The ending that turns a word into its opposite, as in --with and --without. */
    private static final String NEGATION = "out";

    private Suggestions() {}

    /** Returns the only command or option that the word can stand for. */
    static Optional<String> of(String word, CommandSpec command) {
        Set<String> names =
                word.startsWith("-")
                        ? command.optionsMap().keySet()
                        : command.subcommands().keySet();
        List<String> near =
                names.stream()
                        .filter(name -> isNear(withoutDashes(word), withoutDashes(name)))
                        .toList();
        return near.size() == 1 ? Optional.of(near.getFirst()) : Optional.empty();
    }

    private static String withoutDashes(String word) {
        return word.replaceFirst("^-+", "").replaceFirst("=.*", "").toLowerCase(Locale.ROOT);
    }

    /**
     * Returns whether the typed word is an abbreviation of the name, or the name with one typing
     * error. The first letter must be correct, so that "set" does not lead to "get".
     */
    private static boolean isNear(String typed, String name) {
        int same = 0;
        while (same < Math.min(typed.length(), name.length())
                && typed.charAt(same) == name.charAt(same)) {
            same++;
        }
        if (same == typed.length()) {
            return same == name.length()
                    || (same >= ABBREVIATION_MIN && !name.startsWith(NEGATION, same));
        }
        return same > 0
                && name.length() > 1
                && differsAtStartOnly(typed.substring(same), name.substring(same));
    }

    /**
     * Returns whether two words are equal except for one typing error at their start. The error can
     * be an extra letter, a missing letter, a wrong letter, or two swapped letters.
     */
    private static boolean differsAtStartOnly(String typed, String name) {
        String rest = typed.substring(1);
        if (rest.equals(name) || name.isEmpty()) {
            return rest.equals(name);
        }
        boolean isSwapped =
                !rest.isEmpty()
                        && name.equals(rest.substring(0, 1) + typed.charAt(0) + rest.substring(1));
        return isSwapped || name.substring(1).equals(typed) || name.substring(1).equals(rest);
    }
}
