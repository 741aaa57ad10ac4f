package dev.pharos.testkit.cluster;

import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A node in a network namespace of its own that has loopback alone, for tests whose requests name
 * arbitrary addresses. The namespace ends with its last process.
 *
 * <p>Limit: needs the right to create network namespaces, and the tools {@code unshare}, {@code
 * nsenter} and {@code ip}; see {@link #possible}.
 */
public record IsolatedNode(NodeProcess process) implements AutoCloseable {
    /** Each program replaces the one before it, so the process id is the node's. */
    private static final List<String> ISOLATED =
            List.of("unshare", "--net", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");

    /** Returns whether this process can create such a namespace, and enter it. */
    public static boolean possible() {
        List<String> command = new ArrayList<>(ISOLATED);
        command.addAll(List.of("nsenter", "--net=/proc/self/ns/net", "true"));
        try {
            Process probe = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
            return probe.onExit().join().exitValue() == 0;
        } catch (IOException _) {
            return Tools.found(false, command.getFirst() + " cannot be started");
        }
    }

    /** Starts a node without data, and waits until it is ready. */
    public static IsolatedNode start(Path folder, String... options) {
        NodeProcess.Site site = new NodeProcess.Site("127.0.0.1", 8848, ISOLATED, List.of());
        NodeProcess node =
                NodeProcess.launch(ServerBuild.current(), folder, site, List.of(options));
        node.awaitReady();
        return new IsolatedNode(node);
    }

    /** Returns the words before a command that run it in the node's namespace. */
    public List<String> inside() {
        return List.of("nsenter", "--net", "--target", String.valueOf(process.pid()));
    }

    @Override
    public void close() {
        process.close();
    }
}
