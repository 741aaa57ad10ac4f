package dev.pharos.testkit.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.database.PostgreSql;
import dev.pharos.testkit.golden.json.JsonReader;
import dev.pharos.testkit.golden.json.JsonValue;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the data folders, backups and databases of earlier releases open whole. The files were
 * written by those releases, with the responses that they gave.
 */
final class StoredDataTest {
    private static final Path STORED = Path.of("src", "test", "resources", "compatibility");
    private static final Path FORMAT_1 = STORED.resolve("format-1").toAbsolutePath();

    private static final int LAST_FORMAT = 7;

    /** Password of all users from format 2 on. */
    private static final String PASSWORD = "Kept-password-1";

    /** Would change the health that was recorded. */
    private static final String NO_CHECKS = "--set=pharos.registry.allowed-networks=";

    private static final String WITH_LOGIN = "--set=nacos.core.auth.enabled=true";

    /** For as long as a busy machine takes to compare all responses. */
    private static final String KEEP_INSTANCES = "--set=pharos.registry.restart-grace=1h";

    private static final Path NODES = Path.of("target", "stored-data").toAbsolutePath();

    @Test
    void opensADataFolderOfFormat1() throws Exception {
        try (NodeProcess node = NodeProcess.start(NODES.resolve("folder"), KEEP_INSTANCES)) {
            unpack(FORMAT_1, node);
            assertResponses(FORMAT_1, node, _ -> true);
        }
    }

    @Test
    void restoresABackupOfFormat1() throws Exception {
        try (NodeProcess node = NodeProcess.start(NODES.resolve("backup"))) {
            restore(FORMAT_1, node);
            // A backup has no ephemeral instances, so the list of all services is shorter.
            assertResponses(FORMAT_1, node, path -> !path.endsWith("/service/list"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = LAST_FORMAT)
    void opensADataFolderAndBackups(int format) throws Exception {
        Path embedded = stored(format, "embedded");
        try (NodeProcess node =
                NodeProcess.start(
                        NODES.resolve("embedded-" + format),
                        flags(format).toArray(String[]::new))) {
            unpack(embedded, node);
            assertResponses(embedded, node, _ -> true);
            restore(embedded, node);
            assertResponses(embedded, node, _ -> true);
            for (String database : format < 4 ? List.of("mysql") : List.of("mysql", "postgresql")) {
                restore(stored(format, database), node);
                assertResponses(stored(format, database), node, _ -> true);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = LAST_FORMAT)
    void opensMysql(int format) throws Exception {
        try (MariaDb server = MariaDb.start(NODES.resolve("database-" + format))) {
            // The first line is for MariaDB's own client.
            opensADatabase(
                    format,
                    server,
                    dump -> server.run("nacos", dump.substring(dump.indexOf('\n'))));
        }
    }

    @Tag("all")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6})
    void opensTheDataOfAnOlderFormat(int format) throws Exception {
        opensADataFolderAndBackups(format);
        opensMysql(format);
    }

    @Tag("all")
    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, LAST_FORMAT})
    void opensPostgresql(int format) throws Exception {
        try (PostgreSql server = PostgreSql.start(NODES.resolve("database-postgresql"))) {
            opensADatabase(
                    format,
                    server,
                    dump -> {
                        server.recreate("nacos");
                        server.runProgram(
                                "psql",
                                "--port=" + server.port(),
                                "--set=ON_ERROR_STOP=1",
                                "--file=" + server.addFile("dump.sql", dump),
                                "nacos");
                    });
        }
    }

    private static void opensADatabase(int format, DatabaseServer server, Consumer<String> loadDump)
            throws Exception {
        String kind = server.kind().platform();
        Path stored = stored(format, kind);
        NacosDatabase.create(server);
        String[] flags =
                Stream.concat(flags(format), Stream.of(NacosDatabase.flags(server)))
                        .toArray(String[]::new);
        try (NodeProcess node = NodeProcess.start(NODES.resolve(kind + "-" + format), flags)) {
            node.stop();
            loadDump.accept(Files.readString(stored.resolve("database.sql")));
            unpack(stored, node);
            assertResponses(stored, node, _ -> true);
            restore(stored, node);
            assertResponses(stored, node, _ -> true);
            node.stop();
            NacosDatabase.create(server);
            restore(stored, node);
            assertResponses(stored, node, _ -> true);
        }
    }

    private static Path stored(int format, String name) {
        return STORED.resolve("format-" + format).resolve(name).toAbsolutePath();
    }

    /**
     * Formats from 3 on have encrypted contents and a webhook. No network is allowed for webhooks,
     * so nothing is sent.
     */
    private static Stream<String> flags(int format) {
        return format < 3
                ? Stream.of(WITH_LOGIN, NO_CHECKS)
                : Stream.of(
                        WITH_LOGIN,
                        NO_CHECKS,
                        "--set=pharos.encryption.key-file=" + stored(format, "keys"),
                        "--set=pharos.webhooks.allowed-networks=");
    }

    /** Starts the node again with the stored data folder. */
    private static void unpack(Path stored, NodeProcess node) throws Exception {
        node.stop();
        Files.move(node.folder().resolve("data"), node.folder().resolve("unused"));
        Process tar =
                new ProcessBuilder("tar", "-xzf", stored.resolve("data.tar.gz").toString())
                        .directory(node.folder().toFile())
                        .inheritIO()
                        .start();
        assertThat(tar.waitFor()).isZero();
        node.restart();
    }

    /** Starts the node again from the stored backup. */
    private static void restore(Path stored, NodeProcess node) {
        node.stop();
        String data = node.folder().resolve("data").toString();
        Cli.Result restored =
                Cli.run("restore", stored.resolve("backup").toString(), "--data", data, "--force");
        assertThat(restored.status()).as(restored.text()).isZero();
        node.restart();
    }

    private static void assertResponses(Path stored, NodeProcess node, Predicate<String> paths)
            throws IOException {
        JsonValue recorded =
                JsonReader.find(Files.readString(stored.resolve("expected.json"))).orElseThrow();
        try (Curl curl = new Curl(node.address())) {
            for (JsonValue step : ((JsonValue.Elements) recorded).elements()) {
                JsonValue.Members request = (JsonValue.Members) step;
                String path = request.text("path").orElseThrow().substring("/nacos".length());
                if (paths.test(path)) {
                    assertResponse(curl, path, request);
                }
            }
        }
    }

    private static void assertResponse(Curl curl, String path, JsonValue.Members request) {
        List<String> query = new ArrayList<>();
        ((JsonValue.Members) request.find("query").orElseThrow())
                .members()
                .forEach((name, value) -> query.addAll(List.of(name, plain(value))));
        request.text("token")
                .or(() -> request.text("user").map(user -> token(curl, user)))
                .ifPresent(token -> query.addAll(List.of("accessToken", token)));
        HttpResponse<String> response = curl.send("GET", path, query.toArray(String[]::new));
        assertThat(response.statusCode())
                .as(path + query)
                .isEqualTo(request.number("status").orElseThrow().intValueExact());
        JsonValue expected = request.find("body").orElseThrow();
        if (expected instanceof JsonValue.Text(String text)) {
            assertThat(response.body()).as(path + query).isEqualTo(text);
        } else if (response.statusCode() != 403) { // Only the status of a refusal was recorded.
            JsonValue found = JsonReader.find(response.body()).orElseThrow();
            assertThat(isContained(expected, found))
                    .as(path + query + ": " + response.body())
                    .isTrue();
        }
    }

    private static String token(Curl curl, String user) {
        String login = curl.ask("POST", "/v1/auth/login", "username", user, "password", PASSWORD);
        return ((JsonValue.Members) JsonReader.find(login).orElseThrow())
                .text("accessToken")
                .orElseThrow();
    }

    private static String plain(JsonValue value) {
        return value instanceof JsonValue.Amount(var number)
                ? number.toString()
                : value.asText().orElseThrow();
    }

    /**
     * The first release left the rule of a gray release out of its history rows, and showed an
     * unknown user there as null, where Nacos has an empty text.
     */
    private static boolean isCorrected(Map<String, JsonValue> members, String name) {
        return (name.equals("extInfo") || name.equals("srcUser"))
                && new JsonValue.Text("gray").equals(members.get("publishType"));
    }

    /** Returns whether a member describes the latest attempt of a link or a webhook. */
    private static boolean isLive(Map<String, JsonValue> members, String name) {
        return members.containsKey("graceSeconds")
                ? name.matches("state|node")
                : name.matches("lastFailure.*|failures");
    }

    /** The recorded responses leave out members that change with each run, such as times. */
    private static boolean isContained(JsonValue expected, JsonValue found) {
        return switch (expected) {
            case JsonValue.Members(var members) ->
                    found instanceof JsonValue.Members(var others)
                            && members.entrySet().stream()
                                    .filter(member -> !isCorrected(members, member.getKey()))
                                    .filter(member -> !isLive(members, member.getKey()))
                                    .allMatch(
                                            member ->
                                                    others.containsKey(member.getKey())
                                                            && isContained(
                                                                    member.getValue(),
                                                                    others.get(member.getKey())));
            case JsonValue.Elements(var elements) -> {
                if (!(found instanceof JsonValue.Elements(var others))
                        || others.size() != elements.size()) {
                    yield false;
                }
                boolean equal = true;
                for (int i = 0; i < elements.size(); i++) {
                    equal &= isContained(elements.get(i), others.get(i));
                }
                yield equal;
            }
            default -> expected.equals(found);
        };
    }
}
