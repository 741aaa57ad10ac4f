package dev.pharos.testkit.fault.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that the judge can fail: for each promise, nodes with a bug that breaks it are caught. */
final class PlantedBugFaultIT {
    private static final Path FOLDER = Path.of("target", "planted");
    private static final int ROUNDS_MAX = 8;

    /** The method that is emptied, and the fault that brings that to light. */
    private record Bug(String method, FaultKind fault) {}

    private static Bug bugAgainst(Promise promise) {
        return switch (promise) {
            case DURABLE -> new Bug("core.config.ConfigState.restore", FaultKind.KILL_ALL);
            case NO_FALSE_ABSENCE ->
                    new Bug(
                            "server.bootstrap.cluster.CatchUp.outdatedReason",
                            FaultKind.CUT_BOTH_WAYS);
            case SLOW_NODES_WRITE ->
                    new Bug("server.spi.log.WaitRule.isOutageLasting", FaultKind.STALLS_IN_TURN);
            case LINEARIZABLE ->
                    new Bug("core.config.ConfigCommand$Expected.acceptsMd5", FaultKind.KILL_LEADER);
            case LISTENERS_FOLLOW ->
                    new Bug(
                            "server.service.config.ConfigListenService.findDiffering",
                            FaultKind.KILL_LEADER);
            case LIVE_INSTANCES_STAY ->
                    new Bug("core.contact.LossCensus.count", FaultKind.RESTART_PROVIDERS_PROXY);
            case DEREGISTERED_INSTANCES_GO ->
                    new Bug("core.naming.EphemeralServices.withdraw", FaultKind.SLOW_DISK);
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

    /** Fails at once when a method is renamed, because the long test runs only with --all. */
    @ParameterizedTest
    @EnumSource
    void namesAMethodThatExists(Promise promise) throws Exception {
        String method = "dev.pharos." + bugAgainst(promise).method;
        int dot = method.lastIndexOf('.');
        assertThat(Class.forName(method.substring(0, dot)).getDeclaredMethods())
                .extracting(Method::getName)
                .contains(method.substring(dot + 1));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("all")
    @ResourceLock("cut cables")
    void catchesABugAgainst(Promise promise) throws Exception {
        Bug bug = bugAgainst(promise);
        List<String> flags = PlantedBug.flags("dev.pharos." + bug.method, FOLDER);
        Set<Promise> broken = EnumSet.noneOf(Promise.class);
        try (FaultCluster cluster =
                        FaultCluster.start(
                                FOLDER.resolve(promise.name()),
                                FaultCluster.Store.DATA_FOLDER,
                                flags);
                FaultRun run = new FaultRun(cluster, new Random(1), Duration.ofSeconds(10))) {
            for (int i = 0; i < ROUNDS_MAX && !broken.contains(promise); i++) {
                run.round(bug.fault).violations().forEach(one -> broken.add(one.promise()));
            }
        }
        assertThat(broken).contains(promise);
    }
}
