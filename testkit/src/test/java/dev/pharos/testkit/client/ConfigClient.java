package dev.pharos.testkit.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A gRPC client that listens to one configuration, and fetches it when the test says so. */
public final class ConfigClient implements AutoCloseable {
    private static final Pattern MD5 = Pattern.compile("\"md5\":\"(\\w+)\"");

    private final GrpcTestClient connection;
    private final String key;
    private String md5 = "";

    /** Connects to the node with this HTTP port. The client reports the given address. */
    public ConfigClient(int port, String ip, String namespace, String group, String dataId) {
        this.connection = GrpcTestClient.open(port + 1000, ip);
        this.key =
                "\"tenant\": \"%s\", \"group\": \"%s\", \"dataId\": \"%s\""
                        .formatted(namespace, group, dataId);
    }

    public GrpcTestClient connection() {
        return connection;
    }

    /** Returns the md5 of the client's content, or an empty string if it has none. */
    public String md5() {
        return md5;
    }

    /** Fetches the content, and listens with its md5. */
    public ConfigClient load() {
        Matcher found = MD5.matcher(connection.ask("ConfigQueryRequest", "{" + key + "}"));
        return listen(found.find() ? found.group(1) : "");
    }

    /**
     * Fetches the content after the first notification, as an official client does. If a client
     * without a content fetches earlier, the node takes it for a client that is starting.
     */
    public ConfigClient receiveChange() {
        await().pollInSameThread()
                .untilAsserted(
                        () ->
                                assertThat(connection.pushed())
                                        .anyMatch(push -> push.contains("ConfigChangeNotify")));
        return load();
    }

    /** Listens without a fetch, as a client does after a reconnect. */
    public ConfigClient listen(String known) {
        md5 = known;
        String request = "{\"configListenContexts\": [{%s, \"md5\": \"%s\"}]}".formatted(key, md5);
        assertThat(connection.ask("ConfigBatchListenRequest", request))
                .contains("\"resultCode\":200");
        return this;
    }

    @Override
    public void close() {
        connection.close();
    }
}
