package dev.pharos.server.api.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pharos.server.api.grpc.Payload;
import dev.pharos.server.api.grpc.RpcProbe;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.bootstrap.node.InMemoryStorage;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LockRpcTest {
    private static final String SETUP = "{\"labels\":{\"module\":\"lock\"}}";
    private static final String OLD = "'lockType':'NACOS_LOCK','key':";
    private static final Duration LONG = Duration.ofMinutes(10);

    /** The clients of this test may be slow, and do not answer a detection request. */
    private final RpcNode node =
            new RpcNode(
                    Settings.standard()
                            .with(SettingKeys.LOCK_LEASE, LONG)
                            .with(SettingKeys.GRPC_IDLE_TIMEOUT, LONG),
                    InMemoryStorage.components());

    @AfterAll
    void close() {
        node.close();
    }

    @Test
    void letsOnlyItsConnectionReleaseALockWithoutAnOwner() {
        RpcProbe holder = node.client(SETUP);
        RpcProbe other = node.client(SETUP);
        assertThat(ask(holder, "ACQUIRE", OLD + "'old'").flag("result", false)).isTrue();
        JsonObject taken = ask(other, "ACQUIRE", OLD + "'old'");
        assertThat(taken.integer("resultCode", 0)).isEqualTo(200);
        assertThat(taken.flag("result", true)).isFalse();
        assertThat(ask(other, "RELEASE", OLD + "'old'").flag("result", true)).isFalse();
        assertThat(ask(holder, "RELEASE", OLD + "'old'").flag("result", false)).isTrue();
    }

    @Test
    void endsALease() {
        RpcProbe client = node.client(SETUP);
        ask(client, "ACQUIRE", OLD + "'brief','expiredTime':1");
        await().until(() -> ask(client, "ACQUIRE", OLD + "'brief'").flag("result", false));
    }

    @Test
    void countsRenewsAndNotifiesAWaiter() {
        RpcProbe holder = node.client(SETUP);
        RpcProbe waiter = node.client(SETUP);
        owned(holder, "ACQUIRE", "turn", "ann");
        assertThat(owned(holder, "ACQUIRE", "turn", "ann").json())
                .isEqualTo("{\"success\":true,\"reentrantCount\":2,\"waitPosition\":-1}");
        assertThat(position(waiter, "turn", "bob")).isZero();
        assertThat(owned(holder, "RENEW", "turn", "ann").flag("success", false)).isTrue();
        assertThat(owned(waiter, "RENEW", "turn", "bob").flag("success", true)).isFalse();
        owned(holder, "RELEASE", "turn", "ann");
        owned(holder, "RELEASE", "turn", "ann");

        Payload push = waiter.next();
        assertThat(push.type()).isEqualTo("LockNotificationRequest");
        assertThat(RpcProbe.json(push))
                .contains(
                        "\"lockKey\":\"turn\",\"lockType\":\"REENTRANT\",\"owner\":\"bob\","
                                + "\"notificationType\":\"AVAILABLE\"");
        assertThat(owned(waiter, "ACQUIRE", "turn", "bob").flag("success", false)).isTrue();
    }

    @Test
    void keepsTheLeaseButNotThePlacesOfAClosedConnection() {
        RpcProbe leaving = node.client(SETUP);
        RpcProbe staying = node.client(SETUP);
        owned(leaving, "ACQUIRE", "closed", "ann");
        position(leaving, "closed", "bob");
        position(staying, "closed", "cat");
        assertThat(position(staying, "closed", "dan")).isEqualTo(2);
        owned(staying, "CANCEL_WAIT", "closed", "cat");
        leaving.close();
        await().until(() -> position(staying, "closed", "dan"), seen -> seen == 0);
        assertThat(owned(node.client(SETUP), "RELEASE", "closed", "ann").flag("success", false))
                .isTrue();
    }

    @Test
    void saysWhatIsWrongWithARequest() {
        RpcProbe client = node.client(SETUP);
        assertRefused(ask(client, "ACQUIRE", OLD + "''"), "key: missing");
        assertRefused(ask(client, "ACQUIRE", OLD + "'" + "k".repeat(257) + "'"), "at most 256");
        assertRefused(ask(client, "ACQUIRE", OLD + "'k','expiredTime':0"), "expiredTime: 0");
        assertRefused(ask(client, "ACQUIRE", "'key':'k','lockType':'FAIR'"), "lockType: FAIR");
        assertRefused(ask(client, "EXPIRE", OLD + "'k'"), "lockOperationEnum: EXPIRE");
    }

    @Test
    void needsALoginIfClientsDo() {
        Settings settings = Settings.standard().with(SettingKeys.AUTH_CLIENTS, true);
        try (RpcNode guarded = new RpcNode(settings, InMemoryStorage.components())) {
            JsonObject refused = ask(guarded.client(SETUP), "ACQUIRE", OLD + "'k'");
            assertThat(refused.integer("errorCode", 0)).isEqualTo(403);
        }
    }

    private static void assertRefused(JsonObject response, String reason) {
        assertThat(response.integer("errorCode", 0)).isEqualTo(400);
        assertThat(response.text("message", "")).contains(reason);
    }

    private static int position(RpcProbe client, String key, String owner) {
        return owned(client, "ACQUIRE", key, owner).integer("waitPosition", -2);
    }

    private static JsonObject owned(RpcProbe client, String operation, String key, String owner) {
        String lock =
                "'lockType':'REENTRANT','waitTime':300000,'key':'%s','owner':'%s'"
                        .formatted(key, owner);
        return ask(client, operation, lock).object("lockResult").orElseThrow();
    }

    private static JsonObject ask(RpcProbe client, String operation, String lock) {
        return RpcNode.ask(
                client,
                "LockOperationRequest",
                "{'lockOperationEnum':'" + operation + "','lockInstance':{" + lock + "}}");
    }
}
