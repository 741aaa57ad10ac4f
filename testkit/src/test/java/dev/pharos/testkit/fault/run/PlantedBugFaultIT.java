package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.testkit.repository.Repository;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the judge can fail: for each promise, nodes with a bug that breaks it are caught. */
final class PlantedBugFaultIT {
    private static final Path FOLDER = Path.of("target", "planted");
    private static final int ROUNDS_MAX = 8;

    /**
     * A bug, and the fault that brings it to light.
     *
     * @param change a method that is emptied, or a harmful setting as {@code key=value}
     */
    private record Bug(String change, FaultKind fault) {
        boolean isSetting() {
            return change.contains("=");
        }

        List<String> flags() {
            return isSetting()
                    ? List.of("-D" + change)
                    : PlantedBug.flags("dev.pharos." + change, FOLDER);
        }
    }

    private static Bug bugAgainst(Promise promise) {
        return switch (promise) {
            case DURABLE -> new Bug("core.config.ConfigState.restore", FaultKind.KILL_ALL);
            case NO_FALSE_ABSENCE ->
                    new Bug(
                            "server.bootstrap.cluster.CatchUp.whyUnconfirmed",
                            FaultKind.CUT_BOTH_WAYS);
            case SLOW_NODES_WRITE ->
                    new Bug("server.spi.log.WaitRule.isOutageLasting", FaultKind.STALLS_IN_TURN);
            case LINEARIZABLE ->
                    new Bug("core.config.ConfigCommand$Expected.acceptsMd5", FaultKind.KILL_LEADER);
            case LISTENERS_FOLLOW ->
                    new Bug(
                            "server.service.config.ConfigListenService.readable",
                            FaultKind.KILL_LEADER);
            case DEAD_INSTANCES_GO ->
                    new Bug("pharos.grpc.idle-check-after=1h", FaultKind.PROVIDERS_DIE);
            case NO_EMPTY_SERVICE, LIVE_INSTANCES_STAY ->
                    new Bug("pharos.registry.unconfirmed-max=0", FaultKind.RESTART_PROVIDERS_PROXY);
            case DEREGISTERED_INSTANCES_GO ->
                    new Bug("core.naming.state.EphemeralServices.withdraw", FaultKind.SLOW_DISK);
            case ONE_HOLDER -> new Bug("core.lock.LockState.isFreeFor", FaultKind.KILL_LEADER);
            case LOCKS_COME_FREE ->
                    new Bug("server.service.lock.LeaseTimer.expireOverdue", FaultKind.KILL_LEADER);
            case LINKED_SIDES_AGREE ->
                    new Bug("server.service.link.LinkRunner.syncConfigs", FaultKind.KILL_LEADER);
            case DOCTOR_NAMES_THE_FAULT ->
                    new Bug("server.diagnosis.FindingRegistry.report", FaultKind.KILL_FOLLOWER);
            case SUBSCRIBERS_FOLLOW ->
                    new Bug("server.push.PushDispatcher.changed", FaultKind.SLOW_DISK);
        };
    }

    /** Fails at once after a renaming, because the long test runs only with --all. */
    @ParameterizedTest
    @EnumSource
    void namesAMethodOrSettingThatExists(Promise promise) throws Exception {
        Bug bug = bugAgainst(promise);
        if (bug.isSetting()) {
            assertThat(Repository.top().resolve("docs/reference/settings.md"))
                    .content()
                    .contains("\n| `" + bug.change.split("=")[0] + "` |");
            return;
        }
        String method = "dev.pharos." + bug.change;
        int dot = method.lastIndexOf('.');
        assertThat(Class.forName(method.substring(0, dot)).getDeclaredMethods())
                .extracting(Method::getName)
                .contains(method.substring(dot + 1));
    }

    /** Returns all promises, or the promises that match {@code -Dpromise=}. */
    static Stream<Promise> selected() {
        String pattern = System.getProperty("promise", ".*");
        return Stream.of(Promise.values()).filter(promise -> promise.name().matches(pattern));
    }

    @ParameterizedTest
    @MethodSource("selected")
    @Tag("all")
    @ResourceLock("cut cables")
    void catchesABugAgainst(Promise promise) throws Exception {
        Bug bug = bugAgainst(promise);
        Set<Promise> broken = EnumSet.noneOf(Promise.class);
        try (FaultCluster cluster =
                        FaultCluster.start(
                                FOLDER.resolve(promise.name()),
                                FaultCluster.Store.DATA_FOLDER,
                                bug.flags());
                FaultRun run = new FaultRun(cluster, new Random(1), Duration.ofSeconds(10), 0)) {
            for (int i = 0; i < ROUNDS_MAX && !broken.contains(promise); i++) {
                run.round(bug.fault).violations().forEach(one -> broken.add(one.promise()));
            }
        }
        assertThat(broken).contains(promise);
    }
}
