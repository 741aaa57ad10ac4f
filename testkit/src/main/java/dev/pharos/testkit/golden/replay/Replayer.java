package dev.pharos.testkit.golden.replay;

import dev.pharos.testkit.golden.json.JsonValue;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Replays a scenario against a server, in its order and with its waits. */
public final class Replayer {
    private static final int ANSWER_SECONDS = 30;
    private static final int JOIN_SECONDS = 60;

    /**
     * Addresses of the servers.
     *
     * @param aside server for the requests that 2.5.1 refused and 1.1.3 accepted, so that the state
     *     of the main one stays like that of 2.5.1
     * @param console port of the main one for web consoles
     */
    public record Targets(ReplayTarget main, ReplayTarget aside, ReplayTarget console) {}

    /**
     * Servers for the steps: the main one, and one aside for those steps that would change later
     * answers of the main one.
     *
     * @param steps the steps that only the server aside gets; it also gets a copy of all others
     *     that may change its state
     */
    public record Servers(Targets targets, Set<String> steps) {
        public Servers {
            steps = Set.copyOf(steps);
        }

        /** Uses one server for all steps. */
        public static Servers one(ReplayTarget target) {
            return new Servers(new Targets(target, target, target), Set.of());
        }

        private ReplayTarget of(ScenarioStep step) {
            if (step.text("target").equals(Optional.of("console"))) {
                return targets.console();
            }
            return steps.contains(step.name()) ? targets.aside() : targets.main();
        }

        private boolean goesToBoth(ScenarioStep step) {
            return !steps.isEmpty()
                    && !steps.contains(step.name())
                    && !step.line().isTrue("background")
                    && !step.text("method").orElse("GET").equals("GET");
        }
    }

    /**
     * Condition that an answer must meet before the scenario continues, and for how long the step
     * is repeated.
     */
    private record Until(JsonValue.Members rule) {
        private static final Duration TIMEOUT = Duration.ofSeconds(15);
        private static final Duration INTERVAL = Duration.ofMillis(300);

        boolean isMetBy(RecordedAnswer answer) {
            String body = answer.content().text();
            return rule.number("status").map(BigDecimal::intValueExact).orElse(answer.status())
                            == answer.status()
                    && rule.text("contains").map(body::contains).orElse(true)
                    && !rule.text("absent").map(body::contains).orElse(false);
        }

        Duration timeout() {
            return ScenarioStep.seconds(rule, "timeout", TIMEOUT);
        }

        Duration interval() {
            return ScenarioStep.seconds(rule, "interval", INTERVAL);
        }
    }

    private final Servers servers;
    private final String version;
    private final ReplayClock clock;
    private final Variables variables;
    private final ScenarioListeners listeners;
    private final Map<String, CompletableFuture<RecordedAnswer>> waiting = new LinkedHashMap<>();

    private Replayer(
            Servers servers, String version, ReplayClock clock, ScenarioListeners listeners) {
        this.servers = servers;
        this.version = version;
        this.clock = clock;
        this.variables = new Variables(version);
        this.listeners = listeners;
    }

    /**
     * Returns the answers by step, in order; steps that only prepare something have none.
     *
     * <p>Thread: blocks for the length of the scenario.
     *
     * @param version of the server whose steps are replayed; some are for some versions only
     */
    public static Map<String, RecordedAnswer> play(
            Scenario scenario, Servers servers, String version, ReplayClock clock)
            throws InterruptedException {
        try (ScenarioListeners listeners = new ScenarioListeners()) {
            return new Replayer(servers, version, clock, listeners).play(scenario);
        }
    }

    private Map<String, RecordedAnswer> play(Scenario scenario) throws InterruptedException {
        Map<String, RecordedAnswer> answers = new LinkedHashMap<>();
        for (ScenarioStep step : scenario.steps()) {
            if (step.appliesTo(version)) {
                Optional<RecordedAnswer> answer = take(step.filledIn(variables));
                if (answer.isPresent()) {
                    answers.put(step.name(), answer.get());
                    step.detail("capture").ifPresent(c -> variables.capture(c, answer.get()));
                }
            }
        }
        return answers;
    }

    private Optional<RecordedAnswer> take(ScenarioStep step) throws InterruptedException {
        clock.pause(step.seconds("wait", 0));
        if (step.line().isTrue("background")) {
            CompletableFuture<RecordedAnswer> answer = new CompletableFuture<>();
            waiting.put(step.name(), answer);
            Thread.ofVirtual().start(() -> answer.complete(ask(step)));
            return Optional.empty();
        }
        if (step.has("set")) {
            step.detail("set").ifPresent(variables::set);
            return Optional.empty();
        }
        if (step.has("udp")) {
            return listeners.udp(step);
        }
        if (step.has("tcp")) {
            return listeners.tcp(step);
        }
        return Optional.of(step.has("join") ? join(step) : askUntilMet(step));
    }

    private RecordedAnswer join(ScenarioStep step) {
        CompletableFuture<RecordedAnswer> answer = waiting.get(step.text("join").orElseThrow());
        if (answer == null) {
            throw new IllegalStateException(step.name() + " joins a step that has not begun");
        }
        long timeoutMillis = step.seconds("timeout", JOIN_SECONDS).toMillis();
        RecordedAnswer late = RecordedAnswer.failed(Optional.empty(), "still waiting");
        return answer.copy().completeOnTimeout(late, timeoutMillis, TimeUnit.MILLISECONDS).join();
    }

    private RecordedAnswer askUntilMet(ScenarioStep step) throws InterruptedException {
        Until until = new Until(step.detail("until").orElse(new JsonValue.Members(Map.of())));
        long start = clock.nanos();
        RecordedAnswer answer = ask(step);
        while (!until.isMetBy(answer)
                && Duration.ofNanos(clock.nanos() - start).compareTo(until.timeout()) <= 0) {
            clock.pause(until.interval());
            answer = ask(step);
        }
        return answer;
    }

    private RecordedAnswer ask(ScenarioStep step) {
        boolean digestOnly = step.text("keep").equals(Optional.of("hash"));
        RawRequest request = RawRequest.of(step);
        Duration timeout = step.seconds("timeout", ANSWER_SECONDS);
        if (servers.goesToBoth(step)) {
            new RawHttp(servers.targets().aside()).send(request, timeout, digestOnly);
        }
        RecordedAnswer answer = new RawHttp(servers.of(step)).send(request, timeout, digestOnly);
        return answer.map(servers.targets().main()::asRecorded); // the console port tells it too
    }
}
