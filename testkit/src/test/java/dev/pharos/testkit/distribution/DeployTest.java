package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.client.NpmClient;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.machine.Tools;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the files that run a node in a container and as a service, and that monitor it. */
final class DeployTest {
    private static final Path DEPLOY = Repository.top().resolve("deploy");

    @Test
    void hasValidDockerfiles() throws Exception {
        assumeThat(NpmClient.possible()).as("node and npm are installed").isTrue();
        String linter = NpmClient.prepared().resolve("node_modules/.bin/dockerfilelint").toString();
        ProcessResult result =
                UnpackedDistribution.run(DEPLOY, Map.of(), linter, "Dockerfile", "../Dockerfile");
        assertThat(result.text()).contains("Issues: None found");
        assertThat(result.status()).isZero();
    }

    @Test
    void bothDockerfilesMakeTheSameImage() throws Exception {
        assertThat(lastStage(DEPLOY.resolve("Dockerfile")))
                .contains("ENTRYPOINT")
                .isEqualTo(lastStage(Repository.top().resolve("Dockerfile")));
    }

    private static String lastStage(Path dockerfile) throws IOException {
        String text = Files.readString(dockerfile);
        return text.substring(text.lastIndexOf("\nFROM "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Dockerfile",
                "deploy/Dockerfile",
                "deploy/compose/one-node.yaml",
                "deploy/compose/three-nodes-mysql.yaml",
                "deploy/compose/three-nodes-postgresql.yaml",
                "deploy/helm/pharos/Chart.yaml",
                "docs/containers.md",
                "docs/reference/containers.md"
            })
    void namesTheVersionOfThePom(String file) throws Exception {
        String version =
                found("<version>(.*)</version>", Repository.top().resolve("pom.xml")).getFirst();

        assertThat(
                        found(
                                "(?:pharos:|VERSION=|ersion: )(\\d+\\.[\\w.-]+)",
                                Repository.top().resolve(file)))
                .containsOnly(version);
    }

    private static List<String> found(String pattern, Path file) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void alertsPassTheirTests() throws Exception {
        Programs.output(Map.of(), "promtool", "test", "rules", "deploy/monitoring/alerts-test.yml");
    }

    @Test
    void eachAlertIsTestedFiringAndSilent() throws Exception {
        List<Document> cases =
                Document.read(Prometheus.SHIPPED.resolve("alerts-test.yml")).items("tests").stream()
                        .flatMap(test -> test.items("alert_rule_test").stream())
                        .toList();
        for (String alert : Prometheus.alerts().keySet()) {
            assertThat(
                            cases.stream()
                                    .filter(one -> one.text("alertname").equals(alert))
                                    .map(one -> one.has("exp_alerts")))
                    .as(alert)
                    .contains(true, false);
        }
    }

    @Test
    void alertsNameFindingsThatExist() throws Exception {
        List<String> codes = Stream.of(FindingKind.values()).map(FindingKind::code).toList();

        assertThat(
                        found("code[=!]~\"(.*)\"", Prometheus.SHIPPED.resolve("alerts.yml"))
                                .stream()
                                .flatMap(Pattern.compile("\\|")::splitAsStream))
                .isNotEmpty()
                .allMatch(pattern -> codes.stream().anyMatch(code -> code.matches(pattern)));
    }

    @Test
    void letsNginxOpenAFileForEachConnection() throws IOException {
        assertThat(DEPLOY.resolve("nginx.conf"))
                .content()
                .containsPattern("(?s)\nworker_rlimit_nofile (\\d+);.*worker_connections \\1;");
    }

    @Test
    void hasAValidServiceFile(@TempDir Path folder) throws Exception {
        String linter = "systemd-analyze";
        Tools.require(linter);
        Path script = Files.createFile(folder.resolve("startup.sh")); // must exist
        assertThat(script.toFile().setExecutable(true)).isTrue();
        String unit = Files.readString(DEPLOY.resolve("pharos.service"));
        assertThat(unit).contains("ExecStart=/opt/pharos/bin/startup.sh ");
        Path file = folder.resolve("pharos.service");
        Files.writeString(file, unit.replace("/opt/pharos/bin/startup.sh", script.toString()));

        ProcessResult result =
                UnpackedDistribution.run(folder, Map.of(), linter, "verify", file.toString());

        assertThat(result).isEqualTo(new ProcessResult(0, ""));
    }

    @Test
    void hasAValidTimerForBackups(@TempDir Path folder) throws Exception {
        String linter = "systemd-analyze";
        Tools.require(linter);
        for (String name : List.of("pharos-backup.service", "pharos-backup.timer")) {
            String unit = Files.readString(DEPLOY.resolve(name));
            Files.writeString(
                    folder.resolve(name), unit.replace("/opt/pharos/bin/pharos", "/bin/sh"));
        }

        assertThat(
                        UnpackedDistribution.run(
                                folder,
                                Map.of(),
                                linter,
                                "verify",
                                "./pharos-backup.service",
                                "./pharos-backup.timer"))
                .isEqualTo(new ProcessResult(0, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup", "restore", "migrate merge"})
    void examplesNameTheDataFolderOfTheService(String command) throws Exception {
        String data = found("--home (\\S+)", DEPLOY.resolve("pharos.service")).getLast() + "/data";

        assertThat(Cli.run((command + " --help").split(" ")).text()).contains("--data " + data);
        assertThat(found("PHAROS_DATA=(\\S+)", DEPLOY.resolve("pharos-backup.service")))
                .containsExactly(data);
    }
}
