package dev.pharos.testkit.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends signals with the shell's own {@code kill}, because a small system has no such program. */
public final class Signals {
    private static final Duration STOP_MAX = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(1);

    private Signals() {}

    /** Sends a signal such as {@code -CONT} to a process, which must exist. */
    public static void send(String signal, long pid) {
        if (!trySend(signal, pid)) {
            throw new IllegalStateException("kill " + signal + " " + pid + " failed");
        }
    }

    /**
     * Suspends processes with SIGSTOP, and returns when all their threads have stopped or ended.
     *
     * <p>Linux hands the signal to one thread, which then stops the other threads. While that
     * thread waits for a core, the process still answers requests. On other systems, this method
     * only sends the signal.
     *
     * @throws IllegalStateException if none of the processes exists. Some processes may be missing,
     *     because the sessions of a database can end at any time.
     */
    @SuppressWarnings("checkstyle:sleep") // Java gets no event when a process stops.
    public static void freeze(long... pids) {
        if (!trySend("-STOP", pids)
                && Arrays.stream(pids).allMatch(pid -> ProcessHandle.of(pid).isEmpty())) {
            throw new IllegalStateException("no process to suspend: " + Arrays.toString(pids));
        }
        long endNanos = System.nanoTime() + STOP_MAX.toNanos();
        for (long pid : pids) {
            while (hasActiveThread(pid)) {
                if (System.nanoTime() - endNanos > 0) {
                    throw new IllegalStateException("SIGSTOP has not stopped the process " + pid);
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
        }
    }

    private static boolean hasActiveThread(long pid) {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            return threads.anyMatch(Signals::isActive);
        } catch (IOException | UncheckedIOException _) {
            return false; // The process has ended.
        }
    }

    private static boolean isActive(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
            char state = stat.charAt(stat.lastIndexOf(')') + 2);
            return state == 'R' || state == 'S' || state == 'D';
        } catch (IOException _) {
            return false; // The thread has ended.
        }
    }

    /** Sends a signal to processes, and returns whether all of them got it. */
    public static boolean trySend(String signal, long... pids) {
        String command =
                Arrays.stream(pids)
                        .mapToObj(String::valueOf)
                        .collect(Collectors.joining(" ", "kill " + signal + " ", ""));
        try {
            Process shell =
                    new ProcessBuilder("sh", "-c", command).redirectError(Redirect.DISCARD).start();
            return shell.onExit().join().exitValue() == 0;
        } catch (IOException failure) {
            throw new UncheckedIOException(command, failure);
        }
    }
}
