package dev.pharos.server.api.naming;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.api.json.Json;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.fixtures.ScriptedView;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the Raft state is shown in the format of 1.1.3. */
final class LegacyRaftStateTest {
    @Test
    void showsAllNodesWithRoleAndTerm() throws IOException {
        try (NamingApiFixture api = new NamingApiFixture(ScriptedView.three())) {
            List<JsonObject> peers = Json.parse(api.send("GET", "raft/state")).objects("peers");

            assertThat(peers)
                    .extracting(
                            peer ->
                                    peer.text("ip", "")
                                            + " "
                                            + peer.text("state", "")
                                            + " "
                                            + peer.number("term", -1))
                    .containsExactly(
                            "127.0.0.1:8850 FOLLOWER 7",
                            "127.0.0.1:8851 LEADER 7",
                            "127.0.0.1:8852 FOLLOWER 0");
            assertThat(api.send("GET", "raft/leader")).contains("127.0.0.1:8851", "LEADER");
            assertThat(api.send("GET", "raft/peer")).contains("127.0.0.1:8850", "FOLLOWER");
        }
    }

    @Test
    void marksAnUnreachableNode() throws IOException {
        try (NamingApiFixture api = new NamingApiFixture(ScriptedView.lost())) {
            List<JsonObject> peers = Json.parse(api.send("GET", "raft/state")).objects("peers");

            assertThat(peers.getLast().json())
                    .isEqualTo(
                            "{\"ip\":\"127.0.0.1:8852\",\"voteFor\":\"127.0.0.1:8850\","
                                    + "\"term\":6,\"leaderDueMs\":0,\"heartbeatDueMs\":0,"
                                    + "\"state\":\"FOLLOWER\",\"alive\":false}");
            assertThat(peers.getFirst().has("alive")).isFalse();
        }
    }

    @Test
    void answersNullWithoutALeader() throws IOException {
        try (NamingApiFixture api = new NamingApiFixture(ScriptedView.candidate())) {
            assertThat(api.send("GET", "raft/state")).contains("\"state\":\"CANDIDATE\"");
            assertThat(api.send("GET", "raft/leader")).isEqualTo("{\"leader\":\"null\"}");
        }
    }

    @Test
    void listsTheServersOfTheCluster() throws IOException {
        try (NamingApiFixture api = new NamingApiFixture(ScriptedView.three())) {
            assertThat(Json.parse(api.send("GET", "operator/servers")).objects("servers"))
                    .extracting(one -> one.text("key", "") + " " + one.flag("alive", false))
                    .containsExactly(
                            "127.0.0.1:8850 true", "127.0.0.1:8851 true", "127.0.0.1:8852 false");
            assertThat(
                            Json.parse(api.send("GET", "operator/servers?healthy=true"))
                                    .objects("servers"))
                    .hasSize(2);
        }
    }
}
