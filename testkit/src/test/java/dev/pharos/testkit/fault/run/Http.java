package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestHttp;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** HTTP calls of clients that go on when a node does not answer. */
final class Http implements AutoCloseable {
    private static final Duration CONNECT = Duration.ofSeconds(1);
    private static final Duration ANSWER = Duration.ofSeconds(15);

    private final TestHttp http = new TestHttp(CONNECT);

    /** An answer; the status is 0 if none came. */
    record Answer(int status, String body) {
        boolean isOk() {
            return status == 200;
        }
    }

    Answer send(NodeProcess node, String method, String target) {
        return send(node, method, target, ANSWER);
    }

    Answer send(NodeProcess node, String method, String target, Duration timeout) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://" + node.address() + "/nacos" + target))
                        .timeout(timeout)
                        .method(method, HttpRequest.BodyPublishers.noBody());
        try {
            HttpResponse<String> response = http.send(request);
            return new Answer(response.statusCode(), response.body());
        } catch (IOException failure) {
            return new Answer(0, failure.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Answer(0, "interrupted");
        }
    }

    /** Returns the instances that a node lists; empty if it does not answer. */
    Optional<List<JsonValue.Members>> instances(
            NodeProcess node, String service, Duration timeout) {
        return Optional.of(
                        send(node, "GET", "/v1/ns/instance/list?serviceName=" + service, timeout))
                .filter(Answer::isOk)
                .map(
                        answer ->
                                JsonReader.members(answer.body()).elements("hosts").stream()
                                        .map(JsonValue.Members.class::cast)
                                        .toList());
    }

    /** Returns the healthy instances that a node lists; empty if it does not answer. */
    Optional<Set<String>> healthyAddresses(NodeProcess node, String service, Duration timeout) {
        return instances(node, service, timeout)
                .map(
                        all ->
                                all.stream()
                                        .filter(one -> one.isTrue("healthy"))
                                        .map(Http::address)
                                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static String address(JsonValue.Members instance) {
        return instance.text("ip").orElseThrow() + ":" + instance.number("port").orElseThrow();
    }

    @Override
    public void close() {
        http.close();
    }
}
