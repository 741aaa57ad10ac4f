package dev.pharos.server.api.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.bootstrap.node.LocalNode;
import dev.pharos.server.bootstrap.node.NodeAssembly;
import dev.pharos.server.bootstrap.node.NodeComponents;
import dev.pharos.server.bootstrap.node.NodeHttp;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;

/**
 * A node in memory, its administrator, and a client. While applications need no login, the client
 * logs in for an operator's request in the APIs v1 and v2, unless the request has credentials or
 * further headers.
 */
public final class RunningNode implements AutoCloseable {
    private static final String CONFIGS = "/v1/cs/configs";

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});
    private final NodeHttp http = new NodeHttp();
    private final NodeAssembly node;
    private final boolean requiresLogins;
    private boolean usesV3AsOperator;

    /** Starts a node without an administrator. {@link #admin} creates the administrator. */
    public RunningNode(Settings settings) throws Exception {
        this(settings.with(SettingKeys.FIRST_ADMIN, false), InMemoryStorage.components());
    }

    /** Starts a node with these components, and does not change {@code FIRST_ADMIN}. */
    public RunningNode(Settings settings, NodeComponents components) throws Exception {
        node = LocalNode.start(runtime, settings, components);
        requiresLogins = settings.of(SettingKeys.AUTH_CLIENTS);
    }

    /** Lets the client also log in for the admin API and the console API. Returns this node. */
    public RunningNode asOperator() {
        usesV3AsOperator = true;
        return this;
    }

    public NodeAssembly assembly() {
        return node;
    }

    /** Creates the administrator, and returns its token. */
    public String admin() throws Exception {
        HttpResponse<String> created =
                ask("POST", "/v3/auth/user/admin", "password=s3cret%20%C3%A4");
        if (created.statusCode() != 200) {
            throw new IllegalStateException(created.body());
        }
        return token("nacos", "s3cret%20%C3%A4");
    }

    /** Logs in and returns the token. */
    public String token(String user, String password) throws Exception {
        HttpResponse<String> response =
                ask("POST", "/v3/auth/user/login?username=" + user, "password=" + password);
        if (response.statusCode() != 200) {
            throw new IllegalStateException(response.statusCode() + " " + response.body());
        }
        return Json.parse(response.body()).text("accessToken", "");
    }

    /** Creates a user with one permission, and returns its token. */
    public String user(String admin, String name, String resource, String action) throws Exception {
        for (String[] call :
                new String[][] {
                    {"/v3/auth/user", "username=" + name + "&password=pw"},
                    {"/v3/auth/role", "role=r-" + name + "&username=" + name},
                    {
                        "/v3/auth/permission",
                        "role=r-" + name + "&resource=" + resource + "&action=" + action
                    }
                }) {
            HttpResponse<String> response = ask("POST", call[0] + "?accessToken=" + admin, call[1]);
            if (response.statusCode() != 200) {
                throw new IllegalStateException(response.body());
            }
        }
        return token(name, "pw");
    }

    public int status(String method, String path, String... headers) throws Exception {
        // An event stream has no end.
        HttpResponse<InputStream> response =
                http.send(request(method, path, "", headers), BodyHandlers.ofInputStream());
        response.body().close();
        return response.statusCode();
    }

    public HttpResponse<String> ask(String method, String path, String form, String... headers)
            throws IOException, InterruptedException {
        return http.send(request(method, path, form, headers));
    }

    /** Returns the status and the body of the response, separated by a space. */
    public String answer(String method, String path, String form, String... headers) {
        return http.answer(request(method, path, form, headers));
    }

    public CompletableFuture<HttpResponse<String>> askAsync(
            String method, String path, String form) {
        return http.sendAsync(request(method, path, form));
    }

    public HttpResponse<byte[]> askForBytes(String method, String path, String form)
            throws IOException, InterruptedException {
        return http.send(request(method, path, form), BodyHandlers.ofByteArray());
    }

    /** Publishes a configuration as a client does. Fails unless the node acknowledges it. */
    public void publish(String group, String dataId, String content) {
        String form = key(group, dataId) + "&content=" + URLEncoder.encode(content, UTF_8);
        assertThat(answer("POST", CONFIGS, form)).isEqualTo("200 true");
    }

    /** Returns the body that a client gets for a configuration, whatever the status is. */
    public String read(String group, String dataId) {
        return askAsync("GET", CONFIGS + "?" + key(group, dataId), "").join().body();
    }

    /** Returns a configuration with its metadata, as JSON. */
    public String readDetails(String group, String dataId) {
        return askAsync("GET", CONFIGS + "?show=all&" + key(group, dataId), "").join().body();
    }

    private static String key(String group, String dataId) {
        return "group=" + group + "&dataId=" + dataId;
    }

    private HttpRequest.Builder request(
            String method, String path, String form, String... headers) {
        HttpRequest.Builder request =
                NodeHttp.request(node.httpPort(), method, "/nacos" + path, form);
        if (headers.length > 0) {
            request.headers(headers);
        }
        return headers.length > 0 && !usesV3AsOperator
                ? request
                : loggedIn(request, method, path + "&" + form);
    }

    private HttpRequest.Builder loggedIn(HttpRequest.Builder request, String method, String text) {
        if (usesV3AsOperator && NodeHttp.isOfOperatorsApi(text)) {
            return NodeHttp.asOperator(request);
        }
        return requiresLogins ? request : NodeHttp.loggedIn(request, node, method, text);
    }

    public HttpResponse<String> upload(String path, byte[] zip) throws Exception {
        return http.send(
                loggedIn(NodeHttp.upload(node.httpPort(), "/nacos" + path, zip), "POST", path));
    }

    /** Uploads a zip file as the user of a token. */
    public HttpResponse<String> upload(String token, String path, byte[] zip) throws Exception {
        return http.send(
                NodeHttp.upload(node.httpPort(), "/nacos" + path, zip)
                        .header("accessToken", token));
    }

    @Override
    public void close() {
        http.close();
        node.close();
        runtime.close();
    }
}
