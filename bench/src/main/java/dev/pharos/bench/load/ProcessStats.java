package dev.pharos.bench.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Statistics of a process, from {@code /proc}. */
final class ProcessStats {
    private static final double TICKS_PER_SECOND = 100;

    private ProcessStats() {}

    /** Returns user and system time. The kernel counts it in steps of 10 ms. */
    static double cpuSeconds(long pid) {
        List<String> fields = statFields(pid);
        return (Long.parseLong(fields.get(11)) + Long.parseLong(fields.get(12))) / TICKS_PER_SECOND;
    }

    /** Returns the uptime of the machine at which a process began. */
    static double startSeconds(long pid) {
        return Long.parseLong(statFields(pid).get(19)) / TICKS_PER_SECOND;
    }

    static double uptimeSeconds() {
        return Double.parseDouble(read(Path.of("/proc/uptime")).split(" ", -1)[0]);
    }

    private static List<String> statFields(long pid) {
        String stat = read(pid, "stat");
        return List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
    }

    /**
     * Returns the CPU time without that of the JIT compilers, which become idle after a while, and
     * on a busy machine only after a long time.
     */
    static double workSeconds(long pid) {
        return ofThreads(pid, ProcessStats::workNanos) / 1e9;
    }

    private static long workNanos(Path thread) throws IOException {
        return Files.readString(thread.resolve("comm")).contains("CompilerThre")
                ? 0
                : Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]);
    }

    static double residentMegabytes(long pid) {
        return megabytes(pid, "VmRSS:");
    }

    static double peakMegabytes(long pid) {
        return megabytes(pid, "VmHWM:");
    }

    private static double megabytes(long pid, String field) {
        String kilobytes =
                read(pid, "status")
                        .lines()
                        .filter(line -> line.startsWith(field))
                        .map(line -> line.replaceAll("\\D", ""))
                        .findFirst()
                        .orElseThrow();
        return Long.parseLong(kilobytes) / 1024.0;
    }

    /** Returns the number of voluntary and involuntary context switches of all threads. */
    static long switches(long pid) {
        return ofThreads(pid, ProcessStats::switchesOfThread);
    }

    private static long switchesOfThread(Path thread) throws IOException {
        return Files.readAllLines(thread.resolve("status")).stream()
                .filter(line -> line.contains("ctxt_switches:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private interface Figure {
        long of(Path thread) throws IOException;
    }

    /** Returns the sum over all threads that still exist. */
    private static long ofThreads(long pid, Figure figure) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.mapToLong(thread -> ofThread(thread, figure)).sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long ofThread(Path thread, Figure figure) {
        try {
            return figure.of(thread);
        } catch (IOException _) {
            return 0; // the thread has just ended
        }
    }

    private static String read(long pid, String file) {
        return read(Path.of("/proc", Long.toString(pid), file));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
