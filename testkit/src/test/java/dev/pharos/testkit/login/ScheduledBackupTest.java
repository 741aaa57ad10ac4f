package dev.pharos.testkit.login;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A central job takes backups with an API token, and keeps the newest of them. */
final class ScheduledBackupTest {
    private static final String METRIC = "pharos_last_backup_timestamp_seconds ";

    @Test
    void deletesOnlyCompleteBackupsOfItsSeriesAndOnlyAfterSuccess(@TempDir Path folder)
            throws Exception {
        Path backups = Files.createDirectory(folder.resolve("backups"));
        try (NodeProcess node = NodeProcess.start(folder.resolve("node"))) {
            assertThat(lastBackup(node)).isZero();
            Path model = folder.resolve("model");
            String token =
                    Cli.runAt(
                                    node.address(),
                                    "token",
                                    "create",
                                    "backup",
                                    "--role=ROLE_ADMIN",
                                    "--expires=1d")
                            .text();
            String secret = token.replaceFirst("(?s).*(pharos_\\w+).*", "$1");
            assertThat(Cli.runAt(node.address(), "backup", model.toString()).status()).isZero();
            for (String name : List.of("a-20010101", "a-20010102", "a-20990101", "b-20010101")) {
                Files.copy(model, backups.resolve(name + "T000000Z.backup"));
            }
            Files.copy(model, backups.resolve("a.backup"));
            Files.write(
                    backups.resolve("a-20010103T000000Z.backup"),
                    Arrays.copyOf(Files.readAllBytes(model), 99));
            Files.writeString(backups.resolve("a-20000101T000000Z.backup"), "notes");
            Files.createSymbolicLink(backups.resolve("a-20000102T000000Z.backup"), model);
            List<String> before = names(backups);
            double first = lastBackup(node);

            assertThat(backUp(node, backups, "wrong", 1).status()).isEqualTo(2);
            assertThat(backUp(node, backups, secret, 0).text()).contains("at least 1");
            assertThat(names(backups)).isEqualTo(before);
            assertThat(lastBackup(node)).isEqualTo(first).isPositive();

            Cli.Result taken = backUp(node, backups, secret, 3);
            assertThat(taken.status()).as(taken.text()).isZero();
            assertThat(before.stream().filter(not(names(backups)::contains)))
                    .containsExactly("a-20010101T000000Z.backup");
            assertThat(names(backups)).hasSameSizeAs(before);

            double last = lastBackup(node);
            node.stop();
            String data = "--data=" + node.folder().resolve("data");
            assertThat(Cli.run("backup", backups + "/a.backup", "--keep=1", data).text())
                    .contains("no node runs");
            assertThat(names(backups)).hasSameSizeAs(before);
            node.restart();
            assertThat(lastBackup(node)).isEqualTo(last);
        }
    }

    private static Cli.Result backUp(NodeProcess node, Path backups, String secret, int keep) {
        return Cli.runAsProcess(
                List.of(
                        "env",
                        "PHAROS_LANGUAGE=en",
                        "PHAROS_USER=backup",
                        "PHAROS_PASSWORD=" + secret),
                "backup",
                backups + "/a.backup",
                "--keep=" + keep,
                "--server=" + node.address());
    }

    private static double lastBackup(NodeProcess node) {
        try (Curl curl = new Curl(node.address())) {
            return curl.ask("GET", "/actuator/prometheus")
                    .lines()
                    .filter(line -> line.startsWith(METRIC))
                    .mapToDouble(line -> Double.parseDouble(line.substring(METRIC.length())))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
