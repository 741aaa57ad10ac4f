package dev.pharos.testkit.client;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests what the web console shows of a connected client. */
final class ConsoleClientIT {
    private static final String CONFIG = "shown.properties";

    /** The client has no application name, so its two connections are listed apart. */
    @Test
    void listsWhatAProgramRegistersAndSubscribesTo() {
        try (ClientFixture fixture = new ClientFixture("console")) {
            ClientProcess client = fixture.client(ClientRelease.NACOS_2_5, "shown");
            // Not the address of the client itself, as with containers.
            client.call("register", ClientScenario.instance("mine", "20.18.7.1"));
            client.call("subscribe", "service", "others");
            client.publish(CONFIG, "one");
            client.call("listen", "dataId", CONFIG);
            client.expectContent(CONFIG, "one");

            Awaitility.await()
                    .untilAsserted(
                            () -> {
                                List<JsonObject> programs = items(fixture, "clients");
                                assertThat(programs)
                                        .map(
                                                one ->
                                                        List.of(
                                                                names(
                                                                        one,
                                                                        "registered",
                                                                        "serviceName"),
                                                                names(
                                                                        one,
                                                                        "subscribed",
                                                                        "serviceName"),
                                                                names(one, "listened", "dataId")))
                                        .containsExactlyInAnyOrder(
                                                List.of("mine", "others", ""),
                                                List.of("", "", CONFIG));
                            });
            String[] config = {"dataId", CONFIG, "groupName", "DEFAULT_GROUP"};
            assertThat(items(fixture, "config/listeners", config))
                    .singleElement()
                    .satisfies(
                            listener ->
                                    assertThat(listener.text("md5", ""))
                                            .isEqualTo("f97c5d29941bfb1b2fdab0874906ab82"));
        }
    }

    private static List<JsonObject> items(
            ClientFixture fixture, String path, String... parameters) {
        String answer = fixture.curl().ask("GET", "/v3/console/ops/" + path, parameters);
        return Json.parse(answer).object("data").orElseThrow().objects("pageItems");
    }

    private static String names(JsonObject program, String list, String name) {
        return program.objects(list).stream().map(one -> one.text(name, "")).collect(joining(","));
    }
}
