package dev.pharos.core.naming;

import static dev.pharos.core.naming.ConnectionEnd.BROKEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.ReturnTime;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.NamingState.Registrations.Registration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The rule for lost clients on one node. Each letter is the address of one provider. */
final class ExpiryCheckTest {
    private static final ServiceName ORDERS = new ServiceName(Namespace.PUBLIC, "g", "orders");
    private static final ServiceName OTHER = new ServiceName(Namespace.PUBLIC, "g", "other");
    private static final long MAX = 300_000;
    private static final long GRACE = 30_000;
    private static final String PROXY = "proxy";
    private static final NodeId PEER = new NodeId("peer");

    /** Stands for the provider's own address. */
    private static final String DIRECT = "";

    private NamingState state = new NamingState(10 * MAX, true, new RetentionRule(MAX, GRACE));
    private final Map<String, ClientId> connections = new HashMap<>();
    private final Map<String, String> heartbeatPaths = new TreeMap<>();

    /** The open connections that answer no ping. */
    private final Set<ClientId> mute = new HashSet<>();

    private final List<Witness> ofPeer = new ArrayList<>();
    private boolean hasOlderPeer;
    private long now = 1_000_000;

    @Test
    void removesAtOnceIfTheOwnAddressClosesTheConnection() {
        connect(ORDERS, DIRECT, "ab");
        kill("ab");

        assertThat(callableAfter(100)).isEmpty();
    }

    @Test
    void knowsTheOwnAddressOfAHostNameFromItsClient() {
        connect(ORDERS, "10.0.0.1", "a");
        close(BROKEN, new CloseDetails(true, "10.0.0.1", ReturnTime.STANDARD), "a");

        assertThat(callableAfter(100)).isEmpty();
    }

    @Test
    void doesNotTrustAResetFromTheOwnAddress() {
        connect(ORDERS, DIRECT, "ab");
        close(BROKEN, CloseDetails.UNKNOWN, "ab");

        assertThat(callableAfter(60_000)).isEqualTo("ab");
        assertThat(state.expiry().unconfirmed()).hasSize(2).allMatch(one -> one.proxy().isEmpty());
    }

    @Test
    void recognizesAProxyOnTheMachineOfAProvider() {
        connect(ORDERS, "a", "a");
        connect(OTHER, "a", "x");
        kill("ax");
        assertThat(callableAfter(1_000)).isEqualTo("a");

        connect(OTHER, PROXY, "x");

        assertThat(callableAfter(60_000)).isEqualTo("a");
    }

    @Test
    void dropsTheOnlyHostOnALoopbackPathAsNacosDoes() {
        connect(ORDERS, "127.0.0.1", "a");
        kill("a");
        assertThat(callableAfter(100)).isEmpty();

        beat("127.0.0.1", "b");
        heartbeatPaths.clear();

        assertThat(callableAfter(15_100)).isEmpty();
    }

    @Test
    void keepsTheProvidersOfAFailedProxyForTheLongestTime() {
        connect(ORDERS, PROXY, "abc");
        kill("abc");

        assertThat(callableAfter(MAX)).isEqualTo("abc");
        assertThat(state.expiry().unconfirmed())
                .hasSize(3)
                .allMatch(one -> one.proxy().equals(Optional.of(PROXY)));
        assertThat(callableAfter(1_000)).isEmpty();
        assertThat(state.expiry().unconfirmed()).isEmpty();
    }

    @Test
    void keepsNothingIfTheProtectionIsOff() {
        state = new NamingState(MAX, true, new RetentionRule(0, GRACE));
        connect(ORDERS, PROXY, "abc");
        beat(PROXY, "xyz");
        kill("abc");
        heartbeatPaths.clear();

        assertThat(callableAfter(0)).isEqualTo("xyz");
        assertThat(callableAfter(15_100)).isEmpty();
    }

    @Test
    void removesAfterAGoodbyeAtOnceDuringAFault() {
        connect(ORDERS, PROXY, "abcd");
        kill("abc");
        close(ConnectionEnd.ORDERLY, CloseDetails.UNKNOWN, "d");

        assertThat(callableAfter(0)).isEqualTo("abc");
    }

    @Test
    void removesAWholeServiceIfAnotherProviderOnItsPathAnswers() {
        connect(OTHER, PROXY, "x");
        connect(ORDERS, PROXY, "abc");
        kill("abc");

        assertThat(callableAfter(600)).isEmpty();
    }

    /** A busy node needs many seconds to handle the closes of one proxy restart. */
    @Test
    void takesAnOpenConnectionWithoutAnAnswerForNoEvidence() {
        connect(ORDERS, PROXY, "abc");
        mute.addAll(connections.values());
        kill("a");

        assertThat(callableAfter(20_000)).isEqualTo("abc");
    }

    @Test
    void takesAClientThatHasJustReturnedForNoEvidenceAboutALateClose() {
        connect(ORDERS, PROXY, "ab");
        callableAfter(60_000);
        kill("b");
        connect(ORDERS, PROXY, "b");
        mute.add(connections.get("a"));
        callableAfter(3_000);
        kill("a");

        assertThat(callableAfter(6_000)).isEqualTo("ab");
    }

    @Test
    void takesHeartbeatsForNoEvidenceThatConnectionsHaveSurvived() {
        beat(PROXY, "xy");
        connect(ORDERS, PROXY, "a");
        callableAfter(20_000);
        kill("a");

        assertThat(callableAfter(9_900)).isEqualTo("axy");
        assertThat(callableAfter(5_200)).isEqualTo("xy");
    }

    @Test
    void givesTheTimeToReturnWhenThePathWorksAgain() {
        connect(ORDERS, PROXY, "abc");
        kill("abc");
        callableAfter(60_000);
        connect(ORDERS, PROXY, "x");

        assertThat(callableAfter(9_900)).isEqualTo("abcx");
        assertThat(callableAfter(200)).isEqualTo("x");
    }

    @Test
    void startsTheTimeToReturnAgainWhileOtherProvidersReturn() {
        connect(ORDERS, PROXY, "abcd");
        kill("abcd");
        for (String ip : List.of("a", "b", "c")) {
            assertThat(callableAfter(8_000)).isEqualTo("abcd");
            connect(ORDERS, PROXY, ip);
        }

        assertThat(callableAfter(9_900)).isEqualTo("abcd");
        assertThat(callableAfter(200)).isEqualTo("abc");
    }

    @Test
    void waitsForTheSlowSdkOnlyIfItsConnectionHadToEnd() {
        connect(ORDERS, PROXY, "abc");
        var python = new CloseDetails(true, "", ReturnTime.PYTHON_GRPC);
        close(ConnectionEnd.MOVED, python, "a");
        close(BROKEN, python, "b");

        assertThat(callableAfter(600)).isEqualTo("ac");
        assertThat(callableAfter(39_300)).isEqualTo("ac");
        assertThat(state.expiry().unconfirmed()).isEmpty();
        assertThat(callableAfter(300)).isEqualTo("c");
    }

    @Test
    void removesADirectClientThatHasLeftItsNodeAndHasNotReturned() {
        connect(ORDERS, DIRECT, "a");
        close(ConnectionEnd.MOVED, new CloseDetails(true, "", ReturnTime.STANDARD), "a");

        assertThat(callableAfter(9_900)).isEqualTo("a");
        assertThat(callableAfter(100)).isEmpty();
    }

    @Test
    void keepsSilentProvidersOnlyUntilAThirdOfTheServiceIsInContact() {
        connect(OTHER, DIRECT, "uvwxyz");
        connect(ORDERS, DIRECT, "abcd");
        close(ConnectionEnd.TIMED_OUT, CloseDetails.UNKNOWN, "abc");
        assertThat(callableAfter(60_000)).isEqualTo("abcd");

        connect(ORDERS, DIRECT, "e");

        assertThat(callableAfter(200)).isEqualTo("de");
    }

    @Test
    void keepsTheOnlyInstanceOfAServiceIfItFallsSilent() {
        beat(DIRECT, "a");
        heartbeatPaths.clear();

        assertThat(callableAfter(MAX)).isEqualTo("a");
        assertThat(callableAfter(15_100)).isEmpty();
    }

    @Test
    void removesAnInstanceWhoseAddressAnotherServiceHasTaken() {
        connect(ORDERS, DIRECT, "ab");
        close(ConnectionEnd.TIMED_OUT, CloseDetails.UNKNOWN, "ab");
        callableAfter(20_000);
        connect(OTHER, PROXY, "a");

        assertThat(callableAfter(9_900)).isEqualTo("ab");
        assertThat(callableAfter(100)).isEqualTo("b");
    }

    @Test
    void acceptsAWitnessOfAnotherNode() {
        ofPeer.add(new Witness(ClientId.connection("remote"), PROXY, 0, 0, false));
        connect(ORDERS, PROXY, "a");
        kill("a");

        assertThat(callableAfter(600)).isEmpty();
    }

    @Test
    void countsTheCopiesOfALinkOnlyAfterTheTimeToReturn() {
        Instance copy =
                Instance.at(ORDERS, "x", 80).withMetadata(Map.of(CopyMark.ORIGIN_KEY, "other"));
        state.apply(new Register(ORDERS, ClientId.connection("link"), List.of(copy), false, now));
        connect(ORDERS, PROXY, "ab");
        kill("ab");

        assertThat(callableAfter(9_900)).isEqualTo("abx");
        assertThat(callableAfter(200)).isEqualTo("x");
    }

    @Test
    void takesAHeartbeatFromBeforeTheLivenessCheckForNoEvidence() {
        connect(ORDERS, PROXY, "a");
        beat(PROXY, "x");
        callableAfter(30_000);
        state.ephemeral().updateSilentConnections(Map.of(connections.get("a"), now - 19_000), now);
        beat(PROXY, "x");
        heartbeatPaths.clear();
        callableAfter(6_000);
        close(ConnectionEnd.TIMED_OUT, CloseDetails.UNKNOWN, "a");

        assertThat(callableAfter(60_000)).isEqualTo("ax");
    }

    @Test
    void givesTheTimeToReturnIfTheProxyHasDroppedOnlyThisNode() {
        ofPeer.add(new Witness(ClientId.connection("remote"), PROXY, 0, 0, false));
        connect(ORDERS, PROXY, "ab");
        kill("ab");

        assertThat(callableAfter(9_900)).isEqualTo("ab");
        assertThat(callableAfter(200)).isEmpty();
    }

    @Test
    void countsTheClientsOfAnOlderNodeUnlessThatNodeReportsTheirLoss() {
        hasOlderPeer = true;
        adopt("x", Optional.empty());
        connect(ORDERS, PROXY, "a");
        kill("a");
        assertThat(callableAfter(2_500)).isEqualTo("x");

        connect(ORDERS, PROXY, "b");
        kill("b");
        callableAfter(1_500);
        adopt("x", Optional.of(LossCause.CONNECTION_BROKE));

        assertThat(callableAfter(20_000)).isEqualTo("bx");
    }

    @Test
    void givesTheTimeToReturnWhenAnHttpClientOfAnOlderNodeIsBack() {
        hasOlderPeer = true;
        state.ephemeral().setOwned(_ -> false, now);
        beat(PROXY, "x");
        heartbeatPaths.clear();
        connect(ORDERS, PROXY, "a");
        kill("a");
        var silent = new SilentClient(ORDERS, address("x"), now, false, Optional.empty());
        state.ephemeral().acceptReport(silent, now + 30_000);

        assertThat(callableAfter(39_000)).isEqualTo("ax");
        assertThat(callableAfter(3_200)).isEqualTo("x");
    }

    @Test
    void keepsAnInstanceUnconfirmedWhileItsNodeRestarts() {
        adopt("x", Optional.of(LossCause.CONNECTION_BROKE));
        var kept = new SilentClient.Kept(UnconfirmedInstance.Reason.CLIENTS_SILENT, now + MAX);
        state.ephemeral()
                .acceptReport(
                        new SilentClient(
                                ORDERS, connections.get("x"), now, false, Optional.of(kept)),
                        now + 3_000);

        assertThat(callableAfter(20_000)).isEqualTo("x");
        assertThat(state.expiry().unconfirmed()).hasSize(1);

        assertThat(state.expiry().dismiss(Optional.empty(), now)).hasSize(1);
        assertThat(callableAfter(100)).isEmpty();
        assertThat(state.expiry().unconfirmed()).isEmpty();
    }

    @Test
    void givesTheTimeToReturnAfterAPauseOfThisNode() {
        connect(ORDERS, DIRECT, "ab");
        kill("a");
        state.expiry().startListening(++now);

        assertThat(callableAfter(9_900)).isEqualTo("ab");
        assertThat(callableAfter(100)).isEqualTo("b");
    }

    @Test
    void waitsAThirdLongerThanTheGracePeriodForTheClientsOfAnUnreachableNode() {
        connect(ORDERS, PROXY, "ab");
        adopt("x", Optional.of(LossCause.NODE_AWAY));
        callableAfter(GRACE);
        adopt("x", Optional.of(LossCause.NODE_UNREACHABLE));

        assertThat(callableAfter(9_900)).isEqualTo("abx");
        assertThat(state.expiry().unconfirmed()).isEmpty();
        assertThat(callableAfter(200)).isEqualTo("ab");
    }

    @Test
    void takesAWorkingPathForNoEvidenceAboutTheClientsOfAnUnreachableNode() {
        connect(OTHER, PROXY, "ab");
        adopt("x", Optional.of(LossCause.NODE_UNREACHABLE));

        assertThat(callableAfter(60_000)).isEqualTo("x");
    }

    @Test
    void countsTheClientsThatACutOffNodeKeepsMoving() {
        adopt("x", Optional.of(LossCause.NODE_AWAY));
        connect(ORDERS, PROXY, "a");
        callableAfter(GRACE);
        adopt("x", Optional.of(LossCause.NODE_UNREACHABLE));
        callableAfter(8_000);
        close(ConnectionEnd.MOVED, CloseDetails.UNKNOWN, "a");
        connect(ORDERS, PROXY, "a");
        close(ConnectionEnd.MOVED, CloseDetails.UNKNOWN, "a");

        assertThat(callableAfter(2_200)).isEqualTo("a");
    }

    @Test
    void takesAMoveForNoInterruptionOfAContact() {
        connect(ORDERS, DIRECT, "ab");
        close(ConnectionEnd.MOVED, CloseDetails.UNKNOWN, "a");
        for (int move = 0; move < 6; move++) {
            close(ConnectionEnd.MOVED, CloseDetails.UNKNOWN, "b");
            callableAfter(2_000);
            connect(ORDERS, DIRECT, "b");
            callableAfter(3_000);
        }

        assertThat(callableAfter(0)).isEqualTo("b");
    }

    @Test
    void removesHiddenClientsForGoodWhenTheirNodeHasRestarted() {
        connect(ORDERS, PROXY, "ab");
        adopt("x", Optional.of(LossCause.NODE_UNREACHABLE));
        assertThat(callableAfter(1_000)).isEqualTo("ab");
        assertThat(state.ephemeral().findRegistration(ORDERS, connections.get("x"))).isPresent();

        adopt("x", Optional.of(LossCause.NODE_RESTARTED));
        callableAfter(100);

        assertThat(state.ephemeral().findRegistration(ORDERS, connections.get("x"))).isEmpty();
    }

    @Test
    void showsAHiddenClientOfAReturnedNodeOnlyWhenThatClientAnswers() {
        connect(ORDERS, PROXY, "ab");
        adopt("x", Optional.of(LossCause.NODE_UNREACHABLE));
        assertThat(callableAfter(1_000)).isEqualTo("ab");

        adopt("x", Optional.empty());
        assertThat(callableAfter(20_000)).isEqualTo("ab");
        ofPeer.add(new Witness(connections.get("x"), PROXY, 0, 0, false));

        assertThat(callableAfter(100)).isEqualTo("abx");
    }

    @Test
    void countsHttpClientsAsClientsOfASilentNodeForALimitedTime() {
        state.expiry().recordSilentNodes(1, now);
        beat(PROXY, "abc");
        heartbeatPaths.remove("a");
        assertThat(callableAfter(39_900)).isEqualTo("abc");
        assertThat(callableAfter(200)).isEqualTo("bc");

        callableAfter(MAX);
        beat(PROXY, "b");
        heartbeatPaths.remove("b");

        assertThat(callableAfter(15_200)).isEqualTo("c");
    }

    @Test
    void doesNotKeepInstancesThatNeverSentAHeartbeat() {
        List.of("a", "b", "c").forEach(ip -> register(ORDERS, address(ip), ip));

        assertThat(callableAfter(15_100)).isEmpty();
    }

    @Test
    void takesAllHttpClientsForOnePathAfterARestart() {
        var restored =
                new NamingState.RegistrationStatus(
                        Optional.of(LossCause.NODE_RESTARTED), false, true, PEER);
        for (String ip : List.of("a", "b", "c", "d")) {
            var saved =
                    new Registration(address(ip), true, List.of(Instance.at(ORDERS, ip, 80)), 1);
            state.ephemeral().adoptRemote(ORDERS, saved, restored, now);
        }
        assertThat(callableAfter(60_000)).isEqualTo("abcd");

        beat(DIRECT, "a");

        assertThat(callableAfter(9_900)).isEqualTo("abcd");
        assertThat(callableAfter(5_200)).isEqualTo("a");
    }

    @Test
    void dropsAnHttpClientOfAStoppedOwnerWhileOtherHeartbeatsArrive() {
        var adopted = new NamingState.RegistrationStatus(Optional.empty(), false, false, PEER);
        var script = new Registration(address("x"), true, List.of(Instance.at(OTHER, "x", 80)), 1);
        state.ephemeral().adoptRemote(OTHER, script, adopted, now);
        beat(DIRECT, "ab");

        callableAfter(31_000);

        assertThat(state.ephemeral().findRegistration(OTHER, address("x"))).isEmpty();
    }

    @Test
    void takesSilenceWithinALongTimeoutForNoLoss() {
        var timeouts =
                Map.of(
                        HeartbeatPolicy.TIMEOUT_KEY,
                        "3600000",
                        HeartbeatPolicy.REMOVAL_KEY,
                        "3600000");
        Instance patient = Instance.at(ORDERS, "a", 80).withMetadata(timeouts);
        state.apply(new Register(ORDERS, address("a"), List.of(patient), true, now));
        state.apply(new Renew(ORDERS, address("a"), PROXY, now));
        beat(PROXY, "b");

        assertThat(callableAfter(60_000)).isEqualTo("ab");
        assertThat(state.expiry().reports(now)).isEmpty();
    }

    @Test
    void letsAnOperatorRemoveTheUnconfirmedInstancesOfOneService() {
        connect(OTHER, PROXY, "xy");
        connect(ORDERS, PROXY, "ab");
        beat(PROXY, "c");
        heartbeatPaths.clear();
        kill("abxy");
        assertThat(callableAfter(20_000)).isEqualTo("abc");

        assertThat(state.expiry().dismiss(Optional.of(ORDERS), now)).hasSize(3);

        assertThat(callableAfter(100)).isEmpty();
        assertThat(state.expiry().unconfirmed()).hasSize(2);
    }

    @Test
    void closesASilentConnectionWhoseAddressIsRegisteredAgain() {
        connect(ORDERS, PROXY, "a");
        ClientId silent = connections.get("a");
        state.ephemeral().updateSilentConnections(Map.of(silent, now), ++now);

        connect(ORDERS, PROXY, "a");

        assertThat(state.ephemeral().drainReplacedConnections()).containsExactly(silent);
        state.apply(new EphemeralCommand.Deregister(ORDERS, connections.get("a"), now));
        assertThat(callableAfter(0)).isEmpty();
    }

    private ClientId newConnection(String path, String ip) {
        String id = ClientId.connectionId(++now, path.equals(DIRECT) ? ip : path, 1);
        return ClientId.connection(id);
    }

    private void connect(ServiceName service, String path, String providers) {
        for (String ip : providers.split("")) {
            connections.put(ip, newConnection(path, ip));
            register(service, connections.get(ip), ip);
        }
    }

    /** Adds or updates a provider that is connected to another node, through the proxy. */
    private void adopt(String ip, Optional<LossCause> loss) {
        ClientId client = connections.computeIfAbsent(ip, _ -> newConnection(PROXY, ip));
        var registration = new Registration(client, false, List.of(Instance.at(ORDERS, ip, 80)), 1);
        var status = new NamingState.RegistrationStatus(loss, false, false, PEER);
        state.ephemeral().adoptRemote(ORDERS, registration, status, now);
    }

    private void beat(String path, String providers) {
        for (String ip : providers.split("")) {
            heartbeatPaths.put(ip, path.equals(DIRECT) ? ip : path);
            register(ORDERS, address(ip), ip);
            state.apply(new Renew(ORDERS, address(ip), heartbeatPaths.get(ip), now));
        }
    }

    private static ClientId address(String ip) {
        return ClientId.address(ip, 80, true);
    }

    private void register(ServiceName service, ClientId client, String ip) {
        List<Instance> instances = List.of(Instance.at(service, ip, 80));
        state.apply(new Register(service, client, instances, client.isEphemeralAddress(), now));
    }

    /** Closes connections from the other end. The node cannot see whether a proxy has done that. */
    private void kill(String providers) {
        close(BROKEN, new CloseDetails(true, "", ReturnTime.STANDARD), providers);
    }

    private void close(ConnectionEnd end, CloseDetails details, String providers) {
        for (String ip : providers.split("")) {
            state.apply(new Disconnect(connections.get(ip), end, details, now));
        }
    }

    private String callableAfter(long millis) {
        for (long left = millis; left > 0; left -= 100) {
            now += 100;
            if (now % 5_000 < 100) {
                heartbeatPaths.forEach(
                        (ip, path) -> state.apply(new Renew(ORDERS, address(ip), path, now)));
            }
            answerRollCall();
            state.apply(new Sweep(now));
        }
        return state.view(ORDERS).orElseThrow().instances().stream()
                .filter(Instance::isCallable)
                .map(Instance::ip)
                .sorted()
                .reduce("", String::concat);
    }

    private void answerRollCall() {
        Witnesses witnesses = state.expiry().witnesses();
        witnesses.acceptOwn(
                witnesses.answer(state.expiry().rollCall(), now).stream()
                        .filter(one -> !mute.contains(one.client()))
                        .map(one -> one.sendsHeartbeats() ? one : one.heardAt(now))
                        .toList());
        witnesses.setHasOlderPeer(hasOlderPeer);
        witnesses.accept(PEER, ofPeer.stream().map(one -> one.heardAt(now)).toList());
    }
}
