package dev.pharos.server.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.pharos.server.cli.config.CliNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StatusCliTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a:3306/nacos | database: a:3306/nacos",
                "a:3306/nacos, b:3306/nacos | database: one of the servers"
                        + " a:3306/nacos, b:3306/nacos"
            })
    void namesTheDatabaseServers(String places, String line) throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        boolean isStorage = exchange.getRequestURI().getPath().endsWith("/storage");
                        String answer =
                                isStorage
                                        ? "{'data':{'database':'" + places + "'}}"
                                        : "{'data':[]}";
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(answer.replace('\'', '"').getBytes(UTF_8));
                    }
                });
        node.start();
        try {
            String status = "status --server 127.0.0.1:" + node.getAddress().getPort();
            assertThat(CliNode.run(status).exits(0).out().lines()).contains(line);
        } finally {
            node.stop(0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"STARTING", "SUSPICIOUS", "DOWN"})
    void callsADeadMemberUnreachableExceptInJson(String state) throws IOException {
        String members =
                "{'data':[{'address':'127.0.0.2:8848','state':'" + state + "','extendInfo':{}}]}";
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write(members.replace('\'', '"').getBytes(UTF_8));
                    }
                });
        node.start();
        try {
            String status = "status --server 127.0.0.1:" + node.getAddress().getPort();
            assertThat(CliNode.run(status).exits(0).out()).contains("127.0.0.2:8848  UNREACHABLE");
            assertThat(CliNode.run(status + " --json").json().objects("nodes"))
                    .map(member -> member.text("state", ""))
                    .containsExactly(state);
        } finally {
            node.stop(0);
        }
    }
}
