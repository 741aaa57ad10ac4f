package dev.pharos.testkit.life;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.testkit.cluster.TestHttp;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** Calls the nodes over HTTP, from outside of their machines. */
final class Api implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration CONNECTED = Duration.ofSeconds(2);
    private static final Duration ANSWERED = Duration.ofSeconds(10);

    private final TestHttp http = new TestHttp(CONNECTED);

    /** A response. Its status is 0 if no response has arrived. */
    record Reply(int status, String body) {
        boolean isOk() {
            return status == 200;
        }

        JsonNode json() {
            return parse(body);
        }

        @Override
        public String toString() {
            return status + " " + body;
        }
    }

    /** Parses JSON. Any other text is a node that has no members. */
    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException _) {
            return MissingNode.getInstance();
        }
    }

    Reply call(Machine machine, String method, String path) {
        if (!machine.runs()) {
            return new Reply(0, "the node does not run");
        }
        URI uri = URI.create("http://" + machine.address() + "/nacos" + path);
        try {
            HttpResponse<String> response =
                    http.send(TestHttp.request(method, uri).timeout(ANSWERED));
            return new Reply(response.statusCode(), response.body());
        } catch (IOException failure) {
            return new Reply(0, failure.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Reply(0, "interrupted");
        }
    }

    /** Calls an administrator's endpoint with the token in the data folder, as commands do. */
    Reply callAsOperator(Machine machine, String method, String path) {
        String token = DataFolder.operatorToken(machine.home().resolve("data")).orElse("");
        return call(machine, method, path + "?accessToken=" + URLEncoder.encode(token, UTF_8));
    }

    Reply get(Machine machine, String path) {
        return call(machine, "GET", path);
    }

    boolean answers(Machine machine) {
        return get(machine, "/v1/console/health/liveness").status() != 0;
    }

    /** Waits until a node that has been started answers, or has ended. */
    void awaitAnswer(Machine machine) {
        Awaitility.await(machine + " answers")
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(300))
                .until(() -> !machine.runs() || answers(machine));
    }

    /** Returns the members as {@code pharos status} gets them from a node. */
    List<JsonNode> members(Machine machine) {
        return get(machine, "/v1/core/cluster/nodes").json().path("data").valueStream().toList();
    }

    /** Returns whether a node says that it is the leader. */
    boolean leads(Machine machine) {
        return get(machine, "/v1/core/cluster/self")
                .json()
                .at("/data/extendInfo/role")
                .asText()
                .equals("LEADER");
    }

    @Override
    public void close() {
        http.close();
    }
}
