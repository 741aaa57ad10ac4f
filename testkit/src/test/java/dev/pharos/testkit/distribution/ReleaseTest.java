package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.repository.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes a release from a clone of the last commit, without an installed Maven, and runs the first
 * minute of the README: in the clone, and in each archive as a user who is not root.
 */
@Tag("all")
final class ReleaseTest {
    private static final Pattern CURL = Pattern.compile("^ *curl .*:8848/.*$", Pattern.MULTILINE);
    private static final Pattern PURL =
            Pattern.compile("\"purl\" ?: \"pkg:maven/[^/]+/([^@]+)@([^?]+)\\?type=jar");
    private static final String WITHOUT_MAVEN =
            """
        mkdir path && for folder in $(echo "$PATH" | tr : ' '); do
            [ ! -d "$folder" ] || cp -sn "$folder"/* path 2>/dev/null || :
        done && rm -f path/mvn
        """;

    @TempDir private Path temp;

    @Test
    void runsTheFirstMinuteOfTheReadme() throws Exception {
        shell(temp, "git clone -q file://" + Repository.top() + " clone && " + WITHOUT_MAVEN);
        Path clone = temp.resolve("clone");
        String pharos = "PATH=" + temp.resolve("path") + " ./pharos ";
        int port = FreePorts.forNode();
        try {
            shell(clone, pharos + "start --background --port " + port);
            firstMinute(clone, port);
        } finally {
            shell(clone, pharos + "stop");
        }

        // The nodes that record the class cache would not start if they looked for this database.
        String database =
                "SPRING_DATASOURCE_PLATFORM=mysql MYSQL_SERVICE_HOST=127.0.0.1"
                        + " MYSQL_SERVICE_DB_NAME=nacos"
                        + " MYSQL_SERVICE_PORT="
                        + port;
        shell(clone, database + " " + pharos + "package");
        String version = shell(clone, pharos + "--version");
        shell(temp, "rm -r path"); // or JUnit warns of each link that it deletes
        String name = version.replace("Pharos ", "pharos-server-");
        Path made = clone.resolve("target");
        List<String> archives =
                shell(made, "sha256sum -c " + name + ".sha256")
                        .lines()
                        .map(line -> line.replace(": OK", ""))
                        .toList();
        assertThat(archives).hasSize(3);
        for (String archive : archives) {
            Path home = unpack(made.resolve(archive)).resolve(name);
            expectLicences(home);
            String asUser = asUser(archive.contains("-linux-"));
            assertThat(shell(home, asUser + "bin/pharos --version")).isEqualTo(version);
            try {
                shell(home, asUser + "sh bin/startup.sh -m standalone --port " + port);
                firstMinute(clone, port);
            } finally {
                shell(home, asUser + "sh bin/shutdown.sh");
            }
        }
    }

    private static void firstMinute(Path clone, int port) throws Exception {
        StringBuilder answers = new StringBuilder();
        for (MatchResult curl :
                CURL.matcher(Files.readString(clone.resolve("README.md"))).results().toList()) {
            answers.append(
                            shell(
                                    clone,
                                    curl.group()
                                            .replace(":8848/", ":" + port + "/")
                                            .replace("curl ", "curl -fsS ")))
                    .append('\n');
        }
        assertThat(answers.toString())
                .containsSubsequence("ok\n", "20.18.7.10", "true\n", "helloWorld\n");
        assertThat(shell(clone, "curl -fsS http://127.0.0.1:" + port + "/nacos/"))
                .contains("./assets/");
    }

    private Path unpack(Path archive) throws Exception {
        Path folder = Files.createDirectory(temp.resolve("from-" + archive.getFileName()));
        shell(temp, "chmod a+rx . && chmod a+rwx " + folder + " && chmod -R a+rX clone");
        shell(
                folder,
                asUser(false)
                        + (archive.toString().endsWith(".zip") ? "unzip -q " : "tar -xzf ")
                        + archive);
        return folder;
    }

    /** Returns the words before a command that take root's rights from it. */
    private static String asUser(boolean hasOwnJava) {
        boolean isRoot = System.getProperty("user.name").equals("root");
        return (isRoot ? "setpriv --reuid=nobody --regid=nogroup --clear-groups " : "")
                + (hasOwnJava ? "env -u PHAROS_JAVA_HOME " : "");
    }

    private static void expectLicences(Path home) throws Exception {
        String list = Files.readString(home.resolve("licenses/server.cdx.json"));
        List<String> listed =
                PURL.matcher(list)
                        .results()
                        .map(purl -> purl.group(1) + "-" + purl.group(2) + ".jar")
                        .toList();
        assertThat(shell(home.resolve("lib"), "ls *.jar").lines())
                .containsExactlyInAnyOrderElementsOf(listed);

        String others = Files.readString(home.resolve("licenses/README.md"));
        for (JsonObject library : Json.parse(list).objects("components")) {
            if (!library.json().contains("\"Apache-2.0\"")) {
                assertThat(others)
                        .as("libraries with another licence")
                        .contains("`" + library.text("name", "") + "`");
            }
        }
        assertThat(home.resolve("licenses/console.cdx.json")).content().contains("pkg:npm/react@");
        assertThat(home.resolve("licenses/console.md"))
                .content()
                .contains("## react ", "Permission is hereby granted");
        assertThat(home.resolve("SECURITY.md")).isNotEmptyFile();
    }

    /** Builds keep the variables of this process, which may name a proxy for their downloads. */
    private static String shell(Path folder, String command) throws Exception {
        Map<String, String> variables = new HashMap<>(System.getenv());
        variables.put("SERVER_ADDRESS", "127.0.0.1");
        ProcessResult result = UnpackedDistribution.run(folder, variables, "sh", "-c", command);
        assertThat(result.status()).as(command + "\n" + result.text()).isZero();
        return result.text();
    }
}
