package dev.pharos.server.cli;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Describes an invalid command line in Chinese. Picocli writes only the English messages. */
final class ChineseUsageErrors {
    private ChineseUsageErrors() {}

    /** Returns a sentence about the error that picocli has found in these words. */
    static String describe(ParameterException wrong, List<String> words) {
        boolean hasSubcommands = !wrong.getCommandLine().getSubcommands().isEmpty();
        if (wrong instanceof UnmatchedArgumentException unknown
                && !unknown.getUnmatched().isEmpty()) {
            return unmatched(unknown, hasSubcommands);
        }
        if (wrong instanceof MissingParameterException missing) {
            return missing(missing.getMissing(), words);
        }
        if (wrong instanceof OverwrittenOptionException repeated) {
            return "%s 只能指定一次".formatted(name(repeated.getOverwritten()));
        }
        if (wrong.getArgSpec() != null && wrong.getValue() != null) {
            return invalid(wrong.getArgSpec(), wrong.getValue());
        }
        // This error has no exception type of its own.
        if (hasSubcommands && wrong.getClass() == ParameterException.class) {
            return "缺少子命令";
        }
        return "命令行有误：" + wrong.getMessage();
    }

    private static String unmatched(UnmatchedArgumentException unknown, boolean hasSubcommands) {
        List<String> words = unknown.getUnmatched();
        if (unknown.isUnknownOption()) {
            return "未知的选项 '%s'".formatted(words.getFirst());
        }
        return hasSubcommands
                ? "未知的命令 '%s'".formatted(words.getFirst())
                : "多余的参数 '%s'".formatted(String.join("'、'", words));
    }

    private static String missing(List<ArgSpec> arguments, List<String> words) {
        // Picocli uses the same exception for an absent option and for an option without a value.
        if (arguments.size() == 1
                && arguments.getFirst() instanceof OptionSpec option
                && isGiven(option, words)) {
            return "选项 %s 缺少值 %s".formatted(option.longestName(), option.paramLabel());
        }
        String names =
                arguments.stream().map(ChineseUsageErrors::name).collect(Collectors.joining("、"));
        return arguments.stream().allMatch(ArgSpec::isOption)
                ? "缺少必需的选项 " + names
                : "缺少必需的参数 " + names;
    }

    private static boolean isGiven(OptionSpec option, List<String> words) {
        return Stream.of(option.names())
                .anyMatch(name -> words.stream().anyMatch(w -> (w + "=").startsWith(name + "=")));
    }

    private static String invalid(ArgSpec argument, String value) {
        String problem = "%s 的值 '%s' 无效".formatted(name(argument), value);
        if (argument.typeInfo().isBoolean()) {
            return problem + "，该选项不需要值";
        }
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type == int.class || type == Integer.class || type == long.class) {
            return problem + (value.matches("[-+]?\\d+") ? "，数值超出范围" : "，应为整数");
        }
        return problem;
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }
}
