package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.pharos.testkit.client.Example.Step;
import dev.pharos.testkit.cluster.TestCertificate;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.repository.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows the README of each example: as it is, and with the settings of {@code docs/clients.md}.
 * The options of Java and the lines for nginx are read from that page.
 */
@ParameterizedClass
@MethodSource("examples")
@ResourceLock("jars of the examples")
final class ExamplesClientIT {
    private static final Path FOLDER = Path.of("target", "clients", "examples").toAbsolutePath();
    private static final String LOGINS = "nacos.core.auth.enabled=true";
    private static final Path OWN_JDK = Path.of(System.getProperty("java.home"));

    /** Maven and two applications of Spring start, on a busy machine. */
    private static final Duration STARTED = Duration.ofMinutes(5);

    @RegisterExtension final ExampleResults results;

    private final Example example;
    private final Map<String, String> environment = new HashMap<>();
    private Path folder = FOLDER;
    private Path jdk = OWN_JDK;
    private String javaOptions = "";

    ExamplesClientIT(Example example) {
        this.example = example;
        this.results = new ExampleResults(example);
    }

    /** Returns all, or the one that {@code -Dexample=dubbo} names. */
    static Stream<Example> examples() {
        String wanted = System.getProperty("example", "");
        return Stream.of(Example.values()).filter(example -> example.title().endsWith(wanted));
    }

    @BeforeParameterizedClassInvocation
    static void download(Example example) throws IOException {
        if (!UnderTestExtension.ALL || ExampleHost.missing().or(example::missing).isPresent()) {
            return;
        }
        example.build(FOLDER);
    }

    @BeforeEach
    void emptyFolder(TestInfo test) {
        String name = test.getTestMethod().orElseThrow().getName();
        folder = Folders.emptied(FOLDER.resolve(example + "-" + name));
    }

    /**
     * The other tests run Java on the JDK of the build, and this one on the oldest, if it is here.
     */
    @Test
    void worksWithoutSettings() throws IOException {
        jdk = jdk17().orElse(OWN_JDK);
        try (ExampleHost host = ExampleHost.start(folder)) {
            Process running = followReadme(host);
            List<ProcessHandle> started = running.descendants().toList();

            host.pressCtrlC(running);

            await("its end").until(() -> !running.isAlive());
            await("the end of its processes")
                    .untilAsserted(() -> assertThat(started).noneMatch(ProcessHandle::isAlive));
            await().untilAsserted(() -> assertNotRegistered(host));
        }
    }

    @Test
    void logsInAtTheListedNodeThatRuns() throws IOException {
        try (ExampleHost host = ExampleHost.start(folder, LOGINS)) {
            logIn(host);
            environment.put("NACOS_ADDRESS", "127.0.0.1:8850,127.0.0.1:8848");
            followReadme(host);
        }
    }

    @Test
    void logsInWithTls() throws IOException {
        TestCertificate certificate = TestCertificate.in(folder.resolve("tls"), "node");
        try (ExampleHost host = ExampleHost.startWithTls(folder, certificate, LOGINS)) {
            logIn(host);
            useTls(host, "localhost:8848", certificate);
            followReadme(host);
        }
    }

    /** Java clients accept any certificate unless they are told not to. */
    @Test
    void refusesAnotherCertificate() throws IOException {
        TestCertificate certificate = TestCertificate.in(folder.resolve("tls"), "node");
        try (ExampleHost host = ExampleHost.startWithTls(folder, certificate)) {
            useTls(host, "localhost:8848", TestCertificate.in(folder.resolve("other"), "other"));

            start(host);

            // Only Java says why it has no connection.
            String refusal =
                    example.isJava()
                            ? "unable to find valid certification path"
                            : "client not connected|read config from both server and cache fail";
            await("see " + log())
                    .atMost(STARTED)
                    .untilAsserted(() -> assertThat(outputAndSdkLog()).containsPattern(refusal));
            assertNotRegistered(host);
        }
    }

    @Test
    void worksBehindPort80() throws IOException {
        assumeTrue(ShippedProxy.Kind.NGINX.isInstalled(), "needs nginx");
        try (ExampleHost host = ExampleHost.start(folder, LOGINS)) {
            logIn(host);
            host.startNginx(documented("listen 80;"), documented("listen 1080;"));
            environment.put("NACOS_ADDRESS", "localhost:80");
            followReadme(host);
        }
    }

    @Test
    void worksBehindPort443() throws IOException {
        assumeTrue(ShippedProxy.Kind.NGINX.isInstalled(), "needs nginx");
        TestCertificate certificate = TestCertificate.in(folder.resolve("tls"), "proxy");
        String files = folder.resolve("tls") + "/";
        try (ExampleHost host = ExampleHost.start(folder, LOGINS)) {
            logIn(host);
            host.startNginx(
                    documented("listen 443 [^}]*?key.pem;").replace("/etc/nginx/", files),
                    documented("listen 1443 [^}]*?key.pem;").replace("/etc/nginx/", files));
            useTls(host, "localhost:443", certificate);
            followReadme(host);
        }
    }

    private void logIn(ExampleHost host) throws IOException {
        host.addUser();
        environment.put("NACOS_USERNAME", ExampleHost.USER);
        environment.put("NACOS_PASSWORD", ExampleHost.PASSWORD);
    }

    private void useTls(ExampleHost host, String address, TestCertificate trusted)
            throws IOException {
        environment.put("NACOS_ADDRESS", example == Example.DUBBO ? address : "https://" + address);
        environment.put("NACOS_CA_FILE", trusted.chain().toString());
        if (example == Example.PYTHON) {
            host.run(documented("openssl req .*"));
            environment.put("NACOS_CERT_FILE", folder.resolve("client.pem").toString());
            environment.put("NACOS_KEY_FILE", folder.resolve("client-key.pem").toString());
        }
        String prefixes = example == Example.DUBBO ? "nacos|tls|dubbo" : "nacos|tls";
        javaOptions =
                documented("(?m)^ +-D(" + prefixes + ")\\.\\S+")
                        .replace("/etc/pharos/ca.pem", trusted.chain().toString())
                        .replace("pharos.example.com:8848", address);
    }

    /** Returns all that matches in the two pages about clients, as one line. */
    private static String documented(String pattern) throws IOException {
        String page =
                Files.readString(Repository.top().resolve("docs/clients.md"))
                        + Files.readString(Repository.top().resolve("docs/reference/clients.md"));
        String found =
                Pattern.compile(pattern)
                        .matcher(page)
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining(" "));
        assertThat(found).as("%s in docs/clients.md", pattern).isNotEmpty();
        return found;
    }

    private Process followReadme(ExampleHost host) throws IOException {
        List<Step> steps = example.steps();
        assertThat(steps.getLast()).isInstanceOf(Step.Output.class);
        Process running = start(host);
        for (Step step : steps.subList(1, steps.size())) {
            switch (step) {
                case Step.Command(String line) -> host.curl(line);
                case Step.Output(String text) -> {
                    await(text + "; see " + log())
                            .atMost(STARTED)
                            .until(
                                    () -> Files.readString(log()),
                                    seen -> !running.isAlive() || seen.contains(text));
                    assertThat(log()).content().contains(text);
                }
            }
        }
        assertThat(host.instances(example.service())).contains("\"healthy\":true");
        return running;
    }

    private Process start(ExampleHost host) throws IOException {
        // Caches and logs of the SDKs are in the home folder; those of Maven and Go stay.
        Path home = Files.createDirectories(folder.resolve("home"));
        if (example.isJava()) {
            environment.put("JAVA_HOME", jdk.toString());
            environment.put(
                    "PATH", jdk.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
            environment.put(
                    "JAVA_TOOL_OPTIONS",
                    "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Duser.home="
                            + home
                            + " "
                            + javaOptions);
            environment.put("MAVEN_OPTS", "-Duser.home=" + System.getProperty("user.home"));
        } else if (example == Example.PYTHON) {
            environment.put("HOME", home.toString());
        }
        Step.Command first = (Step.Command) example.steps().getFirst();
        return host.start(first.line(), example.folder(), environment, log());
    }

    private void assertNotRegistered(ExampleHost host) throws IOException {
        assertThat(host.instances(example.service())).contains("\"hosts\":[]");
    }

    private Path log() {
        return folder.resolve("example.log");
    }

    private String outputAndSdkLog() throws IOException {
        Path sdk = folder.resolve("home/logs/nacos/remote.log");
        return Files.readString(log()) + (Files.exists(sdk) ? Files.readString(sdk) : "");
    }

    /** Looks beside the JDK of the build. */
    private static Optional<Path> jdk17() throws IOException {
        try (Stream<Path> homes = Files.list(OWN_JDK.resolve(".."))) {
            return homes.filter(home -> home.getFileName().toString().matches(".*\\b17\\b.*"))
                    .filter(home -> Files.isExecutable(home.resolve("bin/javac")))
                    .findFirst();
        }
    }
}
