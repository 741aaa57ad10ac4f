package dev.pharos.server.cluster.raft;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.member.LeaderTracker;
import dev.pharos.server.cluster.raft.proposal.LogProgress;
import dev.pharos.server.cluster.raft.proposal.WriteAvailability;
import java.time.Duration;
import java.util.Optional;

/** Explains why a member of a cluster is not current. */
final class LagExplainer {
    private static final Phrase OTHER_NODE =
            new Phrase("try again in a moment, or use another node");

    private final String name;
    private final WriteAvailability availability;
    private final LeaderTracker leaderTracker;
    private final SlowDiskDetector disk = new SlowDiskDetector();

    LagExplainer(String name, WriteAvailability availability, LeaderTracker leaderTracker) {
        this.name = name;
        this.availability = availability;
        this.leaderTracker = leaderTracker;
    }

    SlowDiskDetector disk() {
        return disk;
    }

    Optional<Fault> diskTrouble() {
        return Optional.ofNullable(availability.refusal())
                .or(() -> disk.slowWrite().map(this::slowDisk));
    }

    private Fault slowDisk(Duration write) {
        return new Fault.Unavailable(
                new Phrase(
                                "node {name}: its disk is very slow; a write to the Raft log took"
                                        + " {millis} ms or more")
                        .with("name", name)
                        .with("millis", write.toMillis()),
                new Phrase(
                        "find out what else uses the disk, or move the data folder to a faster"
                                + " disk"));
    }

    /** Explains why the barriers of this member do not succeed in time. */
    Fault cause(LogProgress progress) {
        return diskTrouble()
                .orElseGet(() -> new Fault.Unavailable(describeLag(progress), OTHER_NODE));
    }

    private Phrase describeLag(LogProgress progress) {
        if (leaderTracker.reachableLeader().isEmpty()) {
            return new Phrase("node {name} has no leader, so its data may be out of date")
                    .with("name", name);
        }
        if (!progress.applied().wasConfirmed()) {
            return new Phrase("node {name} is catching up with the cluster").with("name", name);
        }
        Phrase lag =
                progress.isMajoritySilent()
                        ? new Phrase(
                                "node {name} has not been in sync with a majority of the nodes"
                                        + " for {seconds} s")
                        : new Phrase(
                                "node {name} is catching up with the cluster, and is {seconds} s"
                                        + " behind");
        return lag.with("name", name).with("seconds", progress.applied().lag().toSeconds());
    }
}
