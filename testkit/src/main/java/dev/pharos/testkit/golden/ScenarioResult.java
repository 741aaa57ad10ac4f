package dev.pharos.testkit.golden;

import dev.pharos.testkit.golden.StepResult.Outcome;
import dev.pharos.testkit.golden.replay.RecordedAnswer;
import dev.pharos.testkit.golden.replay.ReplayClock;
import dev.pharos.testkit.golden.replay.Replayer;
import dev.pharos.testkit.golden.replay.Replayer.Servers;
import dev.pharos.testkit.golden.replay.Replayer.Targets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Results of a scenario that was replayed against a server. */
record ScenarioResult(
        String scenario, Map<String, RecordedAnswer> answers, List<StepResult> results) {
    private static final int SHOWN_MAX = 1500;

    /**
     * Replays a scenario, after those that it needs. Thread: blocks for the length of the scenario.
     *
     * @param between runs after each of the earlier scenarios
     */
    static ScenarioResult of(String scenario, Targets targets, ReplayClock clock, Runnable between)
            throws InterruptedException {
        Servers servers = new Servers(targets, Recordings.ofLegacyAlone(scenario).keySet());
        String version = Recordings.version(scenario);
        for (String earlier : Recordings.before(scenario)) {
            Replayer.play(Recordings.scenario(earlier), servers, version, clock);
            between.run();
        }
        Map<String, RecordedAnswer> answers =
                Replayer.play(Recordings.scenario(scenario), servers, version, clock);
        AnswerJudge judge = new AnswerJudge(Recordings.rules(), Recordings.known());
        return new ScenarioResult(scenario, answers, judge.judge(scenario, answers));
    }

    /**
     * Returns a line of counts, and the names of the steps that differ or are not supported yet.
     */
    String summary() {
        return OutcomeCounts.of(results).line(scenario)
                + named("different", Outcome.DIFFERENT)
                + named("not covered", Outcome.UNCOVERED);
    }

    private String named(String what, Outcome outcome) {
        List<String> steps = steps(outcome);
        return steps.isEmpty() ? "" : "\n    " + what + ": " + String.join(" ", steps);
    }

    private List<String> steps(Outcome outcome) {
        return results.stream().filter(v -> v.outcome() == outcome).map(StepResult::step).toList();
    }

    /** Returns what must be fixed, in the server or in the list of exceptions. */
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        for (String step : steps(Outcome.DIFFERENT)) {
            faults.add(new StepId(scenario, step) + " is different");
        }
        faults.addAll(Recordings.known().unneeded(scenario, results));
        return faults;
    }

    /** Returns a report on each step that is not simply equal. */
    String details() {
        Map<String, RecordedAnswer> modern = Recordings.answers(scenario);
        Map<String, RecordedAnswer> legacy = Recordings.legacyAnswers(scenario);
        return results.stream()
                .filter(result -> !result.differences().isEmpty())
                .map(
                        result -> {
                            String step = result.step();
                            return heading(result, Optional.ofNullable(modern.get(step)))
                                    + shown(
                                            Recordings.version(scenario),
                                            Optional.ofNullable(modern.get(step)))
                                    + shown("1.1.3", Optional.ofNullable(legacy.get(step)))
                                    + shown("got", Optional.ofNullable(answers.get(step)));
                        })
                .collect(Collectors.joining("\n"));
    }

    private String heading(StepResult result, Optional<RecordedAnswer> recorded) {
        String request =
                recorded.flatMap(RecordedAnswer::sent)
                        .map(s -> s.method() + " " + cut(s.uri()) + "  " + oneLine(s.body()))
                        .orElse("no request over HTTP");
        return new StepId(scenario, result.step())
                + (" [" + result.outcome() + "] " + result.reason()).stripTrailing()
                + ("\n" + request).stripTrailing()
                + "\n"
                + String.join("\n", result.differences())
                + "\n";
    }

    private static String shown(String whose, Optional<RecordedAnswer> answer) {
        return answer.map(a -> String.format("%-5s | %s%n", whose, line(a))).orElse("");
    }

    private static String line(RecordedAnswer answer) {
        String status = answer.hasStatus() ? String.valueOf(answer.status()) : "";
        String type = answer.header("Content-Type").orElse("");
        return String.join(" ", status, type, answer.error(), oneLine(answer.content().text()));
    }

    private static String oneLine(String text) {
        return cut(text).replace("\r", "").replace("\n", "\\n");
    }

    private static String cut(String text) {
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "...";
    }
}
