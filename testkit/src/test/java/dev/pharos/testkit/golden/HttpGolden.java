package dev.pharos.testkit.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.golden.replay.ReplayClock;
import dev.pharos.testkit.golden.replay.ReplayTarget;
import dev.pharos.testkit.golden.replay.Replayer.Targets;
import dev.pharos.testkit.machine.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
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
@Execution(ExecutionMode.CONCURRENT)
@Order(3)
final class HttpGolden {
    private static final Path FOLDER = Path.of("target", "golden");

    /** Scenarios of the core functions in HTTP v1, for which a total is checked. */
    private static final List<String> COUNTED =
            List.of("10", "11", "12", "13", "14", "20", "21", "22", "24", "30");

    /** Minimum of equal steps in these scenarios. Unit: percent. */
    private static final double COUNTED_MIN = 90;

    /** Minimum of steps that are equal or differ for a reason in the list. Unit: percent. */
    private static final double EXPLAINED_MIN = 97;

    /** Settings of the recorded servers: their address, and which details they show. */
    private static final List<String> AS_RECORDED =
            List.of(
                    "--set=nacos.server.ip=127.0.0.1",
                    "--set=management.endpoints.web.exposure.include=health",
                    "--set=pharos.auth.first-admin=false");

    private static final List<String> WITHOUT_LOGIN =
            List.of(
                    "--set=nacos.core.auth.admin.enabled=false",
                    "--set=nacos.core.auth.console.enabled=false");

    private static final List<String> WITH_LOGIN =
            List.of(
                    "--set=nacos.core.auth.enabled=true",
                    "--set=nacos.core.auth.server.identity.key=nacosIdKey",
                    "--set=nacos.core.auth.server.identity.value=nacosIdValue");

    /** Accounts have no caches, for which the scenarios with logins wait. */
    private static final Duration WITH_LOGIN_PAUSE = Duration.ofMillis(200);

    /**
     * On a busy machine, instances can expire or be checked between two steps that follow at once
     * in the recording.
     */
    private static final int REPEATS = 3;

    private final Map<String, ScenarioResult> results = new ConcurrentSkipListMap<>();

    static Stream<String> scenarios() {
        List<String> wanted = List.of(System.getProperty("golden", "").split(",", -1));
        return Recordings.scenarios().stream()
                .filter(name -> wanted.stream().anyMatch(name::startsWith));
    }

    /** A difference is one that remains when the scenario is repeated, see {@link #REPEATS}. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("scenarios")
    void answersLikeRealServers(String scenario) throws IOException, InterruptedException {
        Files.createDirectories(FOLDER);
        ScenarioResult best = play(scenario);
        List<String> faults = new ArrayList<>(best.faults());
        for (int repeat = 0; repeat < REPEATS && !faults.isEmpty(); repeat++) {
            ScenarioResult next = play(scenario);
            faults.retainAll(next.faults());
            best = next.faults().size() < best.faults().size() ? next : best;
        }
        results.put(scenario, best);
        Path details = FOLDER.resolve(scenario + ".txt");
        Files.writeString(details, best.details());
        assertThat(faults).as(scenario + ", see testkit/" + details).isEmpty();
        assertThat(OutcomeCounts.of(best.results()).share())
                .as("percent of equal steps in %s", scenario)
                .isGreaterThanOrEqualTo(Recordings.minimumShare(scenario));
    }

    private static ScenarioResult play(String scenario) throws InterruptedException {
        String port = "--set=nacos.console.port=" + FreePorts.forNode();
        try (NodeProcess main =
                        NodeProcess.start(FOLDER.resolve(scenario), options(scenario, port));
                NodeProcess aside = aside(scenario, main)) {
            ReplayTarget console =
                    ReplayTarget.parse("http://127.0.0.1:" + port.replaceFirst(".*=", ""));
            Targets targets = new Targets(target(main), target(aside), console);
            ReplayClock clock =
                    Recordings.hasLogin(scenario)
                            ? ReplayClock.atMost(WITH_LOGIN_PAUSE)
                            : ReplayClock.real();
            return ScenarioResult.of(scenario, targets, clock);
        }
    }

    /** Starts a second node if some requests go there; else returns the main one. */
    private static NodeProcess aside(String scenario, NodeProcess main) {
        return Recordings.ofLegacyAlone(scenario).isEmpty()
                ? main
                : NodeProcess.start(FOLDER.resolve(scenario + "-aside"), options(scenario));
    }

    private static String[] options(String scenario, String... more) {
        List<String> login = Recordings.hasLogin(scenario) ? WITH_LOGIN : WITHOUT_LOGIN;
        return Stream.of(AS_RECORDED, login, List.of(more))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    private static ReplayTarget target(NodeProcess node) {
        return ReplayTarget.parse("http://" + node.address());
    }

    @AfterAll
    void sumUp() throws IOException {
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
