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

    /** Accepts an abbreviation, or one typing error after the first letter: set is not get. */
    private static boolean isNear(String typed, String name) {
        int same = 0;
        while (same < Math.min(typed.length(), name.length())
                && typed.charAt(same) == name.charAt(same)) {
            same++;
        }
        if (same == typed.length()) {
            return same >= ABBREVIATION_MIN || same == name.length();
        }
        return same > 0
                && name.length() > 1
                && differsAtStartOnly(typed.substring(same), name.substring(same));
    }

    /** Returns whether the first letter is added, missing, wrong, or swapped with the second. */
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
