package dev.pharos.server.storage.primary;

import static dev.pharos.server.storage.primary.Role.MEMBER;
import static dev.pharos.server.storage.primary.Role.OUTSIDE_GROUP;
import static dev.pharos.server.storage.primary.Role.PRIMARY;
import static dev.pharos.server.storage.primary.Role.READ_ONLY;
import static dev.pharos.server.storage.primary.Role.REPLICA;
import static dev.pharos.server.storage.primary.Role.UNKNOWN;
import static dev.pharos.server.storage.primary.ServerState.Data.BEHIND;
import static dev.pharos.server.storage.primary.ServerState.Data.COMPLETE;
import static dev.pharos.server.storage.primary.ServerState.Data.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.ClusterStore.Position;
import dev.pharos.server.storage.PeerAnswers;
import dev.pharos.server.storage.Primary;
import dev.pharos.server.storage.ServerUse;
import dev.pharos.server.storage.connection.Server;
import dev.pharos.server.storage.primary.ServerState.Data;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table of the failover rule. A server has the name 10 plus its address, unless it is a member.
 */
final class FailoverRuleTest {
    private static final long DATABASE = 7;
    private static final long GROUP_NAME = 42;
    private static final Primary FIRST = new Primary(DATABASE, 0, 1, 10, false);
    private static final Primary FIRST_AS_REPLICA = new Primary(DATABASE, 0, 1, 10, true);
    private static final Primary SECOND = new Primary(DATABASE, 0, 2, 11, false);
    private static final Primary GROUP = new Primary(DATABASE, 0, 1, GROUP_NAME, false);
    private static final Primary FOREIGN = new Primary(8, 0, 1, 11, false);
    private static final Primary SUCCESSOR = new Primary(9, DATABASE, 1, 10, false);
    private static final Primary NONE = Primary.NONE;

    private static ServerState at(int address, Role role, Primary recorded, Data data) {
        return at(address, role, recorded, data, 0);
    }

    private static ServerState at(
            int address, Role role, Primary recorded, Data data, int writers) {
        long name = role == MEMBER ? GROUP_NAME : 10 + address;
        var server = new Server("s" + address, role != READ_ONLY);
        return new ServerState(address, server, role, name, recorded, data, 0, writers);
    }

    private static ServerState behind(int address, long progress) {
        var server = new Server("s" + address, true);
        return new ServerState(address, server, PRIMARY, 10 + address, FIRST, BEHIND, progress, 0);
    }

    private static FailoverRule rule(int addresses, Primary primary, ServerState... servers) {
        return new FailoverRule(addresses, List.of(servers), primary.databaseId(), primary);
    }

    private static String refuse(int address, Phrase reason) {
        return "hold " + address + ": " + reason.english();
    }

    static Stream<Arguments> table() {
        return Stream.of(
                argumentSet(
                        "the primary stays, also beside a promoted server",
                        rule(
                                2,
                                FIRST,
                                at(0, UNKNOWN, FIRST, COMPLETE),
                                at(1, PRIMARY, FIRST, COMPLETE)),
                        "use 0"),
                argumentSet(
                        "the new primary stays when the old primary returns",
                        rule(
                                2,
                                SECOND,
                                at(0, PRIMARY, FIRST, COMPLETE),
                                at(1, PRIMARY, SECOND, COMPLETE)),
                        "use 1"),
                argumentSet(
                        "no server accepts writes",
                        rule(2, FIRST, at(1, READ_ONLY, FIRST, COMPLETE)),
                        "none"),
                argumentSet(
                        "a promoted server",
                        rule(2, FIRST, at(1, PRIMARY, FIRST, COMPLETE)),
                        "fail over 1"),
                argumentSet(
                        "a promoted server that is behind",
                        rule(2, FIRST, at(1, PRIMARY, FIRST, BEHIND)),
                        refuse(1, FailoverRule.BEHIND)),
                argumentSet(
                        "the refusal names the server that lacks the fewest changes",
                        rule(3, FIRST, behind(1, 4), behind(2, 5)),
                        refuse(2, FailoverRule.BEHIND)),
                argumentSet(
                        "of two promoted servers, the one that knows the later failover",
                        rule(
                                3,
                                FIRST,
                                at(1, PRIMARY, FIRST, COMPLETE),
                                at(2, PRIMARY, SECOND, COMPLETE)),
                        "fail over 2"),
                argumentSet(
                        "a promoted server that has missed a failover",
                        rule(3, SECOND, at(2, PRIMARY, FIRST, COMPLETE)),
                        refuse(2, FailoverRule.BEHIND)),
                argumentSet(
                        "a promoted server whose database an operator has chosen instead",
                        rule(3, SECOND, at(2, PRIMARY, SUCCESSOR, COMPLETE)),
                        "fail over 2"),
                argumentSet(
                        "a writable replica",
                        rule(2, FIRST, at(1, REPLICA, FIRST, COMPLETE)),
                        refuse(1, FailoverRule.REPLICA)),
                argumentSet(
                        "a server without proof, although all servers answer",
                        rule(
                                2,
                                FIRST,
                                at(0, READ_ONLY, FIRST, COMPLETE),
                                at(1, UNKNOWN, FIRST, COMPLETE)),
                        refuse(1, FailoverRule.UNPROVEN)),
                argumentSet(
                        "a former primary",
                        rule(2, SECOND, at(0, UNKNOWN, FIRST, COMPLETE)),
                        refuse(0, FailoverRule.REPLACED)),
                argumentSet(
                        "a former primary that has replicated, and was promoted again",
                        rule(2, SECOND, at(0, PRIMARY, SECOND, COMPLETE)),
                        "fail over 0"),
                argumentSet(
                        "a primary that has become a replica",
                        rule(2, FIRST, at(0, REPLICA, FIRST, COMPLETE)),
                        refuse(0, FailoverRule.REPLICA)),
                argumentSet(
                        "a primary that has become a replica of a promoted server",
                        rule(
                                2,
                                FIRST,
                                at(0, REPLICA, FIRST, COMPLETE),
                                at(1, PRIMARY, FIRST, COMPLETE)),
                        "fail over 1"),
                argumentSet(
                        "a primary that was chosen as a replica",
                        rule(2, FIRST_AS_REPLICA, at(0, REPLICA, FIRST_AS_REPLICA, COMPLETE)),
                        "use 0"),
                argumentSet(
                        "an older dump on the primary",
                        rule(
                                2,
                                FIRST,
                                at(0, PRIMARY, FIRST, BEHIND),
                                at(1, READ_ONLY, FIRST, BEHIND)),
                        "use 0"),
                argumentSet(
                        "a dump with an earlier id on the primary, beside the former primary",
                        rule(
                                2,
                                new Primary(9, DATABASE, 2, 11, false),
                                at(0, PRIMARY, FIRST, COMPLETE),
                                at(1, PRIMARY, FIRST, COMPLETE)),
                        "use 1"),
                argumentSet(
                        "a primary that is behind while another server is down",
                        rule(2, FIRST, at(0, PRIMARY, FIRST, BEHIND)),
                        refuse(0, FailoverRule.BEHIND)),
                argumentSet(
                        "a primary that is behind, to which another node writes",
                        rule(2, FIRST, at(0, PRIMARY, FIRST, BEHIND, 1)),
                        "use 0"),
                argumentSet(
                        "the server at the only address has become a replica",
                        rule(1, FIRST, at(0, REPLICA, FIRST, COMPLETE)),
                        "use 0"),
                argumentSet(
                        "the only address has moved",
                        rule(1, SECOND, at(0, REPLICA, SECOND, COMPLETE)),
                        "fail over 0"),
                argumentSet(
                        "the only address has moved to a server that is behind",
                        rule(1, SECOND, at(0, PRIMARY, SECOND, BEHIND)),
                        refuse(0, FailoverRule.BEHIND)),
                argumentSet(
                        "the only address has moved back to a former primary",
                        rule(1, SECOND, at(0, PRIMARY, FIRST, COMPLETE)),
                        refuse(0, FailoverRule.REPLACED)),
                argumentSet(
                        "the only address leads to a server outside its group",
                        rule(1, GROUP, at(0, OUTSIDE_GROUP, GROUP, COMPLETE)),
                        refuse(0, FailoverRule.OUTSIDE_GROUP)),
                argumentSet(
                        "an operator has chosen a server outside its group",
                        rule(2, FIRST, at(0, OUTSIDE_GROUP, FIRST, COMPLETE)),
                        "use 0"),
                argumentSet(
                        "a member beside a server that has left the group",
                        rule(
                                3,
                                GROUP,
                                at(0, OUTSIDE_GROUP, GROUP, COMPLETE),
                                at(1, MEMBER, GROUP, COMPLETE)),
                        "use 1"),
                argumentSet(
                        "a member that is behind",
                        rule(1, GROUP, at(0, MEMBER, GROUP, BEHIND)),
                        refuse(0, FailoverRule.BEHIND)),
                argumentSet(
                        "the member that the other nodes use",
                        rule(
                                2,
                                GROUP,
                                at(0, MEMBER, GROUP, COMPLETE),
                                at(1, MEMBER, GROUP, COMPLETE, 2)),
                        "use 1"),
                argumentSet(
                        "another database while a server is down",
                        rule(2, FIRST, at(1, PRIMARY, FOREIGN, COMPLETE)),
                        refuse(1, FailoverRule.UNREACHABLE)),
                argumentSet(
                        "another database beside the read-only own database",
                        rule(
                                2,
                                FIRST,
                                at(0, READ_ONLY, FIRST, COMPLETE),
                                at(1, PRIMARY, FOREIGN, COMPLETE)),
                        "none"),
                argumentSet(
                        "only another database, about which ReloadGuard decides",
                        rule(1, FIRST, at(0, PRIMARY, FOREIGN, COMPLETE)),
                        "use 0"),
                argumentSet(
                        "a first start takes the first address",
                        rule(2, NONE, at(0, UNKNOWN, NONE, COMPLETE)),
                        "fail over 0"),
                argumentSet(
                        "a first start skips a replica",
                        rule(2, NONE, at(0, REPLICA, NONE, EMPTY), at(1, UNKNOWN, NONE, EMPTY)),
                        "fail over 1"),
                argumentSet(
                        "a first start prefers the database with configurations",
                        rule(2, NONE, at(0, PRIMARY, NONE, EMPTY), at(1, PRIMARY, NONE, COMPLETE)),
                        "fail over 1"),
                argumentSet(
                        "a first start with two primaries that replicate from each other",
                        rule(2, NONE, at(0, REPLICA, NONE, EMPTY), at(1, REPLICA, NONE, EMPTY)),
                        "fail over 0"),
                argumentSet(
                        "a first start with a replica of a read-only server",
                        rule(2, NONE, at(0, REPLICA, NONE, EMPTY), at(1, READ_ONLY, NONE, EMPTY)),
                        refuse(0, FailoverRule.REPLICA)),
                argumentSet(
                        "without a recorded primary, ReloadGuard decides about missing changes",
                        rule(1, NONE, at(0, PRIMARY, NONE, BEHIND)),
                        "fail over 0"),
                argumentSet(
                        "a first start while the first address is down",
                        rule(2, NONE, at(1, UNKNOWN, NONE, COMPLETE)),
                        refuse(1, FailoverRule.UNPROVEN)),
                argumentSet(
                        "a first start with an empty database while a server is down",
                        rule(2, NONE, at(0, PRIMARY, NONE, EMPTY)),
                        refuse(0, FailoverRule.UNREACHABLE)));
    }

    @ParameterizedTest
    @MethodSource("table")
    void decides(FailoverRule rule, String expected) {
        assertThat(rule.decide().map(FailoverRuleTest::describe).orElse("none"))
                .isEqualTo(expected);
    }

    private static String describe(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Use(var server) -> "use " + server.address();
            case Verdict.FailOver(var server) -> "fail over " + server.address();
            case Verdict.Refuse(var server, var reason) -> refuse(server.address(), reason);
        };
    }

    @Test
    void aNodeLeavesItsMemberForTheMemberOfTheOtherNodes() {
        ServerState first = at(0, MEMBER, GROUP, COMPLETE);
        ServerState second = at(1, MEMBER, GROUP, COMPLETE);
        FailoverRule rule = rule(2, GROUP, first, second);

        assertThat(rule.hasBetterMember(first, writingTo(second, second))).isTrue();
        assertThat(rule.hasBetterMember(second, writingTo(first, second))).isFalse();
        // Of two nodes on different members, exactly one node moves.
        assertThat(rule.hasBetterMember(first, writingTo(second))).isFalse();
        assertThat(rule.hasBetterMember(second, writingTo(first))).isTrue();
        assertThat(rule.hasBetterMember(second, writingTo())).isFalse();
    }

    private static PeerAnswers writingTo(ServerState... servers) {
        Map<String, ServerUse> uses = new HashMap<>();
        for (ServerState one : servers) {
            var process = OptionalLong.of(one.process());
            uses.put(
                    "node" + uses.size(),
                    new ServerUse(
                            GROUP,
                            new Position(DATABASE, 0, Optional.empty()),
                            process,
                            OptionalLong.empty()));
        }
        return new PeerAnswers(uses, 0, 3);
    }

    @Test
    void readsOnlyFromAReplicaThatHasEveryChange() {
        assertThat(rule(2, FIRST, at(1, READ_ONLY, FIRST, COMPLETE)).readable()).isPresent();
        assertThat(rule(2, FIRST, at(1, READ_ONLY, FIRST, BEHIND)).readable()).isEmpty();
        assertThat(rule(2, SECOND, at(0, READ_ONLY, FIRST, COMPLETE)).readable()).isEmpty();
        assertThat(rule(2, NONE, at(1, READ_ONLY, NONE, EMPTY)).readable()).isEmpty();
    }
}
