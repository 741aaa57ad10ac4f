package dev.pharos.core.naming.state;

import static dev.pharos.core.contact.ConnectionEnd.BROKEN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.contact.ClientInfo;
import dev.pharos.core.contact.CloseDetails;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.contact.LossCause;
import dev.pharos.core.contact.RetentionRule;
import dev.pharos.core.contact.Witness;
import dev.pharos.core.contact.Witnesses;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.EphemeralCommand.Disconnect;
import dev.pharos.core.naming.EphemeralCommand.Register;
import dev.pharos.core.naming.EphemeralCommand.Renew;
import dev.pharos.core.naming.EphemeralCommand.Sweep;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceDefinition;
import dev.pharos.core.naming.SilentClient;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.core.naming.state.NamingState.Registrations.Registration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    private ClientInfo.Kind kind = ClientInfo.Kind.STANDARD;
    private String cluster = Instance.DEFAULT_CLUSTER;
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
        close(BROKEN, new CloseDetails(true, "10.0.0.1"), "a");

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
    void removesAWholeServiceAfterItsTimeToReturnIfItsPathWorks() {
        connect(OTHER, PROXY, "x");
        connect(ORDERS, PROXY, "abc");
        kill("abc");

        assertThat(callableAfter(9_900)).isEqualTo("abc");
        assertThat(callableAfter(200)).isEmpty();
    }

    @Test
    void keepsSilentProvidersAlthoughTheirPathWorks() {
        connect(OTHER, PROXY, "x");
        connect(ORDERS, PROXY, "ab");
        close(ConnectionEnd.TIMED_OUT, CloseDetails.UNKNOWN, "ab");

        assertThat(callableAfter(60_000)).isEqualTo("ab");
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
    void countsOnlyTheProvidersOfTheSameNacosCluster() {
        connect(ORDERS, DIRECT, "a");
        cluster = "B";
        connect(ORDERS, DIRECT, "bc");
        close(ConnectionEnd.TIMED_OUT, CloseDetails.UNKNOWN, "bc");
        assertThat(callableAfter(60_000)).isEqualTo("abc");

        connect(ORDERS, DIRECT, "d");
        assertThat(callableAfter(200)).isEqualTo("ad");
    }

    @Test
    void givesTheTimeToReturnWhenThePathWorksAgain() {
        connect(ORDERS, PROXY, "abc");
        kill("abc");
        callableAfter(60_000);

        connect(OTHER, PROXY, "x");
        assertThat(callableAfter(9_900)).isEqualTo("abc");
        assertThat(callableAfter(200)).isEmpty();
    }

    @Test
    void aNewProviderStartsNoWait() {
        connect(ORDERS, PROXY, "abc");
        kill("abc");
        callableAfter(2_000);

        connect(ORDERS, PROXY, "x");
        assertThat(callableAfter(200)).isEqualTo("x");
    }

    @Test
    void aNewProviderDoesNotEndTheWaitWhileOthersAreComingBack() {
        connect(OTHER, PROXY, "y");
        connect(ORDERS, PROXY, "ab");
        kill("aby");
        callableAfter(2_000);

        connect(OTHER, PROXY, "y");
        connect(ORDERS, PROXY, "x");
        assertThat(callableAfter(9_900)).isEqualTo("abx");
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

    @ParameterizedTest
    @CsvSource({"PYTHON, 40000", "RUST, 75000"})
    void waitsForASlowSdkOnlyIfItsConnectionHadToEnd(ClientInfo.Kind slow, long returnMillis) {
        kind = slow;
        connect(ORDERS, PROXY, "abc");
        close(ConnectionEnd.MOVED, CloseDetails.UNKNOWN, "a");
        kill("b");

        assertThat(callableAfter(600)).isEqualTo("ac");
        assertThat(callableAfter(returnMillis - 700)).isEqualTo("ac");
        assertThat(state.expiry().unconfirmed()).isEmpty();
        assertThat(callableAfter(300)).isEqualTo("c");
    }

    @Test
    void removesADirectClientThatHasLeftItsNodeAndHasNotReturned() {
        connect(ORDERS, DIRECT, "a");
        close(ConnectionEnd.MOVED, new CloseDetails(true, ""), "a");

        assertThat(callableAfter(9_900)).isEqualTo("a");
        assertThat(callableAfter(100)).isEmpty();
    }

    @Test
    void removesSilentProvidersIfOneReplicaIsInContact() {
        connect(ORDERS, DIRECT, "abcd");
        close(ConnectionEnd.TIMED_OUT, CloseDetails.UNKNOWN, "abc");

        assertThat(callableAfter(200)).isEqualTo("d");
    }

    @Test
    void theProtectThresholdRaisesTheShareThatMustBeInContact() {
        connect(ORDERS, DIRECT, "abcd");
        var definition =
                new ServiceDefinition(
                        0.4f, new TreeMap<>(), ServiceDefinition.Selector.NONE, new TreeMap<>());
        state.apply(new PersistentCommand.UpdateService(ORDERS, definition));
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
        assertThat(callableAfter(100)).isEqualTo("b");
    }

    @Test
    void takesAnotherServiceOfTheSameProcessForNoSuccessor() {
        connect(ORDERS, DIRECT, "a");
        register(OTHER, connections.get("a"), "a");
        close(ConnectionEnd.TIMED_OUT, CloseDetails.UNKNOWN, "a");
        callableAfter(20_000);

        connect(OTHER, DIRECT, "a");
        assertThat(callableAfter(5_000)).isEqualTo("a");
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

    @ParameterizedTest
    @CsvSource({"STANDARD, 0", "PYTHON, 10000", "RUST, 45000"})
    void extendsTheGracePeriodOfAnUnreachableNodeForASlowSdk(
            ClientInfo.Kind sdk, long extraMillis) {
        connect(ORDERS, PROXY, "ab");
        kind = sdk;
        adopt("x", Optional.of(LossCause.NODE_AWAY));
        assertThat(callableAfter(GRACE)).isEqualTo("abx");

        adopt("x", Optional.of(LossCause.NODE_UNREACHABLE));
        assertThat(callableAfter(extraMillis - 100)).isEqualTo("abx");
        assertThat(state.expiry().unconfirmed()).isEmpty();
        assertThat(callableAfter(400)).isEqualTo("ab");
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
    void aRestartChangesNoVerdictAboutHttpClients() {
        register(ORDERS, address("s"), "s");
        beat("127.0.0.1", "l");
        cluster = "B";
        beat(PROXY, "p");
        heartbeatPaths.clear();
        List<Registration> saved = state.registrations().services().getFirst().registrations();

        state = new NamingState(10 * MAX, true, new RetentionRule(MAX, GRACE));
        var restored =
                new NamingState.RegistrationStatus(
                        Optional.of(LossCause.NODE_RESTARTED), false, true, PEER);
        saved.forEach(one -> state.ephemeral().adoptRemote(ORDERS, one, restored, now));

        assertThat(callableAfter(60_000)).isEqualTo("p");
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
        var registration =
                new Registration(
                        client,
                        false,
                        List.of(Instance.at(ORDERS, ip, 80)),
                        1,
                        new ClientInfo(kind, ""));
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
        List<Instance> instances =
                List.of(new Instance(ip, 80, cluster, 1, true, true, true, Map.of(), ip));
        boolean isHttp = client.isEphemeralAddress();
        var info = new ClientInfo(isHttp ? ClientInfo.Kind.SCRIPT : kind, "");
        state.apply(new Register(service, client, instances, isHttp, info, now));
    }

    /** Closes connections from the other end. The node cannot see whether a proxy has done that. */
    private void kill(String providers) {
        close(BROKEN, new CloseDetails(true, ""), providers);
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
                state.expiry().answer(state.expiry().rollCall(), now).stream()
                        .filter(one -> !mute.contains(one.client()))
                        .map(one -> one.client().isEphemeralAddress() ? one : one.heardAt(now))
                        .toList());
        witnesses.accept(PEER, ofPeer.stream().map(one -> one.heardAt(now)).toList());
    }
}
