package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.PostgreSql;
import dev.pharos.testkit.distribution.ManualPage.Block;
import dev.pharos.testkit.distribution.ManualPage.Command;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands of the manual, each page from top to bottom in a distribution of its own.
 * {@link ManualPage} describes how a page marks them.
 */
final class ManualTest {
    static final List<String> SHORT =
            List.of(
                    "docs/install.md",
                    "docs/troubleshooting.md",
                    "docs/reference/switches.md",
                    "docs/mcp.md");
    static final List<String> LONG =
            List.of(
                    "docs/concepts.md",
                    "docs/security.md",
                    "docs/changes.md",
                    "docs/backup.md",
                    "docs/undo.md",
                    "docs/upgrade.md",
                    "docs/cluster.md",
                    "docs/restart.md",
                    "docs/members.md",
                    "docs/two-rooms.md",
                    "docs/cluster-failures.md",
                    "docs/cannot-connect.md",
                    "docs/team-access.md",
                    "docs/tokens.md",
                    "docs/skills.md",
                    "docs/production.md",
                    "docs/link.md",
                    "docs/migration.md",
                    "docs/import.md",
                    "deploy/README.md");
    static final List<String> WITH_DATABASE =
            List.of(
                    "docs/takeover.md",
                    "docs/mysql.md",
                    "docs/database.md",
                    "docs/move-storage.md");
    private static final String POSTGRESQL = "docs/postgresql.md";

    @ParameterizedTest
    @FieldSource("SHORT")
    void followsAPage(String page) throws Exception {
        assumeTrue(page.matches(System.getProperty("page", ".*")), "-Dpage selects other pages");
        assertThat(blocks(page)).isNotEmpty();
        try (ManualShell shell = shell(page)) {
            shell.follow(Repository.top().resolve(page));
        }
    }

    @Tag("all")
    @ParameterizedTest
    @FieldSource("LONG")
    void followsALongPage(String page) throws Exception {
        followsAPage(page);
    }

    @Tag("all")
    @ParameterizedTest
    @FieldSource("WITH_DATABASE")
    void followsAPageWithADatabase(String page, @TempDir Path folder) throws Exception {
        try (MariaDb server = MariaDb.start(folder);
                ManualShell shell = shell(page)) {
            server.run("DROP DATABASE nacos");
            shell.use(server);
            shell.follow(Repository.top().resolve(page));
        }
    }

    @Tag("all")
    @Test
    void followsThePageOfPostgresql(@TempDir Path folder) throws Exception {
        try (PostgreSql server = PostgreSql.start(folder);
                ManualShell shell = shell(POSTGRESQL)) {
            server.run("DROP DATABASE nacos");
            shell.use(server);
            shell.follow(Repository.top().resolve(POSTGRESQL));
        }
    }

    static Stream<String> longPages() {
        return Stream.of(LONG, WITH_DATABASE, List.of(POSTGRESQL)).flatMap(List::stream);
    }

    /** A block that no run would cover is found without the long tests. */
    @ParameterizedTest
    @MethodSource("longPages")
    void readsALongPage(String page) throws IOException {
        assertThat(blocks(page)).isNotEmpty();
    }

    @Test
    void readsCommandsWithTheirOutputs() {
        String page =
                """
                <!-- $ prepare -->
                <!-- repeat -->
                ```console
                $ one \\
                    two
                $ three   # exits with 2
                first
                second
                ```
                <!-- not run: needs root -->
                ```console
                $ four
                ```
                """;
        List<Command> shown =
                List.of(
                        new Command("one \\\n    two", 0, ""),
                        new Command("three   # exits with 2", 2, "first\nsecond"));
        assertThat(ManualPage.blocks(page))
                .containsExactly(
                        new Block(1, List.of(new Command("prepare", 0, "")), false),
                        new Block(3, shown, true));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "    bin/pharos status",
                "```sh\nbin/pharos status\n```",
                "```console\nbin/pharos status\n```",
                "```console\n$ bin/pharos status",
                "  ```console\n  $ bin/pharos status\n  ```",
                "<!-- not run -->\n```console\n$ bin/pharos status\n```"
            })
    void refusesACommandThatWouldNotBeRun(String page) {
        assertThatIllegalArgumentException().isThrownBy(() -> ManualPage.blocks(page));
    }

    @Test
    void comparesTheWholeOutput() {
        assertThat(ManualShell.shows("A  B\n…\npid …", "A B\nmore\nlines\npid 7")).isTrue();
        assertThat(ManualShell.shows("ok", "not ok")).isFalse();
        assertThat(ManualShell.shows("a.c …", "abc d")).isFalse();
    }

    private static List<Block> blocks(String page) throws IOException {
        return ManualPage.blocks(Files.readString(Repository.top().resolve(page)));
    }

    private static ManualShell shell(String page) throws IOException, InterruptedException {
        return new ManualShell(Path.of("target", "manual", page.replace(".md", "")));
    }
}
