package dev.pharos.server.remote.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Receiver of webhooks on the loopback address. */
public final class Receiver implements AutoCloseable {
    private final HttpServer server;
    private final List<Message> messages = new CopyOnWriteArrayList<>();
    private volatile int status = 200;
    private volatile Predicate<String> isRefused = _ -> false;
    private volatile String answer = "{\"errcode\":0,\"code\":0}";

    /** A request, and the status of its answer. */
    public record Message(URI target, Headers headers, String body, int status) {}

    public Receiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::receive);
        server.start();
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            int code = status;
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            messages.add(
                    new Message(
                            exchange.getRequestURI(), exchange.getRequestHeaders(), body, code));
            exchange.getResponseHeaders().add("Location", url("/elsewhere"));
            if (code == 429) {
                exchange.getResponseHeaders().add("Retry-After", "120");
            }
            exchange.sendResponseHeaders(code, 0);
            String text = isRefused.test(body) ? "{\"errcode\":430101}" : answer;
            exchange.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    public String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    public void answer(int code, String body) {
        answer = body;
        status = code;
    }

    /** Refuses all messages with this word from now on, as DingTalk refuses a link. */
    public void refuse(String word) {
        isRefused = body -> body.contains(word);
    }

    public List<Message> messages() {
        return messages;
    }

    /** Returns the events of all accepted messages in the format JSON. */
    public List<JsonObject> events() {
        return messages.stream()
                .filter(one -> one.status() == 200)
                .flatMap(one -> Json.parse(one.body()).objects("events").stream())
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
