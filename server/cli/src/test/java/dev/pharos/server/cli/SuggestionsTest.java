package dev.pharos.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Language;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Tests the suggestions for a mistyped word, at every command. */
final class SuggestionsTest {
    private static final List<List<String>> OPPOSITES =
            Stream.of(
                            "import export",
                            "create remove",
                            "create delete",
                            "create revoke",
                            "add remove",
                            "get set",
                            "get put",
                            "get delete",
                            "pull push",
                            "pull rollback",
                            "enable disable",
                            "protect unprotect",
                            "encrypt decrypt",
                            "pause resume",
                            "approve reject",
                            "backup restore",
                            "start stop",
                            "--on --off",
                            "--with --without",
                            "--wait --no-wait",
                            "--force --no-force",
                            "--from --to")
                    .map(pair -> List.of(pair.split(" ", -1)))
                    .toList();

    private static Stream<CommandSpec> all(CommandSpec command) {
        return Stream.concat(
                Stream.of(command),
                command.subcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .flatMap(SuggestionsTest::all));
    }

    private final CommandSpec top = CliMain.commandLine(Language.ENGLISH, "").getCommandSpec();

    @Test
    void neverSuggestsTheOpposite() {
        for (CommandSpec command : all(top).toList()) {
            for (List<String> pair : OPPOSITES) {
                assertThat(Suggestions.of(pair.getFirst(), command))
                        .isNotEqualTo(Optional.of(pair.getLast()));
                assertThat(Suggestions.of(pair.getLast(), command))
                        .isNotEqualTo(Optional.of(pair.getFirst()));
            }
        }
    }

    @Test
    void correctsATypingErrorAndCompletesAnAbbreviation() {
        assertThat(List.of("stauts", "statu", "statuss", "statos", "sttus", "stat", "STATUS"))
                .allSatisfy(word -> assertThat(Suggestions.of(word, top)).contains("status"));
        assertThat(Suggestions.of("--hlep=x", top)).contains("--help");
        assertThat(List.of("", "-", "s", "xyz"))
                .allSatisfy(word -> assertThat(Suggestions.of(word, top)).isEmpty());
    }
}
