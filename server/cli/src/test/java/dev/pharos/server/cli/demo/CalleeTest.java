package dev.pharos.server.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CalleeTest {
    private final Callee.Counts counts = new Callee.Counts();
    private final Callee callee = new Callee(counts);

    @Test
    void callsFromTheNewestListEvenIfItIsEmpty() throws IOException {
        try (var server = new ServerSocket(0, 0, Machines.locate("127.0.1.3").orElseThrow())) {
            Thread.startVirtualThread(() -> answer(server));
            String host = "{'ip':'127.0.1.3','port':" + server.getLocalPort();

            assertThat(callAfter(1, "")).as("before the start").containsExactly(0, 0);
            assertThat(callAfter(3, host + "}")).containsExactly(1, 0);
            assertThat(callAfter(2, "")).as("an outdated list").containsExactly(2, 0);
            assertThat(callAfter(4, "")).containsExactly(2, 1);
            assertThat(callAfter(5, host + ",'healthy':false}")).containsExactly(2, 2);
        }
    }

    @Test
    void locatesOnlyTheAddressesOfThisMachine() {
        assertThat(Machines.locate("127.0.0.1")).isPresent();
        assertThat(List.of("192.0.2.7", "127.0.1.1.example", "127.0.1.999", ""))
                .allMatch(ip -> Machines.locate(ip).isEmpty());
    }

    /** Returns the numbers of successful and failed calls. */
    private List<Integer> callAfter(long millis, String hosts) {
        String list = "{'lastRefTime':" + millis + ",'hosts':[" + hosts + "]}";
        callee.update(Json.parse(list.replace('\'', '"')));
        callee.call();
        return List.of(counts.succeeded().intValue(), counts.failed().intValue());
    }

    private static void answer(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket call = server.accept()) {
                call.getOutputStream().write(1);
            } catch (IOException _) {
                // The test has ended.
            }
        }
    }
}
