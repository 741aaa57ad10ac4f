package dev.pharos.testkit.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.cluster.NodeCluster;
import dev.pharos.testkit.cluster.TestNode;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.distribution.UnpackedDistribution.ProcessResult;
import dev.pharos.testkit.login.Keycloak;
import dev.pharos.testkit.login.LoginSite;
import dev.pharos.testkit.login.TestProvider;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.machine.Tools;
import dev.pharos.testkit.repository.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The web console: its unit tests run, and a Chromium uses it at nodes of the distribution. The
 * steps in the browser are in {@code console/tests}.
 */
// Chromium fails its open requests when a network interface of the machine comes or goes.
@ResourceLock(value = "cut cables", mode = ResourceAccessMode.READ)
final class ConsoleTest {
    private static final Path CONSOLE = Repository.top().resolve("console");
    private static final int TIMEOUT_MINUTES = 18;
    private static final String FIND_BROWSER =
            "command -v chromium-headless-shell || command -v chromium || command -v google-chrome";

    @Test
    void passesItsUnitTests() throws Exception {
        assumeBuilt("node_modules");

        run(Map.of(), List.of("npm", "test"));
    }

    @Test
    void worksFromTheFirstVisit() throws Exception {
        browseAtOneNode("console", "node");
    }

    @Test
    void editsConfigurationsAndShowsTheStatus() throws Exception {
        browseAtOneNode("console-edits", "editing", "status");
    }

    @Test
    void worksBehindAProxyAndWithoutTheAiRegistries() throws Exception {
        browseWith("nacos.extension.ai.enabled=false", List.of(), "console-site", "site");
    }

    @Test
    void goesBackToBeforeAChange() throws Exception {
        browseAtOneNode("console-rollback", "rollback");
    }

    @Test
    @Tag("all")
    void managesNamespacesVersionsAndServices() throws Exception {
        browseAtOneNode("console-lists", "namespaces", "versions", "services");
    }

    @Test
    @Tag("all")
    void marksAndRemovesUnconfirmedInstances() throws Exception {
        browseAtOneNode("console-unconfirmed", "unconfirmed");
    }

    @Test
    @Tag("all")
    void showsWhoDisappearedAfterAChange() throws Exception {
        browseAtOneNode("console-effects", "effects");
    }

    @Test
    @Tag("all")
    void recoversConfigurationsFromApplications() throws Exception {
        browseAtOneNode("console-recovery", "recovery");
    }

    @Test
    @Tag("all")
    void managesSkillsAndHasNoDetours() throws Exception {
        browseAtOneNode("console-skills", "skills", "detours");
    }

    @Test
    @Tag("all")
    void changesConfigurationsSafely() throws Exception {
        browseAtOneNode("console-review", "review", "webhooks");
    }

    @Test
    @Tag("all")
    void worksForManyUsersAndTabs() throws Exception {
        browseAtOneNode("console-users", "access", "transfers", "tabs", "ai");
    }

    @Test
    @Tag("all")
    void showsTheOverviewLocksAndEncryption() throws Exception {
        browseAtOneNode("console-overview", "overview", "administration");
    }

    @Test
    @Tag("all")
    void previewsPublicationsAndGrantsRights() throws Exception {
        browseAtOneNode("console-rights", "publishing", "rights");
    }

    @Test
    @Tag("all")
    void tellsTheTruth() throws Exception {
        browseAtOneNode("console-truth", "truth");
    }

    @Test
    @Tag("all")
    void losesNoChangeOfASecondWindow() throws Exception {
        requireBrowser();
        UnpackedDistribution other =
                UnpackedDistribution.into(
                        Path.of("target", "console-races-other").toAbsolutePath());
        int port = FreePorts.forNodes(1);
        configure(
                other,
                "server.address=127.0.0.1",
                "server.port=" + port,
                "nacos.core.auth.admin.enabled=false",
                "nacos.core.auth.console.enabled=false");
        start(other);
        try {
            browseWith("", List.of(describe(other, port)), "console-races", "races");
        } finally {
            other.script(Map.of(), "shutdown.sh");
        }
    }

    /** The first node serves the console. The second node is the other side of its link. */
    @Test
    @Tag("all")
    void linksToAnotherPharos() throws Exception {
        requireBrowser();
        List<UnpackedDistribution> homes = new ArrayList<>();
        List<String> described = new ArrayList<>();
        try {
            for (String folder : List.of("console-link", "console-link-other")) {
                UnpackedDistribution home =
                        UnpackedDistribution.into(Path.of("target", folder).toAbsolutePath());
                int port = FreePorts.forNodes(1);
                configure(
                        home,
                        "server.address=127.0.0.1",
                        "nacos.core.auth.enabled=true",
                        "server.port=" + port,
                        "pharos.auth.first-admin=false",
                        "pharos.webhooks.allowed-networks=127.0.0.0/8");
                homes.add(home);
                start(home);
                described.add(describe(home, port));
            }
            browse(String.join(",", described), Map.of(), List.of("links"));
        } finally {
            for (UnpackedDistribution home : homes) {
                home.script(Map.of(), "shutdown.sh");
            }
        }
    }

    @Test
    @Tag("all")
    void signsInAtAProvider(@TempDir Path folder) throws Exception {
        requireBrowser();
        int proxy = FreePorts.forNode();
        try (TestProvider provider = LoginSite.provider(behindProxy(proxy));
                EmbeddedNode node =
                        EmbeddedNode.start(
                                folder, FreePorts.forNode(), signOnSettings(provider.issuer()))) {
            signIn(List.of(node), proxy);
        }
    }

    @Test
    @Tag("all")
    void signsInAtKeycloakWithACluster() throws Exception {
        requireBrowser();
        int proxy = FreePorts.forNode();
        Path folder = Path.of("target", "console-keycloak").toAbsolutePath();
        try (Keycloak keycloak = Keycloak.start(folder, behindProxy(proxy));
                NodeCluster cluster =
                        NodeCluster.start(
                                folder, 3, LoginSite.options(signOnSettings(keycloak.issuer())))) {
            signIn(cluster.nodes(), proxy);
        }
    }

    private static String behindProxy(int port) {
        return "http://127.0.0.1:" + port + "/tools/pharos/";
    }

    private static Map<String, String> signOnSettings(String issuer) {
        Map<String, String> settings = TestProvider.settings(issuer);
        settings.put("pharos.auth.oidc.name", "Example Corp");
        settings.put("pharos.auth.first-admin", "false");
        settings.put("pharos.auth.report-only", "true");
        return settings;
    }

    private static void signIn(List<? extends TestNode> nodes, int proxy) throws Exception {
        String described =
                nodes.stream()
                        .map(node -> "{\"url\":\"http://" + node.address() + "/nacos/\"}")
                        .collect(Collectors.joining(","));
        browse(described, Map.of("PHAROS_PROXY_PORT", String.valueOf(proxy)), List.of("signOn"));
    }

    private static void browseAtOneNode(String folder, String... names) throws Exception {
        browseWith("", List.of(), folder, names);
    }

    /** Starts the node that serves the console. The tests can also reach the other nodes. */
    private static void browseWith(
            String setting, List<String> others, String folder, String... names) throws Exception {
        requireBrowser();
        UnpackedDistribution home =
                UnpackedDistribution.into(Path.of("target", folder).toAbsolutePath());
        int port = FreePorts.forNodes(1);
        Path keys = Files.writeString(home.folder().resolve("conf/keys"), KeyFile.newKey());
        configure(
                home,
                "server.port=" + port,
                setting,
                "pharos.encryption.key-file=" + keys,
                "pharos.auth.first-admin=false",
                "pharos.webhooks.allowed-networks=127.0.0.0/8");
        start(home);
        try {
            Stream<String> nodes = Stream.concat(Stream.of(describe(home, port)), others.stream());
            browse(nodes.collect(Collectors.joining(",")), Map.of(), List.of(names));
        } finally {
            home.script(Map.of(), "shutdown.sh");
        }
    }

    /** The steps in the browser order here when to kill and to start the node and its database. */
    @Test
    @Tag("all")
    void outlivesItsNodeAndItsDatabase() throws Exception {
        requireBrowser();
        UnpackedDistribution home =
                UnpackedDistribution.into(Path.of("target", "console-outages").toAbsolutePath());
        int port = FreePorts.forNodes(1);
        try (MariaDb database = MariaDb.start(Path.of("target", "console-database"))) {
            database.runFile("nacos", home.folder().resolve("conf/mysql-schema.sql"));
            configure(
                    home,
                    "server.port=" + port,
                    "nacos.core.auth.console.enabled=false",
                    "spring.sql.init.platform=mysql",
                    "db.num=1",
                    "db.url.0=" + database.url("nacos"),
                    "db.user=" + MariaDb.USER,
                    "db.password=" + MariaDb.PASSWORD);
            HttpServer control =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
            offer(control, "/kill-database", database::kill);
            offer(control, "/start-database", database::restart);
            offer(control, "/kill-node", () -> kill(home));
            offer(control, "/start-node", () -> start(home));
            control.start();
            try {
                start(home);
                String address = "http://127.0.0.1:" + control.getAddress().getPort() + "/";
                browse(describe(home, port), Map.of("PHAROS_CONTROL", address), List.of("outages"));
            } finally {
                control.stop(0);
                home.script(Map.of(), "shutdown.sh");
            }
        }
    }

    private interface Step {
        void carryOut() throws IOException, InterruptedException;
    }

    private static void offer(HttpServer control, String path, Step step) {
        control.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        step.carryOut();
                        exchange.sendResponseHeaders(204, -1);
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /** Starts a node that leaves a part of this machine's addresses unchecked. */
    private static void start(UnpackedDistribution home) throws IOException, InterruptedException {
        Map<String, String> allowed =
                Map.of("PHAROS_REGISTRY_ALLOWED_NETWORKS", "127.0.0.0/8,::1,!127.0.9.0/24");
        ProcessResult result = home.script(allowed, "startup.sh", "-m", "standalone");
        assertThat(result.status()).as(result.text()).isZero();
    }

    private static void kill(UnpackedDistribution home) throws IOException {
        ProcessHandle node =
                ProcessHandle.of(UnpackedDistribution.pid(home.folder())).orElseThrow();
        node.destroyForcibly();
        node.onExit().join();
    }

    @Test
    @Tag("all")
    void showsANewLeader() throws Exception {
        requireBrowser();
        List<UnpackedDistribution> homes =
                ThreeUnpackedNodes.unpack(Path.of("target", "console-cluster"));
        try (ThreeUnpackedNodes nodes = ThreeUnpackedNodes.at("127.0.0.1", "127.0.0.1", homes)) {
            for (UnpackedDistribution home : homes) {
                configure(home, "nacos.core.auth.console.enabled=false");
            }
            nodes.start();
            ThreeUnpackedNodes.leaderOf(nodes.unpackedNodes());
            Stream<String> described =
                    nodes.unpackedNodes().stream()
                            .map(node -> describe(node.home(), node.grpcPort() - 1000));
            browse(described.collect(Collectors.joining(",")), Map.of(), List.of("cluster"));
        }
    }

    private static void requireBrowser() throws IOException {
        assumeBuilt("dist/index.html");
        Process search = new ProcessBuilder("sh", "-c", FIND_BROWSER).start();
        String problem = "Chromium is not on the PATH";
        assumeThat(Tools.found(search.inputReader().readLine() != null, problem))
                .as(problem)
                .isTrue();
    }

    private static void assumeBuilt(String file) {
        String problem = "the console was not built";
        assumeThat(Tools.found(Files.exists(CONSOLE.resolve(file)), problem)).as(problem).isTrue();
    }

    private static void configure(UnpackedDistribution home, String... lines) throws IOException {
        Files.write(
                home.folder().resolve("conf/application.properties"),
                List.of(lines),
                StandardOpenOption.APPEND);
    }

    private static String describe(UnpackedDistribution home, int port) {
        try {
            long pid = UnpackedDistribution.pid(home.folder());
            return "{\"url\":\"http://127.0.0.1:%d/nacos/\",\"pid\":%d}".formatted(port, pid);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs the tests in the files {@code tests/NAME.browser.ts} at these nodes. */
    private static void browse(String nodes, Map<String, String> variables, List<String> names)
            throws Exception {
        Map<String, String> all = new HashMap<>(variables);
        all.put("PHAROS_NODES", "[" + nodes + "]");
        Stream<String> files = names.stream().map(name -> "tests/" + name + ".browser.ts");
        run(all, Stream.concat(Stream.of("npm", "run", "test:browser"), files).toList());
    }

    /** Runs a command in the console's folder. */
    private static void run(Map<String, String> variables, List<String> command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).directory(CONSOLE.toFile());
        builder.environment().putAll(variables);
        builder.environment().put("NO_COLOR", "1");
        Process process = builder.redirectErrorStream(true).start();
        try (InputStream output = process.getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(text).isZero();
        }
    }
}
