package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Makes the syncs of a running node's log slow or fail, with {@code strace}. Without that, or the
 * right to trace, the test is skipped.
 */
public final class FaultyDisk implements AutoCloseable {
    /** The kernel's short name of the thread that writes the log. */
    private static final String WRITER = "JRaft-LogManage";

    private final Process strace;

    private FaultyDisk(NodeProcess node, String injection) throws IOException {
        Path thread = writerOf(node);
        assumeThat(Tools.has("strace")).as("strace is installed").isTrue();
        strace =
                new ProcessBuilder(
                                "strace",
                                "-qq",
                                "-p",
                                thread.getFileName().toString(),
                                "-e",
                                "trace=fdatasync",
                                "-e",
                                "inject=fdatasync:" + injection)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        await().until(
                        () ->
                                !strace.isAlive()
                                        || !Files.readString(thread.resolve("status"))
                                                .contains("TracerPid:\t0\n"));
        assumeThat(strace.isAlive()).as("strace may attach").isTrue();
    }

    /** Delays each sync. */
    public static FaultyDisk slow(NodeProcess node, Duration delay) throws IOException {
        return new FaultyDisk(node, "delay_enter=" + delay.toMillis() + "ms");
    }

    /** Fails each sync with an I/O error. */
    public static FaultyDisk failing(NodeProcess node) throws IOException {
        return new FaultyDisk(node, "error=EIO");
    }

    private static Path writerOf(NodeProcess node) throws IOException {
        try (DirectoryStream<Path> threads =
                Files.newDirectoryStream(Path.of("/proc", String.valueOf(node.pid()), "task"))) {
            for (Path thread : threads) {
                if (isWriter(thread)) {
                    return thread;
                }
            }
        }
        throw new AssertionError("no thread " + WRITER + " in the node " + node.address());
    }

    private static boolean isWriter(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).startsWith(WRITER);
        } catch (IOException _) { // the thread has ended
            return false;
        }
    }

    /** Lets the disk work again, also a sync that waits. */
    @Override
    public void close() {
        strace.destroyForcibly().onExit().join();
    }
}
