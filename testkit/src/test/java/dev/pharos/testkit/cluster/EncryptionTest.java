package dev.pharos.testkit.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.testkit.database.DatabaseKind;
import dev.pharos.testkit.database.DatabaseServer;
import dev.pharos.testkit.database.NacosDatabase;
import dev.pharos.testkit.database.TableDump;
import dev.pharos.testkit.machine.FreePorts;
import dev.pharos.testkit.remedy.PrintedRemedy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Encryption at rest, from the key to the search for clear text in every file and table. */
final class EncryptionTest {
    private static final String CONFIGS = "/v1/cs/configs";
    private static final String OPS = "/v3/admin/ops";
    private static final String ENCRYPTION = OPS + "/encryption";
    private static final String LIST = "/v3/console/ops/config/list";

    /** Part of every secret content. */
    private static final String SECRET = "hunter2";

    @TempDir private Path folder;

    @Test
    void keepsSecretsOutOfTheDataFolder() throws IOException {
        Path keys = folder.resolve("keys");
        assertThat(Cli.run("encryption", "new-key", keys.toString()).text())
                .contains("added the key");
        try (NodeProcess node = NodeProcess.start(folder.resolve("node"), flags(keys));
                Curl curl = new Curl(node.address())) {
            String request = fill(curl);
            assertThat(filesWithSecret(node)).isNotEmpty();

            var started = Cli.runAt(node.address(), "encryption", "start");
            assertThat(started.text()).contains("are encrypted with the key");
            assertThat(started.status()).isZero();
            assertServes(curl, request);
            changeEncrypted(node, curl, request);
            assertThat(filesWithSecret(node)).isEmpty();

            Path backup = folder.resolve("backup");
            assertThat(Cli.runAt(node.address(), "backup", backup.toString()).status()).isZero();
            assertThat(hasSecret(backup)).isFalse();

            String firstKey = Files.readString(keys);
            Files.writeString(keys, KeyFile.newKey() + "\n");
            await().until(() -> curl.tryRead("g", "cipher-a").statusCode(), seen -> seen == 503);
            assertRefusesWithoutItsKey(curl, request);
            assertThat(Cli.run("status", "--server", node.address()).text())
                    .containsPattern("/nacos +degraded ");

            Files.writeString(keys, "\uFEFF# the old one\r\n" + firstKey + KeyFile.newKey());
            convert(curl, "PUT");
            Files.writeString(keys, Files.readAllLines(keys).getLast());
            node.kill();
            node.restart();
            assertThat(history(curl)).contains(SECRET + "-1");

            convert(curl, "DELETE");
            Files.delete(keys);
            node.kill();
            node.restart();
            assertThat(history(curl)).contains(SECRET + "-1");
            assertThat(curl.ask("GET", OPS + "/request", "id", request)).contains(SECRET + "-r");
        }
    }

    /** The data folder keeps what it had before the switch to the database. */
    @ParameterizedTest
    @MethodSource(DatabaseKind.OF_THIS_RUN)
    void keepsSecretsOutOfTheDatabase(DatabaseKind kind) throws IOException {
        Path keys = Files.writeString(folder.resolve("keys"), KeyFile.newKey());
        try (NodeProcess before = NodeProcess.start(folder.resolve("before"));
                Curl curl = new Curl(before.address())) {
            curl.publishUntilAccepted("g", "cipher-earlier", SECRET + "-e");
            before.stop();
        }
        try (DatabaseServer database = kind.start(folder.resolve("db"))) {
            NacosDatabase.create(database);
            try (NodeProcess node =
                            NodeProcess.startAt(
                                    NodeProcess.Site.loopback(FreePorts.forNode()),
                                    folder.resolve("node"),
                                    folder.resolve("before/data"),
                                    List.of(flags(keys, NacosDatabase.flags(database))));
                    Curl curl = new Curl(node.address())) {
                String request = fill(curl);
                assertThat(tablesWithSecret(database)).contains("his_config_info", "pharos_change");
                Path copy = node.folder().resolve("data/configurations");
                await().until(
                                () -> Files.readString(copy, ISO_8859_1),
                                seen -> seen.contains("no secret"));
                byte[] inClear = Files.readAllBytes(copy);

                convert(curl, "PUT");
                assertServes(curl, request);
                changeEncrypted(node, curl, request);
                assertThat(curl.read("g", "cipher-earlier")).isEqualTo(SECRET + "-e");
                assertThat(tablesWithSecret(database)).isEmpty();
                assertThat(filesWithSecret(node)).isEmpty();

                node.kill();
                Files.write(copy, inClear); // as if the node had missed the conversion
                node.restart();
                await().untilAsserted(() -> assertThat(filesWithSecret(node)).isEmpty());

                database.run(
                        "nacos",
                        "UPDATE config_info SET content = LEFT(content, 60), md5 = '' WHERE"
                                + " data_id = 'cipher-earlier'");
                database.run(
                        "nacos",
                        "UPDATE config_info SET content = 'by SQL', md5 = '' WHERE data_id"
                                + " = 'cipher-new'");
                node.kill();
                node.restart();
                Files.writeString(keys, "\n" + KeyFile.newKey(), StandardOpenOption.APPEND);
                await().until(
                                () ->
                                        Json.parse(curl.ask("GET", ENCRYPTION))
                                                .object("data")
                                                .orElseThrow()
                                                .texts("keys")
                                                .size(),
                                seen -> seen == 2);
                var status = Cli.runAt(node.address(), "encryption", "status");
                assertThat(status.text()).contains("NOT all", "cipher-new", "the newer key");
                assertThat(status.status()).isOne();
                HttpResponse<String> damaged = curl.tryRead("g", "cipher-earlier");
                assertThat(damaged.statusCode() + damaged.body())
                        .startsWith("503")
                        .contains("damaged");

                assertThat(convert(curl, "DELETE"))
                        .contains("were not converted", "cipher-earlier");
                assertThat(
                                database.rows(
                                        "nacos",
                                        "SELECT content FROM config_info WHERE data_id ="
                                                + " 'cipher-a'"))
                        .containsExactly(List.of(SECRET + "-r"));
            }
        }
    }

    @Test
    void writeBackRepeatsALostConversionAndTheDeletionOfASecret() throws IOException {
        Path keys = Files.writeString(folder.resolve("keys"), KeyFile.newKey());
        try (DatabaseServer database = DatabaseKind.MYSQL.start(folder.resolve("db"))) {
            NacosDatabase.create(database);
            try (NodeProcess node =
                            NodeProcess.start(
                                    folder.resolve("node"),
                                    flags(keys, NacosDatabase.flags(database)));
                    Curl curl = new Curl(node.address())) {
                curl.publishUntilAccepted("g", "cipher-kept", SECRET + "-k");
                curl.publishUntilAccepted("g", "cipher-deleted", SECRET + "-d");
                TableDump dump = TableDump.take(database, "dump");
                curl.ask("DELETE", CONFIGS, "group", "g", "dataId", "cipher-deleted");
                curl.publishUntilAccepted("g", "lost", "no secret");
                convert(curl, "PUT");
                node.stop();
                dump.load(_ -> {});
                // With another id, the node waits for a decision, as it does for a lagging replica.
                database.run("nacos", "UPDATE pharos_state SET revision = 1 WHERE id = 4");
                node.restart();

                PrintedRemedy.await(FindingKind.DATABASE_REPLACED, node).run("database write-back");

                assertThat(curl.tryRead("g", "cipher-deleted").statusCode()).isEqualTo(404);
                assertThat(curl.read("g", "cipher-kept")).isEqualTo(SECRET + "-k");
                await().untilAsserted(() -> assertThat(tablesWithSecret(database)).isEmpty());
            }
        }
    }

    @Test
    void theAdvisedImportRecoversLostSecrets() throws IOException {
        Path keys = Files.writeString(folder.resolve("keys"), KeyFile.newKey());
        try (DatabaseServer database = DatabaseKind.MYSQL.start(folder.resolve("db"))) {
            NacosDatabase.create(database);
            try (NodeProcess node =
                            NodeProcess.start(
                                    folder.resolve("node"),
                                    flags(keys, NacosDatabase.flags(database)));
                    Curl curl = new Curl(node.address())) {
                curl.publishUntilAccepted("g", "cipher-changed", SECRET + "-old");
                convert(curl, "PUT");
                TableDump dump = TableDump.take(database, "dump");
                curl.publishUntilAccepted("g", "cipher-changed", SECRET + "-c");
                curl.publishUntilAccepted("g", "cipher-added", SECRET + "-a");
                node.stop();
                dump.load(_ -> {});
                node.restart();
                PrintedRemedy remedy = PrintedRemedy.await(FindingKind.CHANGES_LOST, node);
                String zip;
                try (Stream<Path> files = Files.walk(node.folder().resolve("data/set-aside"))) {
                    zip =
                            files.filter(file -> file.endsWith("public.zip"))
                                    .findAny()
                                    .orElseThrow()
                                    .toString();
                }

                Cli.Result recovered = remedy.attempt("config import", zip, "public");

                assertThat(recovered.status()).as(recovered.text()).isZero();
                assertThat(curl.read("g", "cipher-changed")).isEqualTo(SECRET + "-c");
                assertThat(curl.read("g", "cipher-added")).isEqualTo(SECRET + "-a");
                assertThat(tablesWithSecret(database)).isEmpty();

                curl.ask("DELETE", CONFIGS, "group", "g", "dataId", "cipher-added");
                NacosDatabase.create(database);
                PrintedRemedy.await(FindingKind.DATABASE_REPLACED, node).run("database write-back");

                assertThat(remedy.attempt("config import", zip, "public").text())
                        .contains("the whole history was lost");
                assertThat(curl.tryRead("g", "cipher-added").statusCode()).isEqualTo(404);
            }
        }
    }

    @Test
    @Tag("all")
    void convertsInAClusterWhoseLeaderIsKilled() throws IOException {
        List<Path> keys = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            keys.add(Files.writeString(folder.resolve("keys" + i), KeyFile.newKey() + "\n"));
        }
        List<List<String>> own =
                keys.stream().map(file -> List.of("-Dpharos.encryption.key-file=" + file)).toList();
        try (NodeCluster cluster = NodeCluster.startWith(own, folder.resolve("nodes"))) {
            NodeProcess leader = cluster.awaitLeader();
            Curl curl = cluster.otherThan(leader).curl();
            String request = fill(curl);
            assertThat(curl.send("PUT", ENCRYPTION).body())
                    .contains("is not in the key file of", leader.address());

            String shared = KeyFile.newKey();
            for (Path file : keys) {
                Files.writeString(file, shared, StandardOpenOption.APPEND);
            }
            await().until(() -> curl.send("PUT", ENCRYPTION).statusCode(), seen -> seen == 200);
            leader.kill();
            await().until(
                            () -> curl.send("GET", ENCRYPTION).body(),
                            seen -> seen.contains("\"waitingFor\":[\"" + leader.address() + "\"]"));
            leader.restart();
            awaitDone(curl);
            for (NodeProcess node : cluster.nodes()) {
                try (Curl there = new Curl(node.address())) {
                    assertServes(there, request);
                }
                assertThat(filesWithSecret(node)).isEmpty();
            }
        }
    }

    /** Stores secrets in every place, and returns the id of a request that has one. */
    private static String fill(Curl curl) {
        curl.publishUntilAccepted("g", "cipher-a", SECRET + "-1");
        curl.publishUntilAccepted("g", "cipher-a", SECRET + "-2");
        curl.publishUntilAccepted("g", "cipher-a", SECRET + "-gray", "tag", "blue");
        curl.publishUntilAccepted("g", "cipher-gone", SECRET + "-gone");
        curl.remove("g", "cipher-gone");
        curl.publishUntilAccepted(
                "g", "cipher-own", "sealed by a client", "encryptedDataKey", "its key");
        curl.publishUntilAccepted("g", "cipher-both", "sealed by a client");
        curl.publishUntilAccepted(
                "g", "cipher-both", "sealed by a client", "encryptedDataKey", "its key");
        curl.publishUntilAccepted("g", "plain", "no secret");
        String body =
                "{\"changes\":[{\"groupName\":\"g\",\"dataId\":\"cipher-a\",\"content\":\""
                        + SECRET
                        + "-r\"}]}";
        return Json.parse(curl.post(OPS + "/request", body).body())
                .object("data")
                .orElseThrow()
                .text("id", "");
    }

    private static void assertServes(Curl curl, String request) {
        assertThat(curl.read("g", "cipher-a")).isEqualTo(SECRET + "-2");
        assertThat(curl.read("g", "cipher-a", "tag", "blue")).isEqualTo(SECRET + "-gray");
        assertThat(history(curl)).contains(SECRET + "-1");
        assertThat(curl.ask("GET", OPS + "/request", "id", request))
                .contains(SECRET + "-r")
                .doesNotContain("\"outdated\":true");
        assertThat(curl.read("g", "cipher-own", "show", "all"))
                .contains("sealed by a client", "its key");
        assertThat(curl.ask("GET", LIST, "content", SECRET)).doesNotContain("cipher-a");
        assertThat(curl.ask("GET", OPS + "/config/search", "text", SECRET))
                .doesNotContain("cipher-a");
        assertThat(
                        curl.ask(
                                "GET",
                                "/v2/cs/config/searchDetail",
                                "search",
                                "blur",
                                "dataId",
                                "",
                                "group",
                                "",
                                "config_detail",
                                "*" + SECRET + "*",
                                "pageNo",
                                "1",
                                "pageSize",
                                "9"))
                .contains("\"totalCount\":0");
    }

    /** Conditions name the md5 of the clear text, which is all that clients know. */
    private static void changeEncrypted(NodeProcess node, Curl curl, String request) {
        assertThat(curl.ask("POST", OPS + "/request/publish", "id", request)).contains("PUBLISHED");
        curl.publishUntilAccepted("g", "cipher-new", SECRET + "-n");
        String change =
                "{\"changes\":[{\"groupName\":\"g\",\"dataId\":\"cipher-new\""
                        + ",\"content\":\"%s\",\"baseMd5\":\"%s\"}]}"
                                .formatted(SECRET + "-m", md5(SECRET + "-n"));
        assertThat(curl.post(OPS + "/request", change, "publish", "true").body())
                .contains("PUBLISHED");
        assertThat(publishIf(node, "late", md5(SECRET + "-n"))).contains(md5(SECRET + "-m"));
        assertThat(publishIf(node, SECRET + "-o", md5(SECRET + "-m"))).isEqualTo("true");
        String[] described = key("cipher-new", "groupName", "g", "desc", "new");
        assertThat(curl.ask("PUT", "/v3/admin/cs/config/metadata", described)).contains("true");
        assertThat(curl.read("g", "cipher-new")).isEqualTo(SECRET + "-o");
        assertThat(curl.tryPublish("g", "cipher-new", "pharos-aes-gcm:00000000:AAAA").statusCode())
                .isEqualTo(400);
    }

    private static void assertRefusesWithoutItsKey(Curl curl, String request) {
        List<HttpResponse<String>> answers =
                List.of(
                        curl.tryRead("g", "cipher-a"),
                        curl.tryRead("g", "cipher-a", "show", "all"),
                        curl.send("GET", CONFIGS, "export", "true", "group", "g"),
                        curl.send(
                                "GET",
                                CONFIGS,
                                "search",
                                "blur",
                                "dataId",
                                "",
                                "group",
                                "g",
                                "pageNo",
                                "1",
                                "pageSize",
                                "9"),
                        curl.send("GET", OPS + "/request", "id", request),
                        curl.tryPublish("g", "cipher-b", SECRET));
        assertThat(answers)
                .allSatisfy(
                        one ->
                                assertThat(one.statusCode() + one.body())
                                        .startsWith("503")
                                        .contains("which this node does not have"));
        assertThat(curl.ask("GET", LIST)).contains("cipher-a");
        assertThat(curl.read("g", "plain")).isEqualTo("no secret");
        await().untilAsserted(
                        () ->
                                assertThat(curl.send("GET", "/actuator/health").body())
                                        .contains("cipher-unreadable", "key-missing"));
    }

    /** Returns the oldest version in the history. */
    private static String history(Curl curl) {
        String list = curl.ask("GET", "/v1/cs/history", key("cipher-a", "search", "accurate"));
        return curl.ask(
                "GET",
                "/v1/cs/history",
                key(
                        "cipher-a",
                        "nid",
                        Json.parse(list).objects("pageItems").getLast().text("id", "")));
    }

    private static String convert(Curl curl, String method) {
        curl.ask(method, ENCRYPTION);
        return awaitDone(curl);
    }

    private static String awaitDone(Curl curl) {
        return await().until(
                        () -> curl.send("GET", ENCRYPTION).body(),
                        status -> status.contains("DONE"));
    }

    private static String publishIf(NodeProcess node, String content, String md5) {
        URI uri =
                URI.create(
                        "http://"
                                + node.address()
                                + "/nacos"
                                + CONFIGS
                                + "?group=g&dataId=cipher-new&content="
                                + content);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri)
                        .header("casMd5", md5)
                        .POST(HttpRequest.BodyPublishers.noBody());
        try (TestHttp http = new TestHttp()) {
            return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join().body();
        }
    }

    private static List<Path> filesWithSecret(NodeProcess node) throws IOException {
        try (Stream<Path> files = Files.walk(node.folder(), FileVisitOption.FOLLOW_LINKS)) {
            return files.filter(Files::isRegularFile).filter(EncryptionTest::hasSecret).toList();
        }
    }

    /** Looks into a file, and into its entries if it is a zip. */
    private static boolean hasSecret(Path file) {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            boolean isFound = Files.readString(file, ISO_8859_1).contains(SECRET);
            while (zip.getNextEntry() != null) {
                isFound |= new String(zip.readAllBytes(), ISO_8859_1).contains(SECRET);
            }
            return isFound;
        } catch (NoSuchFileException _) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> tablesWithSecret(DatabaseServer database) {
        // PostgreSQL shows binary columns in hexadecimal.
        Pattern secret =
                Pattern.compile(
                        SECRET + "|" + HexFormat.of().formatHex(SECRET.getBytes(ISO_8859_1)));
        return database.tables("nacos").stream()
                .filter(
                        table -> {
                            var rows = database.rows("nacos", "SELECT * FROM " + table);
                            return secret.matcher(rows.toString()).find();
                        })
                .toList();
    }

    private static String md5(String text) {
        return ConfigContent.of(text, "", "").md5();
    }

    private static String[] flags(Path keys, String... more) {
        return join(more, "--set=pharos.encryption.key-file=" + keys);
    }

    private static String[] key(String dataId, String... more) {
        return join(more, "group", "g", "dataId", dataId);
    }

    private static String[] join(String[] some, String... more) {
        return Stream.concat(Stream.of(some), Stream.of(more)).toArray(String[]::new);
    }
}
