package dev.pharos.testkit.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A Keycloak on loopback with the realm in {@code company-realm.json}. Maven downloads it at the
 * first use.
 */
public record Keycloak(Process process, String issuer) implements AutoCloseable {
    private static final String VERSION = "26.7.3";
    private static final String REALM = "company-realm.json";

    /** Starts Keycloak for the console at this address, and waits until it answers. */
    public static Keycloak start(Path folder, String console) throws Exception {
        Path log = Folders.emptied(folder).resolve("keycloak.log");
        Process unpack =
                new ProcessBuilder(
                                "../.mvn/run",
                                "-q",
                                "-N",
                                "dependency:unpack",
                                "-Dartifact=org.keycloak:keycloak-quarkus-dist:"
                                        + VERSION
                                        + ":tar.gz",
                                "-Dmdep.overWriteReleases=true",
                                "-DoutputDirectory=" + folder)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        assertThat(unpack.waitFor()).as(Files.readString(log)).isZero();
        Path home = folder.resolve("keycloak-" + VERSION);
        Files.copy(
                Path.of("src/test/resources", REALM),
                Files.createDirectories(home.resolve("data/import")).resolve(REALM));

        int port = FreePorts.forNode();
        var builder =
                new ProcessBuilder(
                        home.resolve("bin/kc.sh").toString(),
                        "start-dev",
                        "--import-realm",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port);
        builder.environment()
                .putAll(
                        Map.of(
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "JAVA_OPTS_APPEND",
                                "-XX:TieredStopAtLevel=1",
                                "TEST_SECRET",
                                TestProvider.SECRET,
                                "TEST_CONSOLE",
                                console));
        var keycloak =
                new Keycloak(
                        builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(),
                        "http://127.0.0.1:" + port + "/realms/company");
        try {
            // Keycloak builds itself at its first start, which takes longer than the default wait.
            await("Keycloak, see " + log)
                    .atMost(Duration.ofMinutes(5))
                    .ignoreExceptions()
                    .failFast(() -> !keycloak.process.isAlive())
                    .pollInterval(Duration.ofSeconds(1))
                    .until(keycloak::refusesAnUnknownRedirect);
            return keycloak;
        } catch (RuntimeException e) {
            keycloak.close();
            throw e;
        }
    }

    /**
     * Requests the error page for an unknown redirect address. Keycloak compiles that page at its
     * first use, which on a busy machine takes longer than a node waits for it.
     */
    private boolean refusesAnUnknownRedirect() throws Exception {
        String query = "?client_id=pharos&response_type=code&redirect_uri=http://127.0.0.1/";
        URI login = URI.create(issuer + "/protocol/openid-connect/auth" + query);
        return TestHttp.sendOnce(TestHttp.request("GET", login)).statusCode() == 400;
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
