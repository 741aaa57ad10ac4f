package dev.pharos.testkit.repository;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that all places that name the version of Pharos have that of the top {@code pom.xml}. */
final class VersionTest {
    private static final Pattern OF_POM =
            Pattern.compile("<artifactId>pharos</artifactId>\\s*<version>(.*?)<");
    private static final Pattern OF_CONSOLE =
            Pattern.compile("\"pharos-console\",[^{]*?\"version\": \"(.*?)\"");
    private static final Pattern IN_TEXT =
            Pattern.compile("(?:pharos-server-|Pharos |notes for )(\\d+\\.\\d+\\.\\d+)");

    @Test
    void isTheSameEverywhere() throws IOException {
        Path top = Repository.top();
        String version = versions(top.resolve("pom.xml"), OF_POM).getFirst();

        assertThat(version).matches("\\d+\\.\\d+\\.\\d+");
        for (String file : List.of("console/package.json", "console/package-lock.json")) {
            assertThat(versions(top.resolve(file), OF_CONSOLE)).as(file).containsOnly(version);
        }
        for (Path document : Repository.documents()) {
            assertThat(versions(document, IN_TEXT)).as(document.toString()).isSubsetOf(version);
        }
    }

    private static List<String> versions(Path file, Pattern pattern) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
