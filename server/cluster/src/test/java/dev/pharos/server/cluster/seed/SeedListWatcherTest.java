package dev.pharos.server.cluster.seed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.runtime.SystemRuntime;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SeedListWatcherTest {
    @TempDir Path folder;

    private final SystemRuntime runtime = new SystemRuntime((_, _) -> {});

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void theOnlyNodeKeepsItsOwnName() throws IOException {
        assertThat(readAtNodeA("a:8848", 1)).isEqualTo("a:8848");
        assertThat(readAtNodeA("all:8848", 1)).isEqualTo("10.0.0.1:8848");
        assertThat(readAtNodeA("a:8848", 0))
                .as("may be the name of several")
                .isEqualTo("10.0.0.1:8848");
    }

    private static String readAtNodeA(String list, int size) throws IOException {
        var location = new SeedListReader.InKey(Phrase.of("list"), list);
        return new SeedListReader(location, 8848, size, Optional.of("a"), _ -> List.of("10.0.0.1"))
                .read()
                .seeds()
                .toString();
    }

    @Test
    void readsTheFileAgainAndKeepsTheLastValidList() throws IOException {
        Path file = folder.resolve("cluster.conf");
        Files.writeString(file, "10.0.0.1\n10.0.0.2");
        SeedListWatcher seedWatcher = open(new SeedListReader.InFile(file), 0, List.of());
        AtomicInteger changes = new AtomicInteger();
        seedWatcher.start(changes::incrementAndGet);
        assertThat(seedWatcher.current().seeds()).hasToString("10.0.0.1:8848,10.0.0.2:8848");

        Files.writeString(file, "10.0.0.1\n10.0.0.x:y");
        await().untilAsserted(() -> assertThat(seedWatcher.current().problem()).isPresent());
        assertThat(seedWatcher.current().problem().orElseThrow().english())
                .contains(file + " line 2: 10.0.0.x:y");
        assertThat(seedWatcher.current().seeds().seeds()).hasSize(2);

        Files.writeString(file, "10.0.0.1\n10.0.0.3");
        await().untilAsserted(
                        () ->
                                assertThat(seedWatcher.current().seeds())
                                        .hasToString("10.0.0.1:8848,10.0.0.3:8848"));
        assertThat(seedWatcher.current().problem()).isEmpty();
        await().untilAsserted(() -> assertThat(changes).hasValue(2));
        assertThat(Files.readString(file)).isEqualTo("10.0.0.1\n10.0.0.3");
    }

    @Test
    void readsCommonEncodingsAndFullWidthCharacters() throws IOException {
        String list = "# 北京机房\n10.0.0.11：8848，10.0.0.12:8848\u3000\r\n10.0.0.13\n";
        Path file = folder.resolve("cluster.conf");
        for (String encoding : List.of("UTF-8", "UTF-16", "x-UTF-16LE-BOM")) {
            Files.write(file, list.getBytes(Charset.forName(encoding)));
            assertThat(open(new SeedListReader.InFile(file), 0, List.of()).current().seeds())
                    .as(encoding)
                    .hasToString("10.0.0.11:8848,10.0.0.12:8848,10.0.0.13:8848");
        }
        Files.writeString(file, "10.0.0.11\n10.0.0.12\0\0\0");
        assertThatThrownBy(() -> open(new SeedListReader.InFile(file), 0, List.of()))
                .hasMessageStartingWith(file + " line 2: the line contains NUL characters");
    }

    @Test
    void explainsAMissingFile() {
        Path file = folder.resolve("cluster.conf");

        assertThatThrownBy(() -> open(new SeedListReader.InFile(file), 0, List.of()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(file + " is missing")
                .hasMessageContaining("-m standalone");
    }

    @Test
    void resolvesASingleNameToAllNodes() throws IOException {
        SeedListReader.Location location =
                new SeedListReader.InKey(Phrase.of("nacos.member.list"), "nodes.example:8850");

        SeedList few = open(location, 3, List.of("10.0.0.2", "10.0.0.1")).current();
        assertThat(few.seeds()).hasToString("10.0.0.1:8850,10.0.0.2:8850");
        assertThat(few.whyTooFewNodes())
                .contains(
                        "the name nodes.example resolves to 2 addresses of 3"
                                + " (key pharos.cluster.size)");

        assertThat(open(location, 2, List.of("10.0.0.2", "10.0.0.1")).current().whyTooFewNodes())
                .isEmpty();
        assertThat(
                        open(location, 0, List.of("10.0.0.2", "10.0.0.1"))
                                .current()
                                .whyTooFewNodes()
                                .orElseThrow())
                .contains("pharos.cluster.size is not set");
        SeedList three = open(location, 0, List.of("10.0.0.3", "10.0.0.2", "10.0.0.1")).current();
        assertThat(three.whyTooFewNodes()).isEmpty();
        assertThat(three.mayGrow()).isTrue();
        assertThat(open(location, 1, List.of()).current().whyTooFewNodes().orElseThrow())
                .contains("0 addresses");
    }

    @Test
    void keepsTheListWhileTheNameDoesNotResolve() throws IOException {
        SeedListReader.Location location =
                new SeedListReader.InKey(Phrase.of("nacos.member.list"), "nodes.example:8850");
        AtomicReference<List<String>> found = new AtomicReference<>(List.of());
        SeedListWatcher seedWatcher =
                new SeedListWatcher(
                        runtime,
                        new SeedListReader(location, 8848, 0, Optional.empty(), _ -> found.get()));
        seedWatcher.start(() -> {});
        found.set(List.of("10.0.0.1", "10.0.0.2"));
        await().until(() -> seedWatcher.current().seeds().seeds().size(), seen -> seen == 2);

        found.set(List.of());
        await().until(() -> seedWatcher.current().problem(), seen -> seen.isPresent());
        assertThat(seedWatcher.current().seeds()).hasToString("10.0.0.1:8850,10.0.0.2:8850");

        found.set(List.of("10.0.0.1"));
        await().until(() -> seedWatcher.current().seeds().seeds().size(), seen -> seen == 1);
        assertThat(seedWatcher.current().problem()).isEmpty();
    }

    @Test
    void takesTwoNamesForTwoNodes() throws IOException {
        SeedListReader.Location location =
                new SeedListReader.InKey(Phrase.of("nacos.member.list"), "one.example two.example");

        SeedList seedList = open(location, 0, List.of()).current();
        assertThat(seedList.seeds().seeds()).hasSize(2);
        assertThat(seedList.whyTooFewNodes()).isEmpty();
    }

    @Test
    void treatsLocalHostNamesLikeLoopbackAddresses() throws IOException {
        SeedListReader.Location several =
                new SeedListReader.InKey(
                        Phrase.of("test"), "localhost:8850 host:8851 127.0.0.1:8852");
        assertThat(open(several, 0, List.of("127.0.0.1")).current().seeds())
                .hasToString("127.0.0.1:8850,127.0.0.1:8852,host:8851");
        assertThat(open(several, 0, List.of("127.0.1.1", "::1")).current().seeds().seeds())
                .hasSize(3);
        assertThatThrownBy(() -> open(several, 0, List.of("10.0.0.1", "127.0.0.1")))
                .hasMessageContaining("test: 127.0.0.1:8850 is a loopback address, so host");
        assertThatThrownBy(() -> open(several, 0, List.of()))
                .hasMessageContaining("host:8851 cannot reach that node");
    }

    @Test
    void refusesOneNodeUnderTwoNames() {
        SeedListReader.Location twice =
                new SeedListReader.InKey(Phrase.of("test"), "localhost,host,127.0.0.1");
        assertThatThrownBy(() -> open(twice, 0, List.of("127.0.0.1")))
                .hasMessageStartingWith(
                        "test: the entries 127.0.0.1:8848, host:8848 refer to the same node");
    }

    private SeedListWatcher open(SeedListReader.Location location, int size, List<String> addresses)
            throws IOException {
        return new SeedListWatcher(
                runtime,
                new SeedListReader(location, 8848, size, Optional.empty(), _ -> addresses));
    }
}
