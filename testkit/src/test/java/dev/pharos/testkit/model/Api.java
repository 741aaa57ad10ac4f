package dev.pharos.testkit.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.http.Forms;
import dev.pharos.testkit.cluster.OperatorLogin;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import dev.pharos.testkit.golden.json.JsonValue.Members;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * HTTP API of a node, for a caller who may do everything. It uses {@link HttpURLConnection}, which
 * takes a fraction of the time of the newer client for each of the many small reads.
 *
 * @param acknowledged the method and the path of each change that has succeeded
 */
record Api(int port, Queue<String> acknowledged) {
    /** Name and value of the header that admits the caller. */
    static final String IDENTITY = "model";

    private static final int UNAVAILABLE = 503;

    Api(int port) {
        this(port, new ConcurrentLinkedQueue<>());
    }

    Request get(String path) {
        return request("GET", path);
    }

    Request request(String method, String path) {
        return new Request(
                method,
                "http://127.0.0.1:" + port + "/nacos" + path,
                () -> {
                    if (!method.equals("GET")) {
                        acknowledged.add(method + " " + path);
                    }
                });
    }

    /** Closes the connection that is kept, for which a stopping node would wait. */
    void hangUp() {
        get("/v1/console/health/liveness").header("Connection", "close").send();
    }

    /** Returns the health of the node, with its findings. */
    String health() {
        Request request = get("/actuator/health");
        OperatorLogin.token("127.0.0.1:" + port).ifPresent(request::asUser);
        return request.sendOnce().text();
    }

    /** Returns the token of a user. Fails: if the password is wrong. */
    String login(String user, String password) {
        return request("POST", "/v3/auth/user/login")
                .with("username", user)
                .with("password", password)
                .send()
                .json()
                .text("accessToken")
                .orElseThrow();
    }

    /** Request that is being built. */
    static final class Request {
        private final String method;
        private final StringJoiner target;
        private final Runnable onSuccess;
        private final Map<String, String> headers = new HashMap<>();
        private byte[] body = new byte[0];

        private Request(String method, String url, Runnable onSuccess) {
            this.onSuccess = onSuccess;
            this.method = method;
            this.target = new StringJoiner("&", url + "?", "");
            headers.put(IDENTITY, IDENTITY);
            headers.put("User-Agent", "model"); // the Java SDK gets a token for any password
        }

        /** Adds a parameter, unless its value is empty. */
        Request with(String name, String value) {
            if (!value.isEmpty()) {
                target.add(name + "=" + URLEncoder.encode(value, UTF_8));
            }
            return this;
        }

        Request of(Model.ConfigName key) {
            return with("namespaceId", key.namespace())
                    .with("groupName", Model.GROUP)
                    .with("dataId", key.dataId());
        }

        Request asUser(String token) {
            headers.remove(IDENTITY);
            return header("accessToken", token);
        }

        Request wholeList() {
            return with("pageNo", "1").with("pageSize", "500");
        }

        /** Adds a header, unless its value is empty. */
        Request header(String name, String value) {
            if (!value.isEmpty()) {
                headers.put(name, value);
            }
            return this;
        }

        Request upload(byte[] zip) {
            Forms.Upload form = Forms.upload(zip);
            return body(form.type(), form.body());
        }

        Request body(String type, byte[] bytes) {
            body = bytes;
            return header("Content-Type", type);
        }

        /**
         * Sends it; again after a 503, which has changed nothing and is frequent on a busy machine.
         */
        Answer send() {
            Answer first = sendOnce();
            return first.status() != UNAVAILABLE
                    ? first
                    : await().pollInSameThread()
                            .until(this::sendOnce, one -> one.status() != UNAVAILABLE);
        }

        Answer sendOnce() {
            try {
                HttpURLConnection http =
                        (HttpURLConnection) URI.create(target.toString()).toURL().openConnection();
                http.setRequestMethod(method);
                headers.forEach(http::setRequestProperty);
                if (body.length > 0) {
                    http.setDoOutput(true);
                    http.getOutputStream().write(body);
                }
                int status = http.getResponseCode();
                if (status == 200) {
                    onSuccess.run();
                }
                try (InputStream in =
                        status < 400 ? http.getInputStream() : http.getErrorStream()) {
                    return new Answer(status, in == null ? new byte[0] : in.readAllBytes());
                }
            } catch (IOException failure) {
                throw new UncheckedIOException(method + " " + target, failure);
            }
        }
    }

    /** Status and body of a response. */
    static final class Answer {
        private final int status;
        private final byte[] bytes;

        private Answer(int status, byte[] bytes) {
            this.status = status;
            this.bytes = bytes;
        }

        int status() {
            return status;
        }

        String text() {
            return new String(bytes, UTF_8);
        }

        /** Returns the body. Fails: unless the status is 200. */
        byte[] bytes() {
            expect(true);
            return bytes;
        }

        /** Checks that the request was accepted, or that it was refused. */
        void expect(boolean isAccepted) {
            assertThat(status == 200).as("accepted: %d %s", status, text()).isEqualTo(isAccepted);
        }

        Members json() {
            expect(true);
            return JsonReader.members(text());
        }

        Members data() {
            return (Members) json().find("data").orElseThrow();
        }

        /** Returns the elements of a list or a page. */
        List<Members> items() {
            Members all = json();
            List<JsonValue> items =
                    all.find("data").orElseThrow() instanceof Members page
                            ? page.elements("pageItems")
                            : all.elements("data");
            return items.stream().map(Members.class::cast).toList();
        }
    }
}
