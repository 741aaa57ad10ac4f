package dev.pharos.testkit.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.service.encryption.KeyFile;
import dev.pharos.server.settings.SettingException;
import dev.pharos.testkit.cluster.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** One move from the other side to Pharos: the servers, the link, the models and the judge. */
final class Move implements AutoCloseable {
    /** How long the instances must stay as intended. A Nacos shows and pushes changes late. */
    private static final Duration CALM = Duration.ofMillis(LinkedPair.isOtherPharos() ? 200 : 3000);

    /** How long all commands of a checklist may take together. */
    private static final Duration CHECKLIST_MAX = Duration.ofMinutes(5);

    final Random random;
    final LinkedPair pair;
    final Visitor here;
    final List<Visitor> otherNodes;

    /** The node of the other side on which people work. In a cluster, it is the last node. */
    final Visitor there;

    final Judge judge = new Judge(this);
    final InstanceModel instances;
    final ConfigModel configs;
    final AccountModel accounts = new AccountModel(this);

    /** Whether the link registers single instances over HTTP. */
    final boolean writesSingly;

    boolean importsConfigs = true;
    private final Path passwordFile;
    private final List<String> steps = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private int names;
    private boolean isCut;

    /** Starts the servers. If the password of {@code nacos} is not empty, both require logins. */
    Move(Path folder, long seed, boolean writesSingly, String password, Map<String, String> further)
            throws IOException, SettingException {
        this.random = new Random(seed);
        this.writesSingly = writesSingly;
        this.passwordFile =
                Files.writeString(Files.createDirectories(folder).resolve("password"), password);
        Map<String, String> settings = new HashMap<>(further);
        settings.put(
                "pharos.encryption.key-file",
                Files.writeString(folder.resolve("keys"), KeyFile.newKey()).toString());
        this.pair =
                new LinkedPair(
                        folder,
                        settings,
                        password.isEmpty()
                                ? Map.of()
                                : Map.of(
                                        "nacos.core.auth.enabled",
                                        "true",
                                        "nacos.core.auth.admin.enabled",
                                        "true",
                                        "nacos.core.auth.console.enabled",
                                        "true"));
        if (!password.isEmpty()) {
            Stream.of(pair.here, pair.there)
                    .forEach(
                            site ->
                                    site.curl.send(
                                            "POST", "/v1/auth/users/admin", "password", password));
        }
        this.here = new Visitor("here", pair.here.address, pair.here.namespace, password);
        this.otherNodes =
                pair.otherNodes.stream()
                        .map(node -> new Visitor("there", node, here.namespace, password))
                        .toList();
        this.there = otherNodes.getLast();
        this.instances = new InstanceModel(this);
        this.configs = new ConfigModel(this);
    }

    /** Gives the other side some data, and adds the link. */
    void begin() {
        there.ask(
                "POST",
                "/v1/console/namespaces",
                "customNamespaceId",
                there.namespace,
                "namespaceName",
                there.namespace,
                "namespaceDesc",
                "made by a test");
        configs.publishAll();
        instances.startPersistent();
        accounts.setPasswordThere();
        pair.link(withLogin("--protocol", writesSingly ? "http" : "auto", "--grace", "1"));
        settle();
    }

    void cut() {
        log("cut the line");
        isCut = true;
        pair.line.cut();
    }

    void repair() {
        if (isCut) {
            log("repair the line");
            isCut = false;
            pair.line.repair();
        }
    }

    boolean isCut() {
        return isCut;
    }

    /** Restarts a server. Its clients then register again. */
    void restart(Visitor side) throws IOException, SettingException {
        if (writesSingly) {
            cut();
        }
        if (side.equals(here)) {
            log("restart here");
            pair.restartHere();
            configs.linkStarted();
            judge.status(); // Replaces the closed connection that commands in this JVM have kept.
        } else if (LinkedPair.isOtherPharos()) {
            log("restart there");
            pair.restartThere();
        }
        instances.registerAgain(side);
        if (writesSingly) {
            calm();
        }
    }

    /**
     * Edits a copy on this side while the other side is unreachable, as people do in an incident.
     */
    void editCopyDuringCut() {
        pair.pharosOk("link", "change", "old", "--grace", "600");
        instances.editCopy(here::equals, this::cut);
        pair.pharosOk("link", "change", "old", "--grace", "1");
    }

    void importData() {
        configs.resolveConflicts();
        run(withLogin("migrate", "import", "--nacos", pair.there.address));
        instances.imported();

        settle();
    }

    void importAccounts() {
        run(withLogin("migrate", "accounts", "--nacos", pair.there.address));
    }

    /** Repairs the line, and waits until the link works and the instances are as intended. */
    void calm() {
        repair();
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(CALM.dividedBy(4))
                .during(CALM)
                .untilAsserted(instances::check);
        eventually(() -> assertThat(judge.status().text("state", "")).endsWith("in-sync"));
        instances.settled();
        log("calm");
    }

    /** Waits until everything is as intended, and the status tells the truth about it. */
    void settle() {
        calm();
        eventually(
                () -> {
                    configs.check();
                    judge.checkSync();
                });
        assertThat(instances.hasApplicationsThere() && judge.status().flag("moveFinished", false))
                .as("finished while applications use the other side")
                .isFalse();
        configs.compared();
        log("settled");
    }

    /**
     * Runs the commands of the checklist until the status says "finished", and judges that word.
     */
    void followChecklist() {
        await().atMost(CHECKLIST_MAX)
                .pollInSameThread()
                .pollInterval(CALM)
                .untilAsserted(
                        () -> {
                            JsonObject status = judge.status();
                            List<JsonObject> open =
                                    status.objects("checklist").stream()
                                            .filter(line -> line.text("state", "").equals("open"))
                                            .toList();
                            open.forEach(this::follow);
                            if (open.isEmpty() && status.text("state", "").equals("not-in-sync")) {
                                status.objects("problems").stream()
                                        .filter(one -> one.flag("canOverwrite", false))
                                        .forEach(
                                                one ->
                                                        run(
                                                                "link",
                                                                "overwrite",
                                                                "old",
                                                                one.text("item", "")));
                            }
                            assertThat(status.flag("moveFinished", false))
                                    .as("finished, in " + status.json())
                                    .isTrue();
                        });
        log("finished");
        eventually(judge::checkNothingIsLeftBehind);
    }

    private void follow(JsonObject line) {
        if (LinkedPair.isOtherPharos() && line.text("text", "").contains("pharos user add")) {
            line.texts("names").forEach(user -> run("user", "add", user));
        }
        String command = line.text("command", "");
        String[] words = command.replaceFirst("^pharos ", "").split(" ");
        if (command.contains("--user")) {
            run(Site.concat(words, "--password-file", passwordFile.toString()));
        } else if (!command.isEmpty()) {
            run(words);
        }
    }

    /** Takes the other side away. No client and no user may notice. */
    void switchOff() {
        JsonObject status = judge.status();
        Map<String, Object> callable = Judge.callable(there);
        assertThat(run("link", "remove", "old").status()).isZero();
        cut();
        await().pollInSameThread()
                .pollInterval(CALM.dividedBy(4))
                .during(CALM)
                .untilAsserted(
                        () ->
                                assertThat(Judge.callable(here))
                                        .as("the callable instances without the other side")
                                        .isEqualTo(callable));
        judge.checkNothingIsLeftBehind();
        configs.checkNothingIsLost();
        accounts.checkLogins(status);
    }

    Cli.Result run(String... words) {
        Cli.Result result = pair.pharos(words);
        log(
                "pharos %s: exit code %d, %s",
                String.join(" ", words), result.status(), result.text().indent(8).strip());
        return result;
    }

    private String[] withLogin(String... words) {
        return there.needsLogin()
                ? Site.concat(words, "--user", "nacos", "--password-file", passwordFile.toString())
                : words;
    }

    void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(CALM.dividedBy(4).plusMillis(200))
                .untilAsserted(assertion);
    }

    Visitor source() {
        return importsConfigs ? there : here;
    }

    Visitor target() {
        return opposite(source());
    }

    Visitor opposite(Visitor side) {
        return side.equals(here) ? there : here;
    }

    Visitor anySide() {
        return random.nextBoolean() ? here : there;
    }

    List<Visitor> allNodes() {
        return Stream.concat(Stream.of(here), otherNodes.stream()).toList();
    }

    /** Returns the names of the users. They differ from those of other tests on the same server. */
    List<String> users() {
        return List.of("ann-" + here.namespace, "bob-" + here.namespace);
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    String unique(String prefix) {
        return prefix + names++;
    }

    void log(String format, Object... values) {
        steps.add(
                "%6.1f s  %s"
                        .formatted(
                                (System.nanoTime() - startNanos) / 1e9, format.formatted(values)));
    }

    List<String> steps() {
        return steps;
    }

    @Override
    public void close() throws IOException {
        try (pair;
                here;
                there) {
            cut();
            instances.close();
            configs.close();
            accounts.close();
            there.send("DELETE", "/v1/console/namespaces", "namespaceId", there.namespace);
        } finally {
            otherNodes.forEach(Visitor::close);
        }
    }
}
