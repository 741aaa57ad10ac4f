package dev.pharos.testkit.golden;

import dev.pharos.testkit.golden.replay.ReplayClock;
import dev.pharos.testkit.golden.replay.ReplayTarget;
import dev.pharos.testkit.golden.replay.Replayer.Targets;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Replays scenarios against two running servers, which should be fresh, and prints the differences:
 * {@code http://127.0.0.1:8848 http://127.0.0.1:8858 10-naming 20}. The second server gets the
 * requests that 2.5.1 refused and 1.1.3 accepted. {@code -Dconsole=} names the port for web
 * consoles, which some scenarios need.
 *
 * <p>Exits with 1 when a step differs and no exception explains it.
 */
public final class ReplayMain {
    private ReplayMain() {}

    public static void main(String[] arguments) throws InterruptedException {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        List<String> scenarios =
                arguments.length < 3
                        ? List.of()
                        : matching(List.of(arguments).subList(2, arguments.length));
        if (scenarios.isEmpty()) {
            out.println("usage: http://HOST:PORT http://HOST:PORT SCENARIO... (beginnings)");
            out.println("scenarios: " + String.join(" ", Recordings.scenarios()));
            System.exit(2);
        }
        ReplayTarget main = ReplayTarget.parse(arguments[0]);
        Optional<ReplayTarget> console =
                Optional.ofNullable(System.getProperty("console")).map(ReplayTarget::parse);
        Targets targets = new Targets(main, ReplayTarget.parse(arguments[1]), console.orElse(main));
        boolean good = true;
        for (String scenario : scenarios) {
            ScenarioResult result =
                    ScenarioResult.of(scenario, targets, ReplayClock.real(), () -> {});
            out.println(result.details());
            out.println(result.summary());
            good &= result.faults().isEmpty();
        }
        System.exit(good ? 0 : 1);
    }

    private static List<String> matching(List<String> beginnings) {
        return Recordings.scenarios().stream()
                .filter(name -> beginnings.stream().anyMatch(name::startsWith))
                .toList();
    }
}
