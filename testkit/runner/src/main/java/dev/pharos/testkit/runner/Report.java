package dev.pharos.testkit.runner;

import java.io.PrintStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Prints each failure at once, the progress once a minute, and the counts at the end. */
final class Report implements TestExecutionListener {
    private static final int MESSAGE_LINES = 12;
    private static final int PROGRESS_SECONDS = 60;
    private static final Set<String> METHOD_TYPES =
            Set.of("method", "test-template", "test-factory");

    private final String suite;
    private final String flags;
    private final PrintStream terminal;
    private final PrintStream log;
    private final long startNanos = System.nanoTime();
    private final Map<String, Long> classSeconds = new HashMap<>();
    private final Map<String, Set<String>> skippedByReason = new TreeMap<>();
    private long progressSeconds;
    private int passed;
    private int failed;
    private int skipped;

    Report(String suite, String flags, PrintStream terminal, PrintStream log) {
        this.suite = suite;
        this.flags = flags;
        this.terminal = terminal;
        this.log = log;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (isClass(test)) {
            classSeconds.put(name(test), seconds());
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        log.println("skipped " + name(test) + ": " + reason);
        // These tests belong to another tier, so nothing is missing on this machine.
        if (!reason.contains("--clients")) {
            skippedByReason
                    .computeIfAbsent(reason.strip().split("\n", 2)[0], _ -> new TreeSet<>())
                    .add(className(test));
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
            case ABORTED ->
                    executionSkipped(
                            test,
                            result.getThrowable()
                                    .map(Throwable::getMessage)
                                    .orElse("no reason was given"));
            case FAILED -> fail(test, result.getThrowable().orElseGet(AssertionError::new));
        }
        if (isClass(test)) {
            classSeconds.computeIfPresent(name(test), (_, start) -> seconds() - start);
        }
        if (seconds() - progressSeconds >= PROGRESS_SECONDS) {
            progressSeconds = seconds();
            printCounts("running");
        }
    }

    private void fail(TestIdentifier test, Throwable failure) {
        failed++;
        String title = "failed: " + name(test) + " " + test.getDisplayName();
        log.println(title);
        failure.printStackTrace(log);
        var text = new StringBuilder(title).append('\n');
        failure.toString()
                .lines()
                .limit(MESSAGE_LINES)
                .forEach(line -> text.append("    %.300s%n".formatted(line)));
        Stream.of(failure.getStackTrace())
                .filter(frame -> Objects.equals(frame.getFileName(), className(test) + ".java"))
                .limit(2)
                .forEach(frame -> text.append("    at ").append(frame).append('\n'));
        terminal.println(text + "    repeat: ./pharos test '" + name(test) + "'" + flags);
    }

    @Override
    public synchronized void testPlanExecutionFinished(TestPlan plan) {
        if (passed + failed + skipped > 0) {
            printCounts(hasFailures() ? "FAILED" : "ok");
        }
        skippedByReason.forEach(
                (reason, classes) ->
                        terminal.println(
                                "    skipped in " + String.join(", ", classes) + ": " + reason));
    }

    private void printCounts(String state) {
        terminal.println("%-8s%-14s%4d s  %s".formatted(state, suite, seconds(), counts()));
    }

    synchronized boolean hasFailures() {
        return failed > 0;
    }

    synchronized String counts() {
        return "%d passed, %d failed, %d skipped".formatted(passed, failed, skipped);
    }

    /** Returns the seconds and the name of each class, the slowest class first. */
    synchronized List<String> classTimes() {
        return classSeconds.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(one -> one.getValue() + " " + one.getKey())
                .toList();
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    }

    /** The id of a test starts with two segments: the engine and the top-level class. */
    static boolean isClass(TestIdentifier test) {
        return segments(test).size() == 2;
    }

    private static String className(TestIdentifier test) {
        return segments(test).size() < 2
                ? "*"
                : Selection.simpleName(segments(test).get(1).getValue());
    }

    private static String name(TestIdentifier test) {
        return className(test)
                + segments(test).stream()
                        .filter(one -> METHOD_TYPES.contains(one.getType()))
                        .map(one -> "#" + one.getValue().replaceAll("\\(.*", ""))
                        .findFirst()
                        .orElse("");
    }

    private static List<UniqueId.Segment> segments(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments();
    }
}
