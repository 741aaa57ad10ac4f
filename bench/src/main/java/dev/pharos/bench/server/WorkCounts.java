package dev.pharos.bench.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the work of server processes. These counts repeat from run to run, whereas CPU time
 * depends on the other load of the machine.
 *
 * <p>Each map has one counter for each thread, process or connection. A thread or a connection that
 * ends during a measurement is not counted.
 *
 * @param allocated the bytes that threads have allocated, which only a JVM reveals
 * @param systemCalls the system calls that read or write. Linux does not count {@code send} and
 *     {@code recv}, which a JVM does not use for TCP.
 * @param messages the TCP segments with data between the processes
 */
public record WorkCounts(
        long atNanos,
        Map<String, Long> allocated,
        Map<String, Long> wakeUps,
        Map<String, Long> systemCalls,
        Map<String, Long> messages) {
    private static final Pattern THREAD = Pattern.compile("allocated=(\\d+)([BKMG]).* nid=(\\d+)");
    private static final Pattern WAKE_UPS = Pattern.compile("\nvoluntary_ctxt_switches:\\s+(\\d+)");
    private static final Pattern CALLS = Pattern.compile("sysc[rw]: (\\d+)");
    private static final Pattern SOCKET =
            Pattern.compile(
                    ":(\\d+) +\\S+:(\\d+) +users:.*pid=(\\d+).*\n(?:.* data_segs_out:(\\d+))?");

    /** Reads the counters. Needs Linux and its program {@code ss}. */
    public static WorkCounts of(List<Long> pids) {
        var counts =
                new WorkCounts(
                        System.nanoTime(),
                        new HashMap<>(),
                        new HashMap<>(),
                        new HashMap<>(),
                        new HashMap<>());
        try {
            for (long pid : pids) {
                counts.readAllocated(pid);
                counts.readKernel(Path.of("/proc", Long.toString(pid)));
            }
            counts.readMessages(pids);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return counts;
    }

    /**
     * Describes the work since an earlier reading, divided by a number of seconds, clients or
     * requests.
     */
    public String since(WorkCounts before, double units) {
        return String.format(
                Locale.ROOT,
                "%.1f KB allocated, %.2f wake-ups, %.2f reads and writes, %.2f"
                        + " messages between nodes",
                growth(before.allocated, allocated) / units / 1024,
                growth(before.wakeUps, wakeUps) / units,
                growth(before.systemCalls, systemCalls) / units,
                growth(before.messages, messages) / units);
    }

    public String perSecondSince(WorkCounts before) {
        return since(before, (atNanos - before.atNanos) / 1e9);
    }

    private static long growth(Map<String, Long> before, Map<String, Long> now) {
        return now.entrySet().stream()
                .mapToLong(one -> one.getValue() - before.getOrDefault(one.getKey(), 0L))
                .sum();
    }

    private void readAllocated(long pid) throws IOException {
        String program = ProcessHandle.of(pid).flatMap(one -> one.info().command()).orElse("");
        if (!program.endsWith("/java")) {
            return;
        }
        for (MatchResult thread :
                THREAD.matcher(ProcessStats.jcmd(pid, "Thread.print -e")).results().toList()) {
            int shift = 10 * "BKMG".indexOf(thread.group(2));
            allocated.put(thread.group(3), Long.parseLong(thread.group(1)) << shift);
        }
    }

    private void readKernel(Path process) throws IOException {
        read(process.resolve("io"), CALLS, systemCalls);
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            threads.forEach(thread -> read(thread.resolve("status"), WAKE_UPS, wakeUps));
        }
    }

    private static void read(Path file, Pattern numbers, Map<String, Long> counters) {
        try {
            counters.put(
                    file.toString(),
                    numbers.matcher(Files.readString(file))
                            .results()
                            .mapToLong(one -> Long.parseLong(one.group(1)))
                            .sum());
        } catch (IOException _) {
            // The thread has just ended.
        }
    }

    /** Counts the connections whose two ends both belong to the processes. */
    private void readMessages(List<Long> pids) throws IOException {
        Process ss = new ProcessBuilder("ss", "-Htinp").start();
        List<MatchResult> ends =
                SOCKET.matcher(new String(ss.getInputStream().readAllBytes(), UTF_8))
                        .results()
                        .filter(end -> pids.contains(Long.valueOf(end.group(3))))
                        .toList();
        Set<String> reversed =
                ends.stream()
                        .map(end -> end.group(2) + ">" + end.group(1))
                        .collect(Collectors.toSet());
        for (MatchResult end : ends) {
            String ports = end.group(1) + ">" + end.group(2);
            if (reversed.contains(ports) && end.group(4) != null) {
                messages.put(ports, Long.valueOf(end.group(4)));
            }
        }
    }
}
