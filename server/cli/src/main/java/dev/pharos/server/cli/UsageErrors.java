package dev.pharos.server.cli;

import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Describes an invalid command line and its remedy. In English, picocli describes the error. */
final class UsageErrors {
    private static final Map<String, String> SCRIPTS =
            Map.of("start", "bin/startup.sh", "stop", "bin/shutdown.sh");

    private UsageErrors() {}

    /** Returns a sentence about the error that picocli has found in these words. */
    static Phrase describe(ParameterException wrong, List<String> words) {
        boolean hasSubcommands = !wrong.getCommandLine().getSubcommands().isEmpty();
        if (wrong instanceof UnmatchedArgumentException unknown
                && !unknown.getUnmatched().isEmpty()) {
            return unmatched(unknown, hasSubcommands);
        }
        if (wrong instanceof MissingParameterException missing) {
            return missing(missing.getMissing(), words);
        }
        if (wrong instanceof OverwrittenOptionException repeated) {
            return new Phrase("{option} may be given only once")
                    .with("option", name(repeated.getOverwritten()));
        }
        if (wrong.getArgSpec() != null && wrong.getValue() != null) {
            return invalid(wrong.getArgSpec(), wrong.getValue());
        }
        // This error has no exception type of its own.
        if (hasSubcommands && wrong.getClass() == ParameterException.class) {
            return new Phrase("the subcommand is missing");
        }
        return new Phrase("invalid command line: {reason}")
                .with("reason", String.valueOf(wrong.getMessage()));
    }

    /** Returns the advice that follows the error, in parentheses. */
    static Phrase remedy(ParameterException wrong) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        Phrase help =
                new Phrase(" (see {command} --help)").with("command", command.qualifiedName());
        if (!(wrong instanceof UnmatchedArgumentException unknown)
                || unknown.getUnmatched().isEmpty()) {
            return help;
        }
        String word = unknown.getUnmatched().getFirst();
        boolean isTop = command.parent() == null;
        if (isTop && SCRIPTS.containsKey(word)) {
            return new Phrase(" (use the script {script})")
                    .with("script", SCRIPTS.getOrDefault(word, ""));
        }
        Optional<String> near = Suggestions.of(word, command);
        if (near.isPresent()) {
            return new Phrase(" (did you mean {word}?)").with("word", near.get());
        }
        if (isTop || unknown.isUnknownOption() || command.subcommands().isEmpty()) {
            return help;
        }
        return new Phrase(" (the commands are: {commands})")
                .with(
                        "commands",
                        Phrase.list(command.subcommands().keySet().stream().sorted().toList()));
    }

    private static Phrase unmatched(UnmatchedArgumentException unknown, boolean hasSubcommands) {
        List<String> words = unknown.getUnmatched();
        if (unknown.isUnknownOption()) {
            return new Phrase("unknown option '{option}'").with("option", words.getFirst());
        }
        return hasSubcommands
                ? new Phrase("unknown command '{command}'").with("command", words.getFirst())
                : new Phrase("too many arguments: {words}")
                        .with(
                                "words",
                                Phrase.list(words.stream().map(word -> "'" + word + "'").toList()));
    }

    private static Phrase missing(List<ArgSpec> arguments, List<String> words) {
        // Picocli uses the same exception for an absent option and for an option without a value.
        if (arguments.size() == 1
                && arguments.getFirst() instanceof OptionSpec option
                && isGiven(option, words)) {
            return new Phrase("the option {option} needs the value {value}")
                    .with("option", option.longestName())
                    .with("value", option.paramLabel());
        }
        Phrase names = Phrase.list(arguments.stream().map(UsageErrors::name).toList());
        return arguments.stream().allMatch(ArgSpec::isOption)
                ? new Phrase("missing option {names}").with("names", names)
                : new Phrase("missing argument {names}").with("names", names);
    }

    private static boolean isGiven(OptionSpec option, List<String> words) {
        return Stream.of(option.names())
                .anyMatch(name -> words.stream().anyMatch(w -> (w + "=").startsWith(name + "=")));
    }

    private static Phrase invalid(ArgSpec argument, String value) {
        Phrase problem =
                new Phrase("the value '{value}' of {name} is invalid")
                        .with("name", name(argument))
                        .with("value", value);
        if (argument.typeInfo().isBoolean()) {
            return problem.plus(new Phrase(", because the option takes no value"));
        }
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type == int.class || type == Integer.class || type == long.class) {
            return problem.plus(
                    value.matches("[-+]?\\d+")
                            ? new Phrase(", because it is out of range")
                            : new Phrase(", because it is not a whole number"));
        }
        return problem;
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }
}
