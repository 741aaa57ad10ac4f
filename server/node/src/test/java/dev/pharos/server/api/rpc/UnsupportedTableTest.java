package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.api.response.UnsupportedPaths;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingSource;
import dev.pharos.server.settings.StoreChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Asks for everything in the manual's table of what is unsupported. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class UnsupportedTableTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** Response types of nacos-client 3.3.0 that are not named like their requests. */
    private static final Map<String, String> RESPONSES =
            Map.of(
                    "AgentSearchRpcRequest", "AgentSearchResponse",
                    "AgentDiscoveryRpcRequest", "AgentDiscoveryResponse",
                    "AgentEndpointRegisterRpcRequest", "AgentEndpointOperationResponse",
                    "AgentEndpointDeregisterRpcRequest", "AgentEndpointOperationResponse");

    private final RpcNode node = new RpcNode();

    /** Path, type of request or setting in the table, with the message that it must get. */
    private record Entry(String asked, String message) {}

    @AfterAll
    void stop() {
        node.close();
    }

    @Test
    void pathsAnswer501() throws IOException {
        List<Entry> paths = entries(asked -> asked.startsWith("/"));
        for (Entry path : paths) {
            String ofConsole = path.asked().replace("/admin/ai/", "/console/ai/");
            assertThat(
                            List.of(
                                    node.status("GET", "/nacos" + path.asked()),
                                    node.status("DELETE", "/nacos" + ofConsole + "/below?name=a")))
                    .allSatisfy(
                            answer ->
                                    assertThat(answer)
                                            .startsWith("501 ")
                                            .contains(path.message())
                                            .doesNotContain("server error"));
        }
        assertThat(paths.stream().map(Entry::asked))
                .containsExactlyInAnyOrderElementsOf(
                        UnsupportedPaths.ALL.stream()
                                .flatMap(one -> one.prefixes().stream())
                                .toList());
        assertThat(node.status("GET", "/nacos/v3/client/ai/agentsmith")).startsWith("404 ");
    }

    @Test
    void requestsFailInTheirOwnResponseType() throws IOException {
        List<Entry> requests = entries(asked -> asked.endsWith("Request"));
        RpcProbe client = node.client();
        for (Entry request : requests) {
            String type = request.asked();
            Payload answer = client.ask(type, "{\"createDraft\":true}");
            JsonObject json = RpcNode.body(answer);
            assertThat(answer.type())
                    .isEqualTo(RESPONSES.getOrDefault(type, type.replace("Request", "Response")));
            assertThat(json.integer("resultCode", 0)).isEqualTo(500);
            assertThat(json.integer("errorCode", 0)).isEqualTo(501);
            assertThat(json.text("message")).contains(request.message());
        }
        assertThat(requests.stream().map(Entry::asked))
                .containsAll(UnsupportedRpc.table().keySet());
    }

    @Test
    void settingsAreWarnedOfOrRefused() throws IOException, SettingException {
        for (Entry setting : entries(asked -> asked.contains("="))) {
            String[] pair = setting.asked().split("=", 2);
            String variable = pair[0].replaceAll("[-.]", "_").toUpperCase(Locale.ROOT);
            assertThat(said(pair[0], pair[1], SettingSource.Kind.FILE))
                    .as(pair[0])
                    .contains(setting.message());
            assertThat(said(variable, pair[1], SettingSource.Kind.ENVIRONMENT))
                    .as(variable)
                    .contains(setting.message());
        }
    }

    @Test
    void settingsThatAskForNothingUnsupportedAreNotWarnedOf() throws SettingException {
        SettingSource.Kind file = SettingSource.Kind.FILE;
        assertThat(said("nacos.istio.mcp.server.enabled", "false", file)).isEmpty();
        assertThat(said("nacos.core.auth.system.type", "${UNSET:nacos}", file)).isEmpty();
        assertThat(said("nacos.core.auth.system.type", "LDAP", file)).isEmpty();
    }

    @Test
    void capabilitiesOfferNoUnsupportedFeature() {
        assertThat(node.http("GET", "/nacos/v3/client/ai/capabilities"))
                .contains("\"radV1\":false", "\"agentSpec\":false", "\"mcp\":true");
    }

    /** Client 3.3 sends the md5 of its copy, and accepts the whole content in place of a 304. */
    @Test
    void queryWithALocalMd5GetsTheContent() {
        RpcProbe client = node.client();
        String key = "{'dataId':'a','group':'G'";
        RpcNode.ask(client, "ConfigPublishRequest", key + ",'content':'text'}");
        String md5 = RpcNode.ask(client, "ConfigQueryRequest", key + "}").text("md5").orElseThrow();

        assertThat(
                        RpcNode.ask(
                                        client,
                                        "ConfigQueryRequest",
                                        key + ",'localMd5':'" + md5 + "'}")
                                .text("content"))
                .contains("text");
    }

    private static String said(String name, String value, SettingSource.Kind kind)
            throws SettingException {
        LoadedSettings loaded =
                LoadedSettings.of(
                        List.of(
                                new SettingSource(
                                        Phrase.of("in the test"), Map.of(name, value), kind)));
        return loaded.store() instanceof StoreChoice.Unusable unusable
                ? unusable.message().english()
                : String.join("\n", loaded.notes().stream().map(Phrase::english).toList());
    }

    private static List<Entry> entries(Predicate<String> wanted) throws IOException {
        List<String> rows =
                Files.readAllLines(Path.of("../..", "docs", "reference", "limits.md")).stream()
                        .dropWhile(line -> !line.startsWith("| unsupported |"))
                        .takeWhile(line -> line.startsWith("|"))
                        .toList();
        List<Entry> entries = new ArrayList<>();
        for (String row : rows) {
            String[] cells = row.split("\\|", -1);
            String message = "Pharos does not support " + cells[1].strip();
            CODE.matcher(cells[2])
                    .results()
                    .map(code -> code.group(1))
                    .filter(wanted)
                    .forEach(asked -> entries.add(new Entry(asked, message)));
        }
        assertThat(entries).isNotEmpty();
        return entries;
    }
}
