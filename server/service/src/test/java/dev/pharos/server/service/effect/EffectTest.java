package dev.pharos.server.service.effect;

import static dev.pharos.server.service.effect.Fleet.CALLER;
import static dev.pharos.server.service.effect.Fleet.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.service.config.edit.ConfigEdit;
import dev.pharos.server.service.config.listen.ListenSession;
import dev.pharos.server.service.config.listen.ListenSession.Ending;
import dev.pharos.server.service.effect.EffectService.Departure;
import dev.pharos.server.service.effect.Fleet.App;
import dev.pharos.server.spi.client.ListenPeriod;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The tests with a parameter run with gRPC clients, and with long-polling clients. */
final class EffectTest {
    private final Fleet fleet = new Fleet();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsAChangeThatMostReceiversDoNotSurviveUntilItIsRolledBack(boolean polls) {
        List<App> apps = fleet.start(4, polls);
        long before = fleet.runtime.millis() - 1;
        fleet.publish("bad");
        fleet.pass(2);
        apps.subList(0, 3).forEach(App::die);

        assertThat(fleet.newest().departures())
                .contains(new Departure("10.0.0.2", "shop", before + 1, 2_000, 0, false, false));
        assertThat(fleet.findingsWithin(29)).isEmpty();
        fleet.pass(600);
        Finding finding = fleet.findings().getFirst();
        assertThat(finding.cause())
                .startsWith("3 of 4 clients")
                .contains("app.yaml", "10.0.0.1 disconnected 2 s after", "in this state: " + KEY);
        assertThat(finding.remedy())
                .contains(
                        "pharos config rollback --namespace public --group g --to "
                                + Instant.ofEpochMilli(before)
                                + " app.yaml`");
        Finding hidden = finding.shownTo(_ -> false);
        assertThat(hidden.cause() + hidden.remedy() + hidden.place())
                .doesNotContain("app.yaml", "10.0.0.1");
        assertThat(fleet.effects.of(CALLER, KEY).versions()).as("no rollback by itself").hasSize(1);

        fleet.publish("good");
        apps.subList(0, 3).forEach(app -> app.start(0));
        fleet.pass(10);
        assertThat(fleet.findings()).isEmpty();
        assertThat(fleet.effects.of(CALLER, KEY).versions())
                .extracting(one -> one.effect().missing())
                .containsExactly(0, 3);
    }

    @Test
    void reportsADeletionAndEndsTheFindingAfterHalfAnHour() {
        List<App> apps = fleet.start(2, false);
        fleet.write(new ConfigEdit.Remove(KEY, Optional.empty(), true));
        apps.forEach(App::die);

        fleet.pass(29 * 60);
        assertThat(fleet.findings()).hasSize(1);
        assertThat(fleet.findingsWithin(70)).isNotEmpty();
        assertThat(fleet.findings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsTheFindingDuringACrashLoopAndEndsItWhenTheClientsRun(boolean polls) {
        List<App> apps = fleet.start(3, polls);
        fleet.publish("bad");
        for (int round = 0; round < 8; round++) {
            fleet.pass(20);
            assertThat(fleet.findings()).hasSize(round < 2 ? 0 : 1);
            apps.forEach(App::die);
            fleet.pass(5);
            for (int i = 0; i < apps.size(); i++) {
                apps.get(i).start((i + round) % 3);
            }
        }
        assertThat(fleet.newest().departures())
                .extracting(Departure::restarts)
                .containsExactly(7, 7, 7);

        fleet.pass(130);
        assertThat(fleet.findings()).isEmpty();
        assertThat(fleet.newest().missing()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsNoRollingDeploymentWhoseNewClientsStartFirst(boolean polls) {
        List<App> apps = fleet.start(6, polls);
        fleet.publish("fine");
        for (App old : apps) {
            fleet.new App(old.ip + "0", polls).start(1);
            assertThat(fleet.findingsWithin(3)).isEmpty();
            old.die();
        }

        assertThat(fleet.findingsWithin(600)).isEmpty();
        assertThat(fleet.newest().departures()).hasSize(6).allMatch(Departure::replaced);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsNoRollingRestartAndNoQuickRestartOfAll(boolean polls) {
        List<App> apps = fleet.start(3, polls);
        fleet.publish("fine");
        for (App app : apps) {
            app.die();
            assertThat(fleet.findingsWithin(45)).isEmpty();
            app.start(2);
        }
        assertThat(fleet.findingsWithin(600)).isEmpty();

        fleet.publish("finer");
        apps.forEach(App::die);
        assertThat(fleet.findingsWithin(25)).isEmpty();
        apps.forEach(app -> app.start(0));
        assertThat(fleet.findingsWithin(600)).isEmpty();
    }

    @Test
    void reportsNeitherAMinorityNorOneClientNorALateShutdown() {
        List<App> apps = fleet.start(4, false);
        fleet.publish("fine");
        apps.subList(0, 2).forEach(App::die);
        assertThat(fleet.findingsWithin(121)).isEmpty();
        apps.get(2).die();
        assertThat(fleet.findingsWithin(60)).isEmpty();
        assertThat(fleet.newest().missing()).isEqualTo(2);

        fleet.publish("finer");
        apps.get(3).die();
        assertThat(fleet.findingsWithin(60)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, CLOSED, 0", "false, TIMED_OUT, 3", "true, CLOSED, 0", "true, ANSWERED, 6"})
    void reportsNoFaultOfAProxy(boolean polls, Ending how, int secondsApart) {
        List<App> apps = behindProxy(polls);
        fleet.publish("fine");
        fleet.pass(1);
        for (App app : apps) {
            app.leave(how);
            assertThat(fleet.findingsWithin(secondsApart)).isEmpty();
        }
        assertThat(fleet.findingsWithin(600)).isEmpty();
        assertThat(fleet.newest().departures()).hasSize(6).allMatch(Departure::withProxy);

        for (App app : apps) {
            app.reconnect(0);
            assertThat(fleet.findingsWithin(5)).isEmpty();
        }
        assertThat(fleet.findingsWithin(60)).isEmpty();
        assertThat(fleet.newest().disconnected()).isZero();
    }

    @Test
    void reportsNoFaultOfAProxyThatHasOneClientAtEachNode() {
        List<App> apps =
                IntStream.range(0, 3)
                        .mapToObj(
                                i ->
                                        fleet.new App("10.0.0." + i, false)
                                                .behind("10.1.1.1")
                                                .start(i))
                        .toList();
        fleet.publish("fine");
        apps.forEach(App::die);

        assertThat(fleet.findingsWithin(600)).isEmpty();
    }

    @Test
    void reportsDeathsBehindAProxyThatStillServesAnotherNode() {
        List<App> apps = behindProxy(false);
        fleet.periods(2).open(new Subscriber("1_ip_1", "10.0.5.5", 1, "", "mail"), "10.1.1.1");
        fleet.publish("bad");
        apps.forEach(App::die);

        assertThat(fleet.findingsWithin(40)).isNotEmpty();
    }

    @Test
    void reportsACrashLoopBehindAProxy() {
        List<App> apps = behindProxy(false);
        fleet.publish("bad");
        apps.forEach(App::die);
        fleet.pass(10);
        apps.forEach(app -> app.start(0).die());

        assertThat(fleet.findingsWithin(30)).isNotEmpty();
    }

    private List<App> behindProxy(boolean polls) {
        return IntStream.range(0, 6)
                .mapToObj(i -> fleet.new App("10.0.0." + i, polls).behind("10.1.1.1").start(i % 2))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void followsAClientToAnotherNode(boolean polls) {
        List<App> apps = fleet.start(3, polls);
        fleet.publish("fine");
        apps.forEach(App::die);
        fleet.pass(3);
        apps.forEach(app -> app.reconnect(2));
        assertThat(fleet.findingsWithin(60)).isEmpty();
        assertThat(fleet.newest()).isEqualTo(new EffectService.Effect(3, 0, 0, List.of()));

        apps.getFirst().die();
        assertThat(fleet.newest().departures())
                .extracting(Departure::afterMillis)
                .containsExactly(63_000L);
    }

    @Test
    void followsPollsThatABalancerSpreadsAcrossSeveralChanges() {
        App app = fleet.new App("10.0.0.1", true).start(0);
        for (int i = 0; i < 9; i++) {
            fleet.publish("version " + i);
            app.pollAt(i % 3);
            fleet.pass(29);
            app.pollAt(i % 2);
            fleet.pass(29);
        }

        assertThat(fleet.effects.of(CALLER, KEY).versions())
                .hasSize(9)
                .allMatch(one -> one.effect().equals(new EffectService.Effect(1, 0, 0, List.of())));
    }

    @Test
    void waitsForTheNextPollBeforeItCountsAClient() {
        App app = fleet.new App("10.0.0.1", true).start(0);
        fleet.publish("bad");
        app.leave(Ending.ANSWERED);

        fleet.pass(9);
        assertThat(fleet.newest().missing()).isZero();
        fleet.pass(1);
        assertThat(fleet.newest().missing()).isOne();
    }

    @Test
    void doesNotTakeARestartAtAnotherNodeForAReconnect() {
        App app = fleet.new App("10.0.0.1", true).start(0);
        fleet.publish("bad");
        app.die();
        fleet.pass(5);
        app.start(1).pollAt(0);
        fleet.pass(15);

        assertThat(fleet.newest().departures())
                .extracting(Departure::afterMillis)
                .containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void tellsTwoClientsAtOneAddressApart(boolean polls) {
        App dying = fleet.new App("10.0.0.1", polls).start(0);
        App moving = fleet.new App("10.0.0.1", polls).start(0);
        fleet.publish("bad");
        dying.die();
        moving.die();
        moving.reconnect(1);

        assertThat(fleet.newest().receivers()).isEqualTo(2);
        assertThat(fleet.newest().missing()).isOne();
    }

    @Test
    void reportsNoDrain() {
        List<App> apps = fleet.start(3, false);
        fleet.publish("fine");
        apps.forEach(app -> app.leave(Ending.REDIRECTED));

        assertThat(fleet.findingsWithin(60)).isEmpty();
        assertThat(fleet.newest().disconnected()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsNothingThatASilentOrRestartedNodeMayKnowBetter(boolean polls) {
        List<App> apps = fleet.start(3, polls);
        fleet.publish("fine");
        apps.forEach(App::die);
        apps.forEach(app -> app.reconnect(2));
        fleet.silent.add(2);
        assertThat(fleet.findingsWithin(60)).isEmpty();
        assertThat(fleet.effects.of(CALLER, KEY).silentNodes()).containsExactly("127.0.0.1:8002");

        fleet.silent.clear();
        fleet.restart(2);
        assertThat(fleet.findingsWithin(60)).isEmpty();
        assertThat(fleet.newest().disconnected()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void showsACanaryThatDiesLateOrAtEachStart(boolean polls) {
        App canary = fleet.start(3, polls).getFirst();
        fleet.publishGray("bad", canary.ip);
        fleet.pass(7_200);
        assertThat(fleet.gray()).isEqualTo(new EffectService.Effect(1, 0, 0, List.of()));

        canary.die();
        fleet.pass(1);
        canary.start(1).die();
        canary.start(2);
        assertThat(fleet.gray().receivers()).isOne();
        assertThat(fleet.gray().missing()).isOne();
        fleet.pass(120);
        assertThat(fleet.gray().missing()).isZero();
    }

    @Test
    void namesTheCommandThatStopsAHarmfulGrayRelease() {
        List<App> apps = fleet.start(5, false);
        fleet.publishGray("bad", "10.0.0.1,10.0.0.2");
        apps.subList(0, 2).forEach(App::die);

        assertThat(fleet.findingsWithin(40).getLast().remedy())
                .contains("pharos config gray --namespace public --group g app.yaml --stop");
    }

    @Test
    void showsButDoesNotReportCanariesWhoseReplacementsGetTheMainVersion() {
        List<App> apps = fleet.start(2, false);
        fleet.publishGray("fine", "10.0.0.1,10.0.0.2");
        for (App old : apps) {
            fleet.new App(old.ip + "0", false).start(0);
            old.die();
        }

        assertThat(fleet.findingsWithin(60)).isEmpty();
        assertThat(fleet.gray().missing()).isEqualTo(2);
    }

    @Test
    void reportsNoRollingDeploymentOfAnSdkThatDoesNotMarkItsStart() {
        List<App> apps = fleet.start(3, true);
        fleet.publish("fine");
        for (App old : apps) {
            fleet.new App(old.ip + "0", true).startUnmarked(0);
            old.die();
        }

        assertThat(fleet.findingsWithin(600)).isEmpty();
    }

    @Test
    void explainsOnlyTheEventsAroundADisconnect() {
        App app = fleet.start(2, false).getFirst();
        long published = fleet.runtime.millis();
        fleet.publish("bad");
        app.die();

        EffectService.Suspects found = fleet.effects.at(CALLER, List.of("10.0.0.1", "10.0.0.2"));
        assertThat(found.before(app.ip, published + 30_000))
                .map(EffectService.Suspect::key)
                .contains(KEY);
        assertThat(found.before(app.ip, published - 1)).isEmpty();
        assertThat(found.before(app.ip, published + 61_000)).isEmpty();
        assertThat(found.before("10.0.0.2", published)).isEmpty();
    }

    @Test
    void recordsAndAsksNothingForAnOldConfiguration() {
        fleet.start(3, false).forEach(App::die);
        fleet.start(3, true).forEach(App::die);
        fleet.pass(60);

        assertThat(
                        fleet.periods(0)
                                .report(new ListenPeriod.Filter(List.of(KEY), List.of()))
                                .periods())
                .isEmpty();
        assertThat(fleet.questions).hasValue(0);
    }

    /** Otherwise every deployment within 40 minutes of a change would make the nodes ask. */
    @Test
    void asksNothingIfNoReceiverHasLeftSoon() {
        List<App> receivers = fleet.start(3, false);
        fleet.publish("newer");
        fleet.pass(200);
        receivers.forEach(App::die);
        fleet.pass(200);

        assertThat(fleet.questions).hasValue(0);
    }

    /** Otherwise a deployment just after a change would make the nodes ask for minutes. */
    @Test
    void asksNothingWhileMostReceiversStay() {
        List<App> receivers = fleet.start(9, false);
        fleet.publish("new");
        receivers.subList(0, 3).forEach(App::die);
        fleet.pass(125);
        receivers.subList(3, 9).forEach(App::die);
        fleet.pass(200);

        assertThat(fleet.questions).hasValue(0);
    }

    @Test
    void reportsARollbackAlthoughEarlierReceiversHaveSurvivedItsContent() {
        List<App> earlier = fleet.start(6, false);
        fleet.publish("old");
        fleet.pass(300);
        earlier.forEach(App::die);
        List<App> deployed = fleet.start(6, false);
        fleet.pass(300);
        fleet.publish("new");
        fleet.pass(300);

        fleet.publish("old");
        deployed.forEach(App::die);
        fleet.pass(60);

        assertThat(fleet.findings().getFirst().cause()).startsWith("6 of 6 clients");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsAPromotionAlthoughTheGrayClientsSurvive(boolean reconnectsFirst) {
        List<App> apps = fleet.start(10, false);
        fleet.publishGray("new", "10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.4,10.0.0.5,10.0.0.6");
        fleet.pass(300);

        fleet.publish("new");
        for (App app : apps.subList(6, 10)) {
            if (reconnectsFirst) {
                app.leave(ListenSession.Ending.REDIRECTED);
                fleet.pass(1);
                app.reconnect(1);
            }
            app.die();
        }
        fleet.pass(90);

        assertThat(fleet.findings().getFirst().cause()).startsWith("4 of 4 clients");
    }

    @Test
    void forgetsTheOldestPeriodsWithoutBlamingAChange() {
        List<App> apps = fleet.start(2, false);
        fleet.publish("fine");
        apps.forEach(App::die);
        apps.forEach(app -> app.reconnect(2));
        flood(2, 21_000, "md5");

        assertThat(
                        fleet.periods(2)
                                .report(new ListenPeriod.Filter(List.of(KEY), List.of()))
                                .periods())
                .hasSize(20_000);
        assertThat(fleet.newest().disconnected()).isZero();
    }

    @Test
    void keepsAFindingWhileANodeIsSilentUntilTheContentIsReplaced() {
        List<App> apps = fleet.start(3, false);
        fleet.publish("bad");
        apps.forEach(App::die);
        fleet.pass(300);
        fleet.silent.add(2);
        fleet.pass(10);
        assertThat(fleet.findings()).hasSize(1);
        fleet.silent.clear();
        fleet.pass(10);
        assertThat(fleet.findings()).hasSize(1);

        fleet.silent.add(2);
        fleet.publish("good");
        fleet.pass(10);
        assertThat(fleet.findings()).isEmpty();
    }

    @Test
    void endsAFindingAfterHalfAnHourWhileANodeIsSilent() {
        List<App> apps = fleet.start(3, false);
        fleet.publish("bad");
        apps.forEach(App::die);
        fleet.pass(300);
        fleet.silent.add(2);
        fleet.pass(26 * 60);
        assertThat(fleet.findings()).isEmpty();
    }

    @Test
    void keepsTheEvidenceAboutAGrayReleaseWhenOtherPeriodsFillTheLog() {
        List<App> apps = fleet.start(3, false);
        fleet.publishGray("bad", "10.0.0.1,10.0.0.2,10.0.0.3");
        apps.get(0).die();
        apps.get(1).die();
        apps.get(1).reconnect(0);
        fleet.pass(60);
        for (int node = 0; node < 3; node++) {
            flood(node, 21_000, "md5");
        }
        assertThat(fleet.gray().departures()).map(Departure::ip).containsExactly("10.0.0.1");

        apps.get(2).die();
        assertThat(fleet.gray().missing()).isEqualTo(2);
    }

    @Test
    void limitsThePeriodsOfGrayReleasesWithoutBlamingTheRelease() {
        App canary = fleet.start(1, false).getFirst();
        fleet.publishGray("fine", canary.ip);
        canary.die();
        canary.reconnect(2);
        flood(2, 26_000, ConfigContent.of("fine", "", "").md5());

        assertThat(
                        fleet.periods(2)
                                .report(new ListenPeriod.Filter(List.of(KEY), List.of()))
                                .periods())
                .hasSize(25_000);
        assertThat(fleet.gray().disconnected()).isZero();
    }

    private void flood(int node, int count, String md5) {
        for (int i = 0; i < count; i++) {
            ListenSession session =
                    fleet.periods(node)
                            .open(
                                    new Subscriber("poll-1", "10.2.0.1", 1, "", "app" + i),
                                    "10.2.0.1");
            session.polls(CALLER, KEY, md5, false);
            session.end(Ending.ANSWERED);
        }
    }
}
