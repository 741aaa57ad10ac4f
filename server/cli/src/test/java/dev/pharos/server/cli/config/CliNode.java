package dev.pharos.server.cli.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.model.Language;
import dev.pharos.server.api.auth.RunningNode;
import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.cli.CliMain;
import dev.pharos.server.cli.change.StoredConfigs;
import dev.pharos.server.cli.client.NodeClient;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A node, and its command line for the users admin, ann and bob, and for guest, who has almost no
 * rights.
 */
public final class CliNode implements AutoCloseable {
    private final RunningNode node;
    private final List<DataFolder> logins = new ArrayList<>();
    private final Path folder;

    public record Result(int status, String out, String err) {
        public JsonObject json() {
            return Json.parseWhole(out.getBytes(UTF_8));
        }

        public Result exits(int expected) {
            assertThat(status).as(out + err).isEqualTo(expected);
            return this;
        }
    }

    public CliNode(Path folder) throws Exception {
        this(folder, Settings.standard());
    }

    /** Starts a node that requires logins from clients too. */
    public static CliNode withLogins(Path folder) throws Exception {
        return new CliNode(folder, Settings.standard().with(SettingKeys.AUTH_CLIENTS, true));
    }

    /** A test cannot set PHAROS_USER, so each user gets a data folder with a token. */
    CliNode(Path folder, Settings settings) throws Exception {
        this.node = new RunningNode(settings);
        this.folder = folder;
        String admin = node.admin();
        Map<String, String> tokens =
                Map.of(
                        "admin",
                        admin,
                        "ann",
                        node.user(admin, "ann", "*:*:*", "rw"),
                        "bob",
                        node.user(admin, "bob", "*:*:*", "rw"),
                        "guest",
                        node.user(admin, "guest", "other:*:*", "r"));
        for (Map.Entry<String, String> user : tokens.entrySet()) {
            DataFolder login = DataFolder.open(folder.resolve(user.getKey()));
            logins.add(login);
            login.writeAddresses("", base());
            Files.writeString(login.path().resolve("operator-token"), user.getValue());
        }
    }

    /** Runs a command whose words have blanks between; each % is the next of the values. */
    public Result as(String user, String command, Object... values) {
        return run(
                command + " --data %",
                Stream.concat(Stream.of(values), Stream.of(folder.resolve(user))).toArray());
    }

    public static Result run(String command, Object... values) {
        var next = List.of(values).iterator();
        String[] words =
                Stream.of(command.split(" ", -1))
                        .map(word -> word.equals("%") ? next.next().toString() : word)
                        .toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status =
                CliMain.run(Language.ENGLISH, new PrintWriter(out), new PrintWriter(err), words);
        return new Result(status, out.toString(), err.toString());
    }

    public RunningNode running() {
        return node;
    }

    public String base() {
        return "http://127.0.0.1:" + node.assembly().httpPort() + "/nacos";
    }

    /** Returns the address and the login with which a link or a migration reads this node. */
    public List<String> asOtherSide() throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "s3cret ä");
        return List.of(base(), "--user=nacos", "--password-file=" + password);
    }

    /** Publishes as a client does; {@code more} has names and values of other parameters. */
    public void publish(
            String namespace, String group, String dataId, String content, String... more)
            throws IOException {
        Map<String, String> form =
                new TreeMap<>(
                        Map.of(
                                "tenant", namespace, "group", group, "dataId", dataId, "content",
                                content));
        for (int i = 0; i < more.length; i += 2) {
            form.put(more[i], more[i + 1]);
        }
        NodeClient.Response response =
                new NodeClient(base()).send(StoredConfigs.CONFIGS, Map.of(), form);
        assertThat(response.isSuccess()).as(response.body()).isTrue();
    }

    /** Returns a configuration with its metadata; without members if there is none. */
    JsonObject stored(String namespace, String group, String dataId) throws IOException {
        String body =
                new NodeClient(base())
                        .find(
                                StoredConfigs.CONFIGS,
                                Map.of(
                                        "show", "all", "tenant", namespace, "group", group,
                                        "dataId", dataId))
                        .body();
        return Json.parse(body.isEmpty() ? "{}" : body);
    }

    /** Waits for a change as a client at an address does that has this content. */
    void poll(String ip, String namespace, String dataId, String content) {
        String listened =
                String.join("%02", dataId, "g", ConfigContent.of(content, "", "").md5(), namespace);
        Thread.startVirtualThread(
                () -> {
                    try {
                        node.ask(
                                "POST",
                                "/v1/cs/configs/listener",
                                "Listening-Configs=" + listened + "%01",
                                "Long-Pulling-Timeout",
                                "120000",
                                "X-Real-IP",
                                ip);
                    } catch (IOException | InterruptedException _) {
                        // the node has stopped
                    }
                });
    }

    @Override
    public void close() throws IOException {
        for (DataFolder login : logins) {
            login.close();
        }
        node.close();
    }
}
