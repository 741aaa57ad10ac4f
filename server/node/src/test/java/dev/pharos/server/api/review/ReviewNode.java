package dev.pharos.server.api.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.settings.Settings;
import java.util.ArrayList;
import java.util.List;

/** A node on which ann and bob may write everywhere, and eve may read {@code prod}. */
final class ReviewNode implements AutoCloseable {

    static final String OPS = "/v3/admin/ops";

    final RunningNode node;
    final String admin;
    final String ann;
    final String bob;
    final String eve;

    ReviewNode() {
        try {
            node = new RunningNode(Settings.standard());
            admin = node.admin();
            ann = node.user(admin, "ann", "*:*:*", "rw");
            bob = node.user(admin, "bob", "*:*:*", "rw");
            eve = node.user(admin, "eve", "prod:*:*", "r");
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns status and body. A body in JSON has single quotes. */
    String ask(String token, String method, String path, String body, String... headers) {
        List<String> all = new ArrayList<>(List.of("accessToken", token));
        all.addAll(List.of(headers));
        return node.answer(method, path, body.replace('\'', '"'), all.toArray(String[]::new));
    }

    /** Returns the data of a call below {@link #OPS} that succeeds. */
    JsonObject data(String token, String method, String path, String body) {
        String answer = ask(token, method, OPS + path, body);
        assertThat(answer).startsWith("200 ");
        return Json.parse(answer.substring(4)).object("data").orElseThrow();
    }

    /** Creates a request of ann, and returns the query that names it. */
    String request(String namespace, String changes) {
        return "?id="
                + data(
                                ann,
                                "POST",
                                "/request?namespaceId=" + namespace,
                                "{'note':'n','changes':[" + changes + "]}")
                        .text("id", "");
    }

    String step(String token, String step) {
        return ask(token, "POST", OPS + "/request/" + step, "");
    }

    String publish(String token, String namespace, String dataId, String form) {
        return ask(token, "POST", "/v1/cs/configs" + key(namespace, dataId), form);
    }

    /** Returns what a client at an address reads. */
    String read(String namespace, String dataId, String ip) {
        return ask("", "GET", "/v1/cs/configs" + key(namespace, dataId), "", "X-Real-IP", ip);
    }

    String read(String namespace, String dataId) {
        return read(namespace, dataId, "127.0.0.1");
    }

    /** Returns the query that names a configuration in every API. */
    static String key(String namespace, String dataId) {
        return "?group=DEFAULT_GROUP&groupName=DEFAULT_GROUP&tenant=%s&namespaceId=%s&dataId=%s"
                .formatted(namespace, namespace, dataId);
    }

    String protect(String namespace, String more) {
        return ask(admin, "PUT", OPS + "/namespace/protection?namespaceId=" + namespace + more, "");
    }

    @Override
    public void close() {
        node.close();
    }
}
