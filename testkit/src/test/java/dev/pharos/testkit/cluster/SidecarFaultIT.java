package dev.pharos.testkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.machine.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Asks for a backup from the node's own machine, and through proxies that add no headers. */
@ResourceLock("cut cables")
final class SidecarFaultIT {
    /**
     * Forwards one connection. Its arguments are the source address, the target address and a user.
     */
    private static final String RELAY =
            """
            import os, socket, sys
            os.setuid(int(sys.argv[3]))
            with socket.create_server(("", 15006)) as port:
                print(flush=True)
                caller, _ = port.accept()
                node = socket.socket()
                node.bind((sys.argv[1], 0))
                node.connect((sys.argv[2], 8848))
                node.sendall(caller.recv(4096))
                caller.sendall(node.recv(4096))
            """;

    private static final String BACKUP = "/nacos/v1/pharos/backup";
    private static final String LOOPBACK = "127.0.0.1";

    @TempDir private Path folder;

    @Test
    void aBackupNeedsALoginFromEveryAddress() throws Exception {
        Tools.require("curl");
        Tools.require("python3");
        assumeThat(NodeNetwork.possible()).as("network namespaces are available").isTrue();
        try (NodeNetwork network = NodeNetwork.of(1)) {
            List<String> machine = network.inside(0);
            check(network, machine, folder.resolve("plain"));
        }
    }

    private static void check(NodeNetwork network, List<String> before, Path folder)
            throws Exception {
        String own = network.address(0);
        List<String> machine = network.inside(0);
        var site = new NodeProcess.Site(own, 8848, before, List.of());
        try (NodeProcess _ = NodeProcess.launch(ServerBuild.current(), folder, site, List.of())) {
            await().until(() -> status(machine, LOOPBACK + ":8848" + BACKUP), "403"::equals);
            assertThat(status(machine, own + ":8848" + BACKUP)).isEqualTo("403");

            for (List<String> relay :
                    List.of(
                            List.of("127.0.0.6", own, "1337"),
                            List.of(LOOPBACK, LOOPBACK, "1337"),
                            List.of(LOOPBACK, LOOPBACK, "0"),
                            List.of(own, own, "2102"))) {
                assertThat(relayed(network, relay, BACKUP))
                        .as("through %s", relay)
                        .isEqualTo("403");
            }
            List<String> relay = List.of(LOOPBACK, LOOPBACK, "1337");
            assertThat(relayed(network, relay, "/nacos/v1/pharos/database/accept-loss"))
                    .isEqualTo("403");
            String token = Files.readString(folder.resolve("data/operator-token")).strip();
            String loggedIn = BACKUP + "?accessToken=" + token;
            await().until(() -> status(List.of(), own + ":8848" + loggedIn), "200"::equals);
            assertThat(relayed(network, relay, loggedIn)).isEqualTo("200");
        }
    }

    private static String relayed(NodeNetwork network, List<String> arguments, String path)
            throws Exception {
        List<String> command =
                joined(joined(network.inside(0), List.of("python3", "-c", RELAY)), arguments);
        Process relay = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            assertThat(relay.inputReader().readLine()).isEmpty();
            return status(List.of(), network.address(0) + ":15006" + path);
        } finally {
            relay.destroyForcibly().waitFor();
        }
    }

    private static String status(List<String> before, String url) throws IOException {
        List<String> curl =
                List.of(
                        "curl",
                        "-s",
                        "--noproxy",
                        "*",
                        "-o",
                        "/dev/null",
                        "-w",
                        "%{http_code}",
                        "-XPOST",
                        url);
        return new String(
                new ProcessBuilder(joined(before, curl)).start().getInputStream().readAllBytes(),
                StandardCharsets.UTF_8);
    }

    private static List<String> joined(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
