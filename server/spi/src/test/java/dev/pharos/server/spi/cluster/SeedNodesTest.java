package dev.pharos.server.spi.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SeedNodesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.0.0.1               | 10.0.0.1:8848",
                "10.0.0.1:8850          | 10.0.0.1:8850",
                "Node-1.Example.COM.    | node-1.example.com:8848",
                "node_1.example.:8850   | node_1.example:8850",
                "localhost:8850         | 127.0.0.1:8850",
                "[::1]:8850             | [::1]:8850",
                "[FE80::1]              | [fe80::1]:8848",
                "fe80::1                | [fe80::1]:8848",
                "10.0.0.1:8850?raft_port=7000 | 10.0.0.1:8850?raft_port=7000",
                "[::1]?raft_port=7000   | [::1]:8848?raft_port=7000",
            })
    void normalizesEntries(String written, String canonical) {
        SeedNodes seeds = list(written);

        assertThat(seeds).hasToString(canonical);
        assertThat(list(seeds.toString())).isEqualTo(seeds);
    }

    @Test
    void ignoresOrderRepetitionCommentsAndSpaces() {
        String text =
                """
                \uFEFF# the nodes
                10.0.0.2:8848, 10.0.0.1:8848   # two of them

                  10.0.0.3 10.0.0.1
                """;

        assertThat(list(text)).isEqualTo(list("10.0.0.1,10.0.0.2,10.0.0.3"));
        assertThat(list(text)).hasToString("10.0.0.1:8848,10.0.0.2:8848,10.0.0.3:8848");
    }

    @Test
    void derivesThePeerPortUnlessItIsGiven() {
        SeedNodes seeds = list("10.0.0.1:8850 10.0.0.2:8850?raft_port=7000");

        assertThat(seeds.seeds().getFirst().peerPort(-1000)).isEqualTo(7850);
        assertThat(seeds.seeds().getLast().peerPort(-1000)).isEqualTo(7000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10.0.0.1:0",
                "10.0.0.1:70000",
                "10.0.0.1:x",
                "10.0.0.1:",
                "10.0.0.256",
                "10.0.0",
                "http://10.0.0.1:8848",
                "[10.0.0.1]:8848",
                "-node:8848",
                "10.0.0.1?port=7",
                "10.0.0.1?raft_port=",
                ":8848",
            })
    void refusesInvalidEntriesWithTheirLine(String written) {
        assertThatThrownBy(() -> list("10.0.0.9\n" + written))
                .hasMessageContaining("cluster.conf line 2: " + written + " (expected: ");
    }

    @Test
    void refusesAnEmptyList() {
        assertThatThrownBy(() -> list("# 10.0.0.1"))
                .hasMessage("cluster.conf: missing (expected: at least one node, as HOST:PORT)");
    }

    @Test
    void refusesTwoPeerPortsForOneNode() {
        assertThatThrownBy(() -> list("10.0.0.1?raft_port=1,10.0.0.1"))
                .hasMessageContaining("10.0.0.1")
                .hasMessageContaining("raft_port");
    }

    @Test
    void distinguishesHostNamesFromAddresses() {
        assertThat(list("node-1:8848").seeds().getFirst().isDnsName()).isTrue();
        assertThat(list("10.0.0.1:8848").seeds().getFirst().isDnsName()).isFalse();
        assertThat(list("[::1]:8848").seeds().getFirst().isDnsName()).isFalse();
    }

    @Test
    void mergesListsByAddress() {
        assertThat(list("10.0.0.1 10.0.0.2").union(list("10.0.0.2?raft_port=5 10.0.0.3")))
                .isEqualTo(list("10.0.0.1 10.0.0.2 10.0.0.3"));
    }

    private static SeedNodes list(String text) {
        return SeedNodes.parse(text, "cluster.conf", 8848);
    }

    @Test
    void comparesAddressesButKeepsTheirSpelling() {
        SeedNodes brief = SeedNodes.parse("[fd00::2]:8848,[fd00::1:5]:8848", "list", 8848);
        assertThat(SeedNodes.parse("fd00:0:0:0:0:0:0:2,fd00::0001:5,fd00::2", "list", 8848))
                .isEqualTo(brief)
                .hasSameHashCodeAs(brief);
        assertThat(brief.toString()).contains("[fd00::2]:8848");
        assertThat(SeedNodes.parse("fe80::1%a,fe80::1%b", "list", 8848).seeds()).hasSize(2);
    }
}
