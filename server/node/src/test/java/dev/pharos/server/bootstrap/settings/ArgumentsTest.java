package dev.pharos.server.bootstrap.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ArgumentsTest {
    @Test
    void parsesAllSpellingsOfFlags() {
        assertThat(parse("start", "--port", "1", "--data=/d", "--set", "a=b=c", "-Dx=y"))
                .isEqualTo(
                        new Arguments.Start(
                                Map.of("server.port", "1", "a", "b=c", "x", "y"),
                                Optional.empty(),
                                "/d",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()));
        assertThat(
                        parse(
                                "start",
                                "--conf",
                                "f",
                                "--report",
                                "r",
                                "--first-login",
                                "l",
                                "-m",
                                "m",
                                "--script",
                                "s"))
                .isEqualTo(
                        new Arguments.Start(
                                Map.of(),
                                Optional.of("f"),
                                "data",
                                Optional.of("m"),
                                Optional.of("s"),
                                Optional.of("r"),
                                Optional.of("l")));
    }

    @Test
    void turnsTheFlagsOfNacosIntoSettings() {
        assertThat(
                        parse(
                                "start",
                                "-f",
                                "config",
                                "-p",
                                "embedded",
                                "-c",
                                "a:1,b:2",
                                "-s",
                                "",
                                "-d",
                                "merged"))
                .isEqualTo(
                        parse(
                                "start",
                                "-Dnacos.functionMode=config",
                                "-DembeddedStorage=embedded",
                                "-Dnacos.member.list=a:1,b:2",
                                "-Dnacos.server.jar=",
                                "-Dnacos.deployment.type=merged"));
    }

    @Test
    void errorNamesTheInvalidArgument() {
        assertThat(problem(parse())).isEqualTo("no command (expected: start; see --help)");
        assertThat(problem(parse("run")))
                .isEqualTo("unknown command: run (expected: start; see --help)");
        assertThat(problem(parse("start", "--prot=1")))
                .isEqualTo("unknown flag: --prot (see --help)");
        assertThat(problem(parse("start", "--port")))
                .isEqualTo("--port: a value is missing (see --help)");
        assertThat(problem(parse("start", "--conf", "--first-login=file")))
                .isEqualTo("--conf: a value is missing (see --help)");
        assertThat(problem(parse("start", "--data=")))
                .isEqualTo("--data: a value is missing (see --help)");
        assertThat(problem(parse("start", "--data", "")))
                .isEqualTo("--data: a value is missing (see --help)");
        assertThat(problem(parse("start", "--set", "a")))
                .isEqualTo("--set: a (expected: KEY=VALUE)");
        assertThat(problem(parse("start", "extra"))).isEqualTo("unknown flag: extra (see --help)");
    }

    @Test
    void acceptsHelpAndVersionAtAnyPosition() {
        assertThat(parse("start", "--help")).isEqualTo(new Arguments.Help());
        assertThat(parse("--version")).isEqualTo(new Arguments.Version());
    }

    private static Arguments parse(String... words) {
        return Arguments.parse(List.of(words));
    }

    private static String problem(Arguments parsed) {
        return ((Arguments.Wrong) parsed).line().english();
    }
}
