package dev.pharos.bench.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Statistics of a process, from {@code /proc}. */
public final class ProcessStats {
    private static final double TICKS_PER_SECOND = 100;

    private ProcessStats() {}

    /** Returns user and system time. The kernel counts it in steps of 10 ms. */
    public static double cpuSeconds(long pid) {
        List<String> fields = statFields(pid);
        return (Long.parseLong(fields.get(11)) + Long.parseLong(fields.get(12))) / TICKS_PER_SECOND;
    }

    public static double cpuSeconds(List<Long> pids) {
        return pids.stream().mapToDouble(ProcessStats::cpuSeconds).sum();
    }

    /** Returns the size of all reachable objects of a JVM. */
    public static long heapBytes(long pid) throws IOException {
        return jcmd(pid, "GC.class_histogram")
                .lines()
                .filter(line -> line.startsWith("Total"))
                .map(line -> line.strip().split("\\s+", -1))
                .mapToLong(words -> Long.parseLong(words[words.length - 1]))
                .findFirst()
                .orElseThrow();
    }

    static String jcmd(long pid, String command) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process call = new ProcessBuilder(jcmd, String.valueOf(pid), command).start();
        return new String(call.getInputStream().readAllBytes(), UTF_8);
    }

    public static String loadAverage() {
        return read(Path.of("/proc/loadavg")).split(" ", -1)[0];
    }

    /** Returns the uptime of the machine at which a process began. */
    public static double startSeconds(long pid) {
        return Long.parseLong(statFields(pid).get(19)) / TICKS_PER_SECOND;
    }

    public static double uptimeSeconds() {
        return Double.parseDouble(read(Path.of("/proc/uptime")).split(" ", -1)[0]);
    }

    private static List<String> statFields(long pid) {
        String stat = read(pid, "stat");
        return List.of(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1));
    }

    public static double residentMegabytes(long pid) {
        return megabytes(pid, "VmRSS:");
    }

    public static double peakMegabytes(long pid) {
        return megabytes(pid, "VmHWM:");
    }

    public static long threads(long pid) {
        return status(pid, "Threads:");
    }

    public static long openFiles(long pid) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            return files.count();
        }
    }

    private static double megabytes(long pid, String field) {
        return status(pid, field) / 1024.0;
    }

    private static long status(long pid, String field) {
        return read(pid, "status")
                .lines()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow();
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
