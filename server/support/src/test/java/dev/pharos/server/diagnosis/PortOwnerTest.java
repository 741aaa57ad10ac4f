package dev.pharos.server.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
final class PortOwnerTest {
    @Test
    void namesOnlyAProcessThatIsInTheWay() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.2"))) {
            int port = socket.getLocalPort();
            String pid = "pid " + ProcessHandle.current().pid();

            assertThat(owner("127.0.0.2", port)).contains(pid);
            assertThat(owner("0.0.0.0", port)).contains("pid ");
            assertThat(owner("127.0.0.3", port)).isEqualTo("another program");
        }
    }

    private static String owner(String host, int port) {
        return PortOwner.describe(new InetSocketAddress(host, port)).english();
    }
}
