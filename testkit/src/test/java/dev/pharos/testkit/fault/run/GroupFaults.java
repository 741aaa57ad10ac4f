package dev.pharos.testkit.fault.run;

import dev.pharos.testkit.database.MariaDb;
import dev.pharos.testkit.database.MysqlGroup;
import dev.pharos.testkit.machine.RealTime;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** Makes the faults of a MySQL replication group. After each fault, all members are online. */
record GroupFaults(Faults faults, MysqlGroup group) {
    /** Longer than the ten seconds after which a majority expels a silent member. */
    private static final Duration BEYOND_EXPULSION = Duration.ofSeconds(12);

    GroupFaults(Faults faults) {
        this(faults, faults.cluster().group());
        faults.doctors().allowFromNowOn("database-failed-over .*");
    }

    /**
     * The primary restarts outside the group, where it accepts writes. The nodes must follow the
     * new primary, although their old address answers again.
     */
    void restartPrimary(Runnable meanwhile) {
        MariaDb old = MysqlGroup.awaitPrimary(group.members());
        old.kill();
        old.restart();
        meanwhile.run();
        awaitFailover(old);
        RealTime.pass(Faults.BRIEF);
        group.rejoin();
    }

    /** The group expels the primary while it hangs. It then resumes, and does not know that yet. */
    void suspendPrimary() {
        MariaDb old = MysqlGroup.awaitPrimary(group.members());
        old.freeze();
        awaitFailover(old);
        old.thaw();
        RealTime.pass(Faults.BRIEF);
        group.rejoin();
    }

    /** The primary stays writable without a majority, but each commit hangs. */
    void suspendSecondaries() {
        List<MariaDb> secondaries = group.without(MysqlGroup.awaitPrimary(group.members()));
        secondaries.forEach(MariaDb::freeze);
        faults.watchDatabase(BEYOND_EXPULSION, "database-.*", Faults.INTERRUPTED);
        secondaries.forEach(MariaDb::thaw);
        group.rejoin();
    }

    /** Waits until every node publishes again, without an operator and without the old primary. */
    private void awaitFailover(MariaDb old) {
        MysqlGroup.awaitPrimary(group.without(old));
        FaultCluster cluster = faults.cluster();
        for (var node : cluster.nodes()) {
            String publication =
                    "/v1/cs/configs?group=failover&dataId=probe&content=" + System.nanoTime();
            Awaitility.await(node.address() + " publishes after the failover")
                    .until(() -> cluster.http().send(node, "POST", publication), Http.Answer::isOk);
        }
    }
}
