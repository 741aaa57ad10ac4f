package dev.pharos.server.folder;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.raft.DiskSpaceGuard;
import dev.pharos.server.cluster.raft.SlowDiskDetector;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.cluster.MemberHealth;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.FindingWatch;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Detects problems with the disk of the data folder, and other reasons why writes are refused. */
public final class DiskCheck {
    private static final int MEGA = 20;

    /**
     * A disk counts as nearly full if it has less than this many free bytes, and also less than a
     * tenth of its size free.
     */
    private static final long PLENTY_BYTES = 1L << 30;

    /**
     * A problem is reported to the operator only after this many checks in a row have seen it. So
     * short disk stalls are not reported.
     */
    private static final int LASTING_CHECKS = 2;

    private final Path folder;
    private final WriteTimer writes;
    private final Supplier<Optional<Fault>> refusal;
    private final Optional<MemberHealth> health;
    private final SlowDiskDetector speed = new SlowDiskDetector();

    public DiskCheck(
            Path folder,
            WriteTimer writes,
            Supplier<Optional<Fault>> refusal,
            Optional<MemberHealth> health) {
        this.folder = folder;
        this.writes = writes;
        this.refusal = refusal;
        this.health = health;
    }

    /** Starts the periodic checks for a running node, which may be standalone or in a cluster. */
    public FindingWatch watch(NodeRuntime runtime, Findings findings) {
        return FindingWatch.start(runtime, findings, LASTING_CHECKS, this::run);
    }

    /**
     * Returns the problem to report if the disk is full or nearly full. The folder does not have to
     * exist yet.
     */
    public static Optional<Finding> space(Path folder) {
        File disk = DataFolder.nearestExisting(folder).toFile();
        long total = disk.getTotalSpace(); // This is 0 if the size is unknown.
        long free = disk.getUsableSpace();
        long low = Math.min(PLENTY_BYTES, total / 10);
        if (total > 0 && free < DiskSpaceGuard.SPARE_BYTES) {
            return Optional.of(FindingKind.DISK_FULL.at(folder));
        }
        return free < low
                ? Optional.of(
                        FindingKind.DISK_NEARLY_FULL
                                .at(folder)
                                .with("size", Math.ceilDiv(low, 1 << MEGA)))
                : Optional.empty();
    }

    List<Finding> run() {
        speed.sample(writes.latest());
        // Prefer the result of the cluster member, which samples its disk more often than this
        // check.
        Optional<Duration> slowWrite = health.flatMap(MemberHealth::slowWrite).or(speed::slowWrite);
        List<Finding> all = new ArrayList<>();
        space(folder).ifPresent(all::add);
        writes.failure()
                .map(ForeignText::of)
                .ifPresent(
                        cause -> all.add(FindingKind.DISK_FAILED.at(folder).with("reason", cause)));
        // Do not report refused writes if the disk is slow, because disk-slow explains them.
        boolean isExplained =
                slowWrite.isPresent()
                        || speed.hasSeenSlowWrites()
                        || all.stream().anyMatch(one -> one.kind() != FindingKind.DISK_NEARLY_FULL);
        if (!isExplained) {
            Phrase place = new Phrase("this node");
            refusal.get()
                    .filter(_ -> !isOnlyCatchingUp())
                    .map(one -> FindingKind.WRITES_REFUSED.at(place).with("reason", one.phrase()))
                    .ifPresent(all::add);
        }
        slowWrite.ifPresent(
                write ->
                        all.add(FindingKind.DISK_SLOW.at(folder).with("millis", write.toMillis())));
        return all;
    }

    /**
     * Returns whether writes are refused only because the node is catching up with the cluster.
     * This state is not reported as a problem, because it occurs at every start and ends by itself.
     */
    private boolean isOnlyCatchingUp() {
        return health.filter(
                        member -> member.whyLagging().isPresent() && member.diskTrouble().isEmpty())
                .isPresent();
    }
}
