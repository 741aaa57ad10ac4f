package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests ten thousand parked long polls on a node with 256 MB of heap. */
@Tag("all")
final class ManyPollsFaultIT {
    private static final int MANY = 10_000;

    /** Limits of the memory of the whole process, and of what the polls add to it. */
    private static final long RESIDENT_MAX_MB = 400;

    private static final long ADDED_MAX_MB = 200;

    /** Accepts exactly this number of polls. */
    private final NodeProcess node =
            NodeProcess.start(
                    Path.of("target", "fault", "polls"),
                    "--set",
                    "pharos.http.long-polls-max=" + MANY);

    private final TestHttp http = new TestHttp();

    @AfterEach
    void close() {
        http.close();
        node.close();
    }

    @Test
    void holdsManyPollsInBoundedMemoryAndAnswersAll() throws Exception {
        publish("other", "1");
        long before = residentMb();
        int port = Integer.parseInt(node.address().split(":", -1)[1]);
        try (ManyPolls polls = new ManyPolls(port, MANY, "watched")) {
            await().until(() -> polls.sent(), seen -> seen == MANY);
            await().until(() -> parked(), seen -> seen == MANY);
            assertThat(oneMoreIsRefused(port)).isTrue();
            assertThat(polls.notified() + polls.lost()).isZero();
            checkOtherCalls();
            long parked = residentMb();

            publish("watched", "now");
            checkOtherCalls();
            await().until(() -> polls.notified() + polls.lost(), seen -> seen == MANY);

            assertThat(polls.lost()).isZero();
            System.out.printf(
                    "resident: %d MB before, %d MB with %d parked, %d MB after%n",
                    before, parked, MANY, residentMb());
            assertThat(parked - before).isLessThan(ADDED_MAX_MB);
            assertThat(residentMb()).isLessThan(RESIDENT_MAX_MB);
        }
    }

    private static boolean oneMoreIsRefused(int port) throws IOException {
        String poll =
                RawCall.form(
                        "configs/listener",
                        "Long-Pulling-Timeout: 10000\r\nConnection: close\r\n",
                        "Listening-Configs=watched%02g%02%01");
        try (RawCall call = new RawCall(port).send(poll)) {
            return call.untilEnd().contains("long polls");
        }
    }

    private void checkOtherCalls() throws Exception {
        for (int i = 0; i < 50; i++) {
            publish("other", "v" + i);
            assertThat(ask("GET", "dataId=other&group=g")).isEqualTo("200 v" + i);
        }
    }

    /**
     * Reads the number from the node's metrics: another poll, sent to test the limit, could take
     * the place of one of these.
     */
    private double parked() throws Exception {
        URI uri = URI.create("http://" + node.address() + "/nacos/actuator/prometheus");
        return http.send(HttpRequest.newBuilder(uri), HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.contains("name=\"longPolling\""))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private void publish(String dataId, String content) throws Exception {
        assertThat(ask("POST", "dataId=" + dataId + "&group=g&content=" + content))
                .isEqualTo("200 true");
    }

    private String ask(String method, String query) throws Exception {
        URI uri = URI.create("http://" + node.address() + "/nacos/v1/cs/configs?" + query);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri)
                        .timeout(Duration.ofMinutes(1))
                        .method(method, HttpRequest.BodyPublishers.noBody());
        var answer = http.send(request);
        return answer.statusCode() + " " + answer.body();
    }

    private long residentMb() throws IOException {
        List<String> status = Files.readAllLines(Path.of("/proc/" + node.pid() + "/status"));
        return status.stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                .findFirst()
                .orElseThrow();
    }
}
