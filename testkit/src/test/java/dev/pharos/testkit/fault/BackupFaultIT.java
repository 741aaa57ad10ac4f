package dev.pharos.testkit.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.cluster.Cli;
import dev.pharos.testkit.cluster.Curl;
import dev.pharos.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a backup contains all acknowledged data, of one moment, and that damage to it is
 * detected.
 */
final class BackupFaultIT {
    private static final Path NODE = Path.of("target", "backup", "node").toAbsolutePath();
    private static final int BEFORE = 300;
    private static final String INSTANCE = "/v1/ns/instance";
    private static final String SWITCHES = "/v1/ns/operator/switches";

    private static final int IN_THE_FIRST_RECORD = 50;

    @TempDir private Path folder;

    @Test
    void restoresAcknowledgedDataFromABackupTakenUnderLoad() throws Exception {
        Path file = folder.resolve("under-load.backup");
        try (NodeProcess node = NodeProcess.start(NODE);
                Curl curl = new Curl(node.address())) {
            for (int i = 0; i < BEFORE; i++) {
                assertThat(curl.publishAsForm("g", "k" + i, "v" + i)).isTrue();
            }
            String orders = "?serviceName=orders&ip=10.0.0.1&port=80&ephemeral=false";
            assertThat(curl.send("POST", INSTANCE + orders).body()).isEqualTo("ok");
            assertThat(curl.ask("PUT", SWITCHES, "entry", "clientBeatInterval", "value", "7000"))
                    .isEqualTo("ok");
            backUpUnderLoad(curl, file);
            assertThat(curl.ask("PUT", SWITCHES, "entry", "clientBeatInterval", "value", "6000"))
                    .isEqualTo("ok");
            node.kill();

            String verified = runCli(0, "restore", file.toString(), "--verify", "--json");
            long configs = number(verified, "configurations");
            assertThat(number(verified, "revision")).as("consistent").isEqualTo(configs);
            assertThat(configs).isGreaterThanOrEqualTo(BEFORE);
            assertThat(number(verified, "instances")).isOne();

            assertThat(runCli(2, "restore", file.toString(), "--data", data())).contains("--force");
            runCli(0, "restore", file.toString(), "--data", data(), "--force");
            node.restart();
            for (int i = 0; i < BEFORE; i++) {
                assertThat(curl.tryRead("g", "k" + i).body()).isEqualTo("v" + i);
            }
            String found = curl.send("GET", INSTANCE + "/list?serviceName=orders").body();
            assertThat(found).contains("10.0.0.1");
            assertThat(curl.ask("GET", SWITCHES)).contains("\"clientBeatInterval\":7000,");
            assertThat(curl.publishAsForm("g", "after", "it")).isTrue();
            node.kill();
            node.restart();
            assertThat(curl.tryRead("g", "after").body()).isEqualTo("it");
            node.stop();
            assertThat(number(runCli(0, backup("still.backup")), "configurations"))
                    .as("read from the data folder of a stopped node")
                    .isEqualTo(configs + 1);
        }
        try (Stream<Path> inside = Files.list(Path.of(data()))) {
            assertThat(inside.map(path -> path.getFileName().toString()))
                    .anyMatch(name -> name.startsWith("before-restore-"));
        }
    }

    @Test
    @Tag("all")
    void detectsDamageAnywhereInABackup() throws Exception {
        Path file = folder.resolve("whole.backup");
        Path home = NODE.resolveSibling("damaged");
        try (NodeProcess node = NodeProcess.start(home);
                Curl curl = new Curl(node.address())) {
            assertThat(curl.publishAsForm("g", "a", "b")).isTrue();
            runCli(0, "backup", file.toString(), "--data", home.resolve("data").toString());
        }
        byte[] whole = Files.readAllBytes(file);
        Path damaged = folder.resolve("damaged.backup");
        for (int at : List.of(0, 9, 20, 40, whole.length / 2, whole.length - 1)) {
            byte[] bytes = whole.clone();
            bytes[at] ^= 1;
            Files.write(damaged, bytes);
            runCli(2, "restore", damaged.toString(), "--verify");
        }
        Files.write(damaged, Arrays.copyOf(whole, whole.length - 1));
        assertThat(runCli(2, "restore", damaged.toString(), "--verify")).contains("too early");
        assertThat(runCli(2, "restore", folder.resolve("none").toString())).contains("no file");
        assertThat(runCli(0, "restore", file.toString(), "--verify")).contains("whole:");
    }

    /** A closed history file is read only when a client requests one of its entries. */
    @Test
    void detectsDamagedHistoryFilesDuringABackup() throws Exception {
        Path file = folder.resolve("past.backup");
        Path home = NODE.resolveSibling("past");
        String data = home.resolve("data").toString();
        try (NodeProcess node = NodeProcess.start(home);
                Curl curl = new Curl(node.address())) {
            assertThat(curl.publishAsForm("g", "a", "first")).isTrue();
            assertThat(curl.publishAsForm("g", "a", "second")).isTrue();
            runCli(0, "backup", file.toString(), "--data", data);
            runCli(0, "restore", file.toString(), "--verify");

            Path past = home.resolve("data/raft/history/history-000000000000000001");
            byte[] bytes = Files.readAllBytes(past);
            bytes[IN_THE_FIRST_RECORD] ^= 1;
            Files.write(past, bytes);
            String unreadable = "1 of 2 history rows cannot be read, starting with row 1 of ";
            assertThat(runCli(2, "backup", file.toString(), "--data", data)).contains(unreadable);
            assertThat(runCli(2, "restore", file.toString(), "--verify")).contains(unreadable);
        }
        runCli(0, "restore", file.toString(), "--data", data, "--force");
    }

    private void backUpUnderLoad(Curl curl, Path file) throws Exception {
        AtomicBoolean over = new AtomicBoolean();
        AtomicInteger number = new AtomicInteger();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> writers =
                    Stream.<Future<?>>generate(
                                    () ->
                                            threads.submit(
                                                    () -> {
                                                        while (!over.get()) {
                                                            int i = number.incrementAndGet();
                                                            curl.publishAsForm(
                                                                    "g", "more" + i, "x");
                                                        }
                                                        return null;
                                                    }))
                            .limit(8)
                            .toList();
            runCli(0, "backup", file.toString(), "--data", data());
            over.set(true);
            for (Future<?> writer : writers) {
                writer.get(1, TimeUnit.MINUTES);
            }
        }
    }

    private String[] backup(String name) {
        return new String[] {"backup", folder.resolve(name).toString(), "--data", data(), "--json"};
    }

    private static String data() {
        return NODE.resolve("data").toString();
    }

    private static String runCli(int status, String... words) throws IOException {
        Cli.Result result = Cli.run(words);
        assertThat(result.status()).as(result.text()).isEqualTo(status);
        return result.text();
    }

    private static long number(String json, String member) {
        Matcher found = Pattern.compile("\"" + member + "\":(\\d+)").matcher(json);
        assertThat(found.find()).as(json).isTrue();
        return Long.parseLong(found.group(1));
    }
}
