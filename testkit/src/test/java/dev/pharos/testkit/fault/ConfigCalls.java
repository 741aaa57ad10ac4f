package dev.pharos.testkit.fault;

import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.cluster.TestHttp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;

/** Publishes and reads configurations of one group. */
record ConfigCalls(TestHttp http, NodeProcess node) implements AutoCloseable {
    ConfigCalls(NodeProcess node) {
        this(new TestHttp(), node);
    }

    /** Returns whether the write was acknowledged. */
    boolean publish(String key, String content) throws IOException, InterruptedException {
        String form = "group=g&dataId=" + key + "&content=" + content;
        return answer(
                        request("/v1/cs/configs")
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(BodyPublishers.ofString(form)))
                .equals("true");
    }

    String read(String key) throws IOException, InterruptedException {
        return answer(request("/v1/cs/configs?group=g&dataId=" + key));
    }

    String post(String path) throws IOException, InterruptedException {
        return answer(request(path).POST(BodyPublishers.noBody()));
    }

    String get(String path) throws IOException, InterruptedException {
        return answer(request(path));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + node.address() + "/nacos" + path))
                .timeout(Duration.ofMinutes(3));
    }

    private String answer(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request).body();
    }

    @Override
    public void close() {
        http.close();
    }
}
