package dev.pharos.core.contact;

import static dev.pharos.core.contact.LossCause.CONNECTION_BROKE;
import static dev.pharos.core.contact.LossCause.CONNECTION_TIMED_OUT;
import static dev.pharos.core.contact.LossCause.NODE_RESTARTED;
import static dev.pharos.core.contact.LossCause.NODE_UNREACHABLE;
import static dev.pharos.core.contact.LossCause.NO_HEARTBEAT;
import static dev.pharos.core.contact.LossCause.RECONNECTING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.contact.ClientInfo.Kind;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The exact times of the rule. All times in the tests count from the loss of the provider. */
final class RetentionRuleTest {
    private static final long LOSS = 1_000_000;
    private static final long MAX = 300_000;
    private static final long GRACE = 30_000;
    private static final long HEARTBEAT_TIMEOUT = 15_000;
    private static final String PROXY = "10.0.0.9";
    private static final ServiceName ORDERS = new ServiceName(Namespace.PUBLIC, "G", "orders");
    private static final ServiceName USERS = new ServiceName(Namespace.PUBLIC, "G", "users");

    private final RetentionRule rule = new RetentionRule(MAX, GRACE);
    private final Registry registry = new Registry();
    private final Client provider = new Client(ORDERS, "10.0.0.1", PROXY, false, -60_000, 0, false);

    @ParameterizedTest
    @CsvSource({
        "NO_HEARTBEAT, STANDARD, 15000",
        "CONNECTION_BROKE, STANDARD, 400",
        "CONNECTION_TIMED_OUT, STANDARD, 0",
        "RECONNECTING, STANDARD, 10000",
        "NODE_RESTARTED, STANDARD, 30000",
        "NODE_RESTARTED, RUST, 75000",
        "NODE_UNREACHABLE, STANDARD, 0",
        "NODE_UNREACHABLE, PYTHON, 40000"
    })
    void theCauseAndTheSdkSetTheFirstWait(LossCause cause, Kind kind, long wait) {
        assertThat(due(cause, kind)).isEqualTo(wait);
    }

    @Test
    void aReturnOfAnotherClientProlongsTheWait() {
        rule.returns().record(LOSS, LOSS + 29_000);

        assertThat(due(RECONNECTING, Kind.STANDARD)).isEqualTo(39_000);
        assertThat(due(NODE_RESTARTED, Kind.STANDARD)).isEqualTo(31_000);
    }

    @Test
    void aLossBeforeAResumeGetsItsTimeToReturnAfterTheResume() {
        rule.startListening(LOSS);
        assertThat(due(CONNECTION_TIMED_OUT, Kind.STANDARD)).isZero();

        rule.startListening(LOSS + 50_000);
        assertThat(due(CONNECTION_TIMED_OUT, Kind.STANDARD)).isEqualTo(60_000);
        assertThat(due(NO_HEARTBEAT, Kind.STANDARD)).isEqualTo(HEARTBEAT_TIMEOUT);
        assertThat(rule.restartGraceEndMillis()).isEqualTo(LOSS + 50_000 + GRACE);
    }

    @Test
    void aSilentNodeDelaysTheTimeoutOfAnSdkButNotOfAScript() {
        rule.recordSilentNodes(1, LOSS);

        assertThat(due(NO_HEARTBEAT, Kind.STANDARD)).isEqualTo(40_000);
        assertThat(due(NO_HEARTBEAT, Kind.SCRIPT)).isEqualTo(HEARTBEAT_TIMEOUT);
    }

    @Test
    void aPartitionEndsAfterTheLongestTimeOrSoonAfterItsRepair() {
        rule.recordSilentNodes(1, 0);
        rule.recordSilentNodes(1, 5_000);
        assertThat(List.of(rule.isPartitioned(MAX - 1), rule.isPartitioned(MAX)))
                .containsExactly(true, false);

        rule.recordSilentNodes(0, 20_000);
        assertThat(List.of(rule.isPartitioned(29_999), rule.isPartitioned(30_000)))
                .containsExactly(true, false);
    }

    @ParameterizedTest
    @CsvSource({
        "14599, NOT_DUE",
        "14600, UNDECIDED",
        "16999, UNDECIDED",
        "17000, KEEP",
        "314999, KEEP",
        "315000, TIME_OVER"
    })
    void theLastProviderStaysUntilItsTimeIsOver(long now, Verdict verdict) {
        assertThat(judge(lost(provider, NO_HEARTBEAT, Kind.STANDARD), now)).isEqualTo(verdict);
    }

    @Test
    void aScriptLeavesAtItsTimeout() {
        LostProvider script = lost(provider, NO_HEARTBEAT, Kind.SCRIPT);

        assertThat(judge(script, HEARTBEAT_TIMEOUT - 1)).isEqualTo(Verdict.UNDECIDED);
        assertThat(judge(script, HEARTBEAT_TIMEOUT)).isEqualTo(Verdict.DEAD);
    }

    @Test
    void aScriptLeavesAtItsTimeoutAlsoBesideASilentNode() {
        rule.recordSilentNodes(1, LOSS);
        assertThat(judge(lost(provider, NO_HEARTBEAT, Kind.SCRIPT), HEARTBEAT_TIMEOUT))
                .isEqualTo(Verdict.DEAD);
    }

    @Test
    void aNewServiceAtTheAddressEndsTheStayButAnOldServiceDoesNot() {
        registry.others.add(new Client(USERS, "10.0.0.1", "", true, 0, 0, false));
        assertThat(judge(lost(provider, CONNECTION_TIMED_OUT, Kind.STANDARD), 5_000))
                .isEqualTo(Verdict.KEEP);

        registry.others.set(0, new Client(USERS, "10.0.0.1", "", true, 1, 0, false));
        assertThat(judge(lost(provider, CONNECTION_TIMED_OUT, Kind.STANDARD), 5_000))
                .isEqualTo(Verdict.DEAD);
    }

    @ParameterizedTest
    @CsvSource({
        // cause, the replica's start, its last contact, whether it has returned, verdict
        "CONNECTION_BROKE, -60000, 399, false, KEEP",
        "CONNECTION_BROKE, -60000, 400, false, ENOUGH_CONFIRMED",
        "CONNECTION_BROKE, 1000, 1000, false, ENOUGH_CONFIRMED",
        "CONNECTION_BROKE, 1000, 10999, true, KEEP",
        "CONNECTION_BROKE, 1000, 11000, true, ENOUGH_CONFIRMED",
        "CONNECTION_TIMED_OUT, -10000, -1, true, KEEP",
        "NODE_UNREACHABLE, 1000, 1000, true, ENOUGH_CONFIRMED"
    })
    void aReplicaCountsAfterItWasHeard(
            LossCause cause, long since, long heard, boolean hasReturned, Verdict verdict) {
        registry.others.add(
                new Client(ORDERS, "10.0.0.2", "10.0.0.2", true, since, heard, hasReturned));

        assertThat(judge(lost(provider, cause, Kind.STANDARD), 20_000)).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"-10000, ENOUGH_CONFIRMED", "-9999, KEEP"})
    void aReplicaThatReturnedShortlyBeforeTheLossWaitsWithTheOthers(long since, Verdict verdict) {
        rule.returns().record(LOSS, LOSS + 1_000);
        registry.others.add(new Client(ORDERS, "10.0.0.2", "10.0.0.2", true, since, 5_000, true));

        assertThat(judge(lost(provider, CONNECTION_BROKE, Kind.STANDARD), 5_000))
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"0.5, 9999, KEEP", "0.5, 10000, ENOUGH_CONFIRMED", "0.51, 10000, KEEP"})
    void aPersistentReplicaCountsAfterTheTimeToReturn(float threshold, long now, Verdict verdict) {
        registry.threshold = threshold;
        registry.hasPersistent = true;

        assertThat(judge(lost(provider, CONNECTION_TIMED_OUT, Kind.STANDARD), now))
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"9999, KEEP", "10000, DEAD"})
    void aClosedProviderLeavesAfterItsPathHasWorked(long heard, Verdict verdict) {
        registry.others.add(new Client(USERS, "10.0.0.2", PROXY, true, -60_000, heard, false));

        assertThat(judge(lost(provider, CONNECTION_BROKE, Kind.STANDARD), 20_000))
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"9999, KEEP", "10000, DEAD"})
    void aProviderThatHasClosedItselfNeedsNoWitnessOfItsPath(long sinceReturn, Verdict verdict) {
        var direct = new Client(ORDERS, "10.0.0.1", "10.0.0.1", false, -60_000, 0, false);
        LostProvider lost = lost(direct, NODE_RESTARTED, Kind.STANDARD);
        lost.absence().setClose(new CloseDetails(true, ""));
        rule.returns().record(LOSS, LOSS + 40_000);

        assertThat(judge(lost, 40_000 + sinceReturn)).isEqualTo(verdict);
    }

    @Test
    void withoutProtectionASlowSdkGetsNoLongerGracePeriod() {
        var unprotected = new RetentionRule(0, GRACE);

        assertThat(unprotected.dueMillis(lost(provider, NODE_UNREACHABLE, Kind.RUST)))
                .isEqualTo(LOSS);
        assertThat(List.of(unprotected.maxMillis(), rule.maxMillis())).containsExactly(0L, MAX);
    }

    private long due(LossCause cause, Kind kind) {
        return rule.dueMillis(lost(provider, cause, kind)) - LOSS;
    }

    private Verdict judge(LostProvider lost, long now) {
        Witnesses witnesses = new Witnesses();
        witnesses.acceptOwn(registry.others.stream().map(Provider::toWitness).toList());
        var evidence = new Evidence(registry, List.of(lost), witnesses, rule.returns(), LOSS + now);
        return rule.judge(lost, evidence, LOSS + now);
    }

    private static LostProvider lost(Client client, LossCause cause, Kind kind) {
        return new LostProvider(
                client,
                Set.of("C"),
                kind,
                new Loss(cause, LOSS),
                LOSS,
                LOSS,
                LOSS + HEARTBEAT_TIMEOUT,
                new Absence());
    }

    private record Client(
            ServiceName serviceName,
            String ip,
            String path,
            boolean isInContact,
            long since,
            long heard,
            boolean hasReturned)
            implements Provider {
        @Override
        public ClientId client() {
            return ClientId.connection(serviceName.name() + ip);
        }

        @Override
        public List<Endpoint> endpoints() {
            return List.of(new Endpoint(ip, 80));
        }

        @Override
        public boolean isOwned() {
            return true;
        }

        @Override
        public Witness toWitness() {
            return new Witness(client(), path, LOSS + since, LOSS + heard, hasReturned);
        }
    }

    /** The service has the lost instance, and the other clients that belong to it. */
    private static final class Registry implements Provider.Directory {
        private final List<Provider> others = new ArrayList<>();
        private float threshold;
        private boolean hasPersistent;

        @Override
        public Iterable<Provider> providers() {
            return others;
        }

        @Override
        public List<Provider.Replica> replicas(ServiceName service) {
            List<Provider.Replica> all = new ArrayList<>();
            all.add(new Provider.Replica("C", Optional.empty(), true));
            if (hasPersistent) {
                all.add(new Provider.Replica("C", Optional.empty(), false));
            }
            others.stream()
                    .filter(one -> one.serviceName().equals(service))
                    .forEach(one -> all.add(new Provider.Replica("C", Optional.of(one), true)));
            return all;
        }

        @Override
        public float protectThreshold(ServiceName service) {
            return threshold;
        }
    }
}
