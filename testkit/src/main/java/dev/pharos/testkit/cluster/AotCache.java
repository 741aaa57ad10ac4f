package dev.pharos.testkit.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * Ahead-of-time cache of a node's classes (JEP 483), with which nodes start in half the CPU time.
 * The first node that a test run starts waits until another one has created it.
 */
final class AotCache {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final List<String> QUIET = List.of("-Xlog:aot*=off", "-Xlog:cds*=off");
    private static final List<String> FLAGS = make();

    private AotCache() {}

    /** Returns the JVM flags for a node; empty without a cache. */
    static List<String> flags() {
        return FLAGS;
    }

    /**
     * Creates the cache. The JVM cannot do that for folders of classes, with which an editor runs
     * tests.
     */
    private static List<String> make() {
        String classpath = ServerBuild.current().classpath();
        if (!Arrays.stream(classpath.split(File.pathSeparator)).allMatch(e -> e.endsWith(".jar"))) {
            return List.of();
        }
        try {
            // The cache of another build cannot be read.
            Path folder = Folders.emptied(Path.of("target", "cache").toAbsolutePath());
            Path cache = folder.resolve("node.aot");
            learn(folder, cache);
            return Files.exists(cache) ? with("-XX:AOTCache=" + cache) : List.of();
        } catch (IOException failure) {
            throw new UncheckedIOException("class cache", failure);
        }
    }

    /** Runs a node in cluster mode, which also loads all classes of a standalone node. */
    private static void learn(Path folder, Path cache) throws IOException {
        Path output = folder.resolve("node.log");
        int port = FreePorts.forNode();
        List<String> flags = with("-XX:AOTCacheOutput=" + cache);
        List<String> command = NodeProcess.command(ServerBuild.current(), flags, port, folder);
        command.add("--set=nacos.standalone=false");
        command.add("--set=nacos.member.list=127.0.0.1:" + port);
        Process node =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            Awaitility.await("node that creates the class cache")
                    .pollInSameThread() // another thread would wait for the end of this initializer
                    .atMost(TIMEOUT)
                    // The last step of a start: a JVM that still works at its end may crash.
                    .until(
                            () ->
                                    !node.isAlive()
                                            || Files.readString(output)
                                                    .contains("administrator: "));
            if (node.isAlive()) {
                exercise(port);
            }
        } finally {
            stop(node);
        }
    }

    /** Sends the requests that most tests begin with, so that the cache has their classes too. */
    private static void exercise(int port) {
        try (Curl curl = new Curl("127.0.0.1:" + port)) {
            String[] instance = {"serviceName", "s", "ip", "127.0.0.1", "port", "1"};
            for (String method : List.of("POST", "GET", "DELETE")) {
                curl.send(method, "/v1/ns/instance", instance);
                curl.send(method, "/v1/cs/configs", "dataId", "d", "group", "g", "content", "c");
            }
            curl.send("GET", "/v1/ns/instance/list", "serviceName", "s");
            curl.send("GET", "/v1/ns/raft/state");
        }
    }

    private static void stop(Process node) {
        node.destroy();
        try {
            if (!node.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                node.destroyForcibly();
            }
        } catch (InterruptedException interrupted) {
            node.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private static List<String> with(String flag) {
        List<String> flags = new ArrayList<>(QUIET);
        flags.add(flag);
        return flags;
    }
}
