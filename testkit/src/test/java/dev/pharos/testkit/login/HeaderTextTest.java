package dev.pharos.testkit.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that names in headers are read as UTF-8, in which clients send them. */
final class HeaderTextTest {
    @Test
    void readsChineseNames(@TempDir Path folder) throws Exception {
        try (LoginSite site = LoginSite.start(folder, Map.of("pharos.auth.report-only", "true"))) {
            read(site, "Client-AppName: 订单");

            assertThat(site.cliAsOperator("login-report").text()).contains("订单");
        }
    }

    /** Uses a socket, because the HTTP client of Java sends only ASCII in headers. */
    private static void read(LoginSite site, String headers) throws IOException {
        URI node = URI.create("http://" + site.node.address());
        try (Socket socket = new Socket(node.getHost(), node.getPort())) {
            String line = "GET /nacos/v1/cs/configs?dataId=a&group=G HTTP/1.0\r\n";
            socket.getOutputStream().write((line + headers + "\r\n\r\n").getBytes(UTF_8));
            socket.getInputStream().readAllBytes();
        }
    }
}
