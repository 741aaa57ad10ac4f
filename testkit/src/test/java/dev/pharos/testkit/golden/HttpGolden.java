package dev.pharos.testkit.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.EmbeddedNode;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestNode;
import dev.pharos.testkit.golden.replay.ReplayClock;
import dev.pharos.testkit.golden.replay.ReplayTarget;
import dev.pharos.testkit.golden.replay.Replayer.Targets;
import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends recorded requests to Pharos, and compares its answers with those of real servers. The
 * scenarios run in parallel, each against one or two nodes of its own; {@code target/golden} lists
 * the differences.
 *
 * <p>{@code -Dgolden=10,2} runs only the scenarios whose names begin so.
 */
@TestInstance(Lifecycle.PER_CLASS)
final class HttpGolden {
    private static final Path FOLDER = Path.of("target", "golden");

    /** Scenarios of the core functions in HTTP v1, for which a total is checked. */
    private static final List<String> COUNTED =
            List.of("10", "11", "12", "13", "14", "20", "21", "22", "24", "30");

    /** Minimum of equal steps in these scenarios. Unit: percent. */
    private static final double COUNTED_MIN = 90;

    /** Minimum of steps that are equal or differ for a reason in the list. Unit: percent. */
    private static final double EXPLAINED_MIN = 97;

    /** With {@code --all}, the nodes have the start and the heap of real ones. */
    private static final boolean AS_PROCESSES = Boolean.getBoolean("tests.long");

    /**
     * Settings of the recorded servers: their address, which details they show, that they keep no
     * unconfirmed instances, and that they allow every origin.
     */
    private static final Map<String, String> AS_RECORDED =
            Map.of(
                    "nacos.inetutils.ip-address",
                    "127.0.0.1",
                    "management.endpoints.web.exposure.include",
                    "health",
                    "pharos.auth.first-admin",
                    "false",
                    "pharos.registry.unconfirmed-max",
                    "0",
                    "pharos.http.origins",
                    "*");

    private static final Map<String, String> WITHOUT_LOGIN =
            Map.of(
                    "nacos.core.auth.admin.enabled", "false",
                    "nacos.core.auth.console.enabled", "false");

    private static final Map<String, String> WITH_LOGIN =
            Map.of(
                    "nacos.core.auth.enabled",
                    "true",
                    "pharos.auth.server-identity",
                    "true",
                    "nacos.core.auth.server.identity.key",
                    "nacosIdKey",
                    "nacos.core.auth.server.identity.value",
                    "nacosIdValue");

    /** Scenarios mostly wait, so they get threads of their own instead of those of JUnit. */
    private static final int AT_ONCE = 8;

    /** Accounts have no caches, for which the scenarios with logins wait. */
    private static final Duration WITH_LOGIN_PAUSE = Duration.ofMillis(200);

    /**
     * On a busy machine, instances can expire or be checked between two steps that follow at once
     * in the recording.
     */
    private static final int REPEATS = 3;

    private final Map<String, ScenarioResult> results = new ConcurrentSkipListMap<>();
    private final Map<String, Future<Played>> playing = new HashMap<>();

    /** The best result of a scenario, and the faults that each repetition had. */
    private record Played(ScenarioResult best, List<String> faults) {}

    static Stream<String> scenarios() {
        List<String> wanted = List.of(System.getProperty("golden", "").split(",", -1));
        return Recordings.scenarios().stream()
                .filter(name -> wanted.stream().anyMatch(name::startsWith));
    }

    @BeforeAll
    void begin() throws IOException {
        Files.createDirectories(FOLDER);
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        scenarios().forEach(name -> playing.put(name, threads.submit(() -> repeat(name))));
        threads.shutdown();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void answersLikeRealServers(String scenario) throws Exception {
        Played played = Objects.requireNonNull(playing.get(scenario)).get();
        ScenarioResult best = played.best();
        results.put(scenario, best);
        Path details = FOLDER.resolve(scenario + ".txt");
        Files.writeString(details, best.details());
        assertThat(played.faults()).as(scenario + ", see testkit/" + details).isEmpty();
        assertThat(OutcomeCounts.of(best.results()).share())
                .as("percent of equal steps in %s", scenario)
                .isGreaterThanOrEqualTo(Recordings.minimumShare(scenario));
    }

    /** A difference is one that remains when the scenario is repeated, see {@link #REPEATS}. */
    private static Played repeat(String scenario) throws Exception {
        ScenarioResult best = play(scenario);
        List<String> faults = new ArrayList<>(best.faults());
        for (int repeat = 0; repeat < REPEATS && !faults.isEmpty(); repeat++) {
            ScenarioResult next = play(scenario);
            faults.retainAll(next.faults());
            best = next.faults().size() < best.faults().size() ? next : best;
        }
        return new Played(best, faults);
    }

    private static ScenarioResult play(String scenario) throws Exception {
        String console = String.valueOf(FreePorts.forNode());
        try (TestNode main = start(scenario, "", Map.of("nacos.console.port", console));
                TestNode aside = aside(scenario, main)) {
            Targets targets =
                    new Targets(
                            target(main.address()),
                            target(aside.address()),
                            target("127.0.0.1:" + console));
            ReplayClock clock =
                    Recordings.hasLogin(scenario)
                            ? ReplayClock.atMost(WITH_LOGIN_PAUSE)
                            : ReplayClock.real();
            return ScenarioResult.of(scenario, targets, clock, () -> demote(scenario, main));
        }
    }

    /**
     * Takes the administrator role from the user nacos. On the recorded server, scenario 61 did
     * that with a request that Pharos refuses, because no administrator would be left.
     */
    private static void demote(String scenario, TestNode node) {
        String data = FOLDER.resolve(scenario).resolve(AS_PROCESSES ? "data" : "").toString();
        Cli.Result added = Cli.run("user", "add", "keeper", "--admin", "--data", data);
        assertThat(added.status()).as(added.text()).isZero();
        String token = DataFolder.operatorToken(Path.of(data)).orElseThrow();
        String[] form = {"role", "ROLE_ADMIN", "username", "nacos", "accessToken", token};
        assertThat(node.curl().ask("DELETE", "/v1/auth/roles", form)).contains("ok!");
    }

    /** Starts a second node if some requests go there; else returns the main one. */
    private static TestNode aside(String scenario, TestNode main) throws Exception {
        return Recordings.ofLegacyAlone(scenario).isEmpty()
                ? main
                : start(scenario, "-aside", Map.of());
    }

    private static TestNode start(String scenario, String suffix, Map<String, String> more)
            throws Exception {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(AS_RECORDED);
        settings.putAll(Recordings.hasLogin(scenario) ? WITH_LOGIN : WITHOUT_LOGIN);
        Path folder = FOLDER.resolve(scenario + suffix);
        if (!AS_PROCESSES) {
            return EmbeddedNode.start(Folders.emptied(folder), FreePorts.forNode(), settings);
        }
        return NodeProcess.start(
                folder,
                settings.entrySet().stream()
                        .map(one -> "--set=" + one.getKey() + "=" + one.getValue())
                        .toArray(String[]::new));
    }

    private static ReplayTarget target(String address) {
        return ReplayTarget.parse("http://" + address);
    }

    @AfterAll
    void sumUp() throws IOException {
        playing.values().forEach(late -> late.cancel(true));
        OutcomeCounts counted = tally(name -> COUNTED.contains(name.substring(0, 2)));
        OutcomeCounts all = tally(_ -> true);
        String summary =
                Stream.concat(
                                results.values().stream().map(ScenarioResult::summary),
                                Stream.of(counted.line("counted"), all.line("all")))
                        .collect(Collectors.joining("\n"));
        System.out.println(summary);
        Files.writeString(FOLDER.resolve("summary.txt"), summary);
        if (results.size() == Recordings.scenarios().size()) {
            assertThat(counted.share()).as("percent counted").isGreaterThanOrEqualTo(COUNTED_MIN);
            assertThat(all.explainedShare())
                    .as("percent explained")
                    .isGreaterThanOrEqualTo(EXPLAINED_MIN);
        }
    }

    private OutcomeCounts tally(Predicate<String> scenarios) {
        return OutcomeCounts.of(
                results.values().stream()
                        .filter(result -> scenarios.test(result.scenario()))
                        .flatMap(result -> result.results().stream())
                        .toList());
    }
}
