package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.server.bootstrap.Main;
import dev.pharos.server.cli.CliMain;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintWriter;

/**
 * Runs a node, and commands of {@code pharos} in the same JVM, so that one {@link AotCache} has the
 * classes of both. Each line of standard input is a command, with tabs between its words; the end
 * of the input stops the node. The class is alone in its jar, so it uses no other of the testkit.
 */
final class NodeWithCommands {
    private NodeWithCommands() {}

    /** Arguments: those of a node. */
    public static void main(String[] words) throws InterruptedException {
        Thread.ofPlatform().daemon().start(NodeWithCommands::runCommands);
        Main.main(words);
    }

    private static void runCommands() {
        PrintWriter out = new PrintWriter(System.out, true, UTF_8);
        try {
            new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEach(line -> CliMain.run(out, out, line.split("\t")));
        } finally {
            System.exit(0);
        }
    }
}
