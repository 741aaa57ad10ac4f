package dev.pharos.server.cluster.agreement;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.agreement.StoreRule.Match;
import dev.pharos.server.cluster.agreement.StoreRule.Other;
import dev.pharos.server.cluster.agreement.StoreRule.Verdict;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.SeedStatus;
import dev.pharos.server.cluster.report.StoreMark;
import dev.pharos.server.cluster.report.StoreMark.Standing;
import dev.pharos.server.cluster.report.StoreReport;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.Findings.Finding;
import dev.pharos.server.spi.store.ClusterStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node may use its configuration store (the data folder or a database). It
 * applies the {@link StoreRule} to the status reports of the other members, and remembers the
 * result. A node must use the same store as the cluster. With a different store, the node would
 * tell clients that their configurations are gone.
 *
 * <p>A node that uses its data folder decides in each periodic membership check. A node that uses a
 * database decides when the storage calls {@link #compare}. Thread-safe.
 */
public final class StoreAgreement implements ClusterStore {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");

    /** How long a starting node waits for the status reports of the reachable members. */
    private static final long REPORTS_TIMEOUT_MILLIS = 3_000;

    /**
     * How long members may still be connected to different database servers after a database
     * failover.
     */
    private static final long FAILOVER_MILLIS = 5_000;

    private static final Fault.Unavailable UNCHECKED =
            new Fault.Unavailable(
                    new Phrase(
                            "this node is waiting for another member to report where it stores"
                                    + " configurations. All members must use the same storage:"
                                    + " either a database or the data folder"),
                    new Phrase("try again in a moment, or use another node"));

    private final NodeRuntime runtime;
    private final String address;
    private final MarkWriter writer;
    private final boolean needsImport;
    private volatile Supplier<Progress> progress = () -> Progress.NONE;
    private volatile Optional<ClusterObservation> observation = Optional.empty();
    private volatile StoreMark mark;

    /**
     * The reason why this node may use its configuration store, such as {@code CONFIRMED}. Empty
     * while this node must not use the store.
     */
    private volatile Optional<Standing> granted;

    private volatile Optional<Finding> refused = Optional.empty();
    private volatile List<Finding> differences = List.of();
    private volatile long decidedMillis;
    private volatile boolean hasReports;
    private volatile boolean isReplacingDatabase;
    private OptionalLong firstRoundMillis = OptionalLong.empty();
    private OptionalLong outvotedSinceMillis = OptionalLong.empty();
    private boolean hasWriteFailed;

    /** Saves the {@link StoreMark}, which records the configuration store that this node uses. */
    public interface MarkWriter {
        /**
         * Records which configuration store this node uses, and blocks until the record is safely
         * on disk.
         */
        void write(StoreMark mark) throws IOException;
    }

    /**
     * Creates the instance for a node that is starting.
     *
     * @param address the address of the configuration store in this node's settings, in the format
     *     of {@link StoreMark}
     * @param last the configuration store that this node used last
     */
    public StoreAgreement(NodeRuntime runtime, String address, StoreMark last, MarkWriter writer) {
        this.runtime = runtime;
        this.address = address;
        this.writer = writer;
        this.mark = last;
        this.needsImport = last.needsImport();
        boolean wasInUse = last.isConfirmed() || last.standing() == Standing.ASSUMED;
        this.granted =
                Optional.of(last.standing())
                        .filter(_ -> wasInUse && last.address().equals(address));
    }

    /** Returns whether the data folder may have configurations that are not in the database yet. */
    public boolean needsImport() {
        return needsImport;
    }

    /**
     * Returns whether this node is configured to store configurations in its data folder instead of
     * a database.
     */
    public boolean isFolder() {
        return address.equals(StoreMark.FOLDER);
    }

    @Override
    public boolean canDecide() {
        return hasReports || isConfirmed();
    }

    private boolean isConfirmed() {
        StoreMark now = mark;
        return now.isConfirmed() && now.address().equals(address);
    }

    @Override
    public Optional<Fault.Unavailable> refusal() {
        return granted.isPresent() ? Optional.empty() : mismatch().or(() -> Optional.of(UNCHECKED));
    }

    /**
     * Returns the error for clients if this node knows that its store is not the cluster's store.
     */
    public Optional<Fault.Unavailable> mismatch() {
        return refused.map(
                finding -> new Fault.Unavailable(finding.causeText(), finding.remedyText()));
    }

    @Override
    public boolean isWaiting() {
        return granted.isEmpty() && refused.isEmpty();
    }

    @Override
    public boolean isReplacingDatabase() {
        return isReplacingDatabase;
    }

    @Override
    public void watch(Supplier<Progress> source) {
        progress = source;
    }

    /**
     * Processes the latest status reports of the members. May block while it writes the {@link
     * StoreMark} to disk.
     */
    synchronized void observe(ClusterObservation now) {
        if (firstRoundMillis.isEmpty()) {
            firstRoundMillis = OptionalLong.of(runtime.steadyMillis());
        }
        observation = Optional.of(now);
        hasReports |=
                now.isComplete()
                        || runtime.steadyMillis() - firstRoundMillis.getAsLong()
                                > REPORTS_TIMEOUT_MILLIS;
        if (isFolder()) {
            compare(_ -> false);
        }
        if (isFolder() || progress.get().isLoaded()) {
            granted.ifPresent(standing -> save(new StoreMark(standing, address)));
        }
    }

    @Override
    public <E extends Exception> void compare(Database<E> database) throws E {
        Optional<ClusterObservation> now = observation;
        if (now.isEmpty() || !canDecide()) {
            return;
        }
        List<Other> others = new ArrayList<>();
        for (SeedStatus seed : now.get().reportingOthers()) {
            if (seed.details().isPresent()) {
                StoreReport store = seed.details().orElseThrow().store();
                Match match = match(store, database);
                others.add(new Other(seed.id().orElseThrow(), seed.seed().address(), store, match));
            }
        }
        decide(now.get(), others);
    }

    private <E extends Exception> Match match(StoreReport other, Database<E> database) throws E {
        if (!other.mark().isConfirmed()) {
            return Match.UNKNOWN;
        }
        if (isFolder() || other.mark().isFolder()) {
            return isFolder() == other.mark().isFolder() ? Match.SAME : Match.DIFFERENT;
        }
        long id = other.position().databaseId();
        if (id == 0) {
            return other.mark().address().equals(address) ? Match.SAME : Match.UNKNOWN;
        }
        if (!other.isLive() && isConfirmed()) {
            // The other member cannot write to its database, so the cluster may have stopped using
            // that database. Ignore the report, because this node's own store is already confirmed.
            return Match.UNKNOWN;
        }
        return database.contains(other.isLive() ? other.position() : Position.start(id))
                ? Match.SAME
                : Match.DIFFERENT;
    }

    private synchronized void decide(ClusterObservation now, List<Other> others) {
        boolean hasCopy = progress.get().position().databaseId() != 0;
        StoreRule rule =
                new StoreRule(now.self().id(), address, mark, hasCopy, now.own().voters(), others);
        Verdict verdict = rule.decide();
        // Remember that an operator is replacing a lost database with this node's new database.
        // StoreRule sees this only while some members still use the lost database. Clear the flag
        // once the cluster is known to use the new database.
        isReplacingDatabase =
                (isReplacingDatabase || rule.isReplacingLostDatabase())
                        && !rule.hasMemberWithSameStore()
                        && !rule.isConfirmed();
        if (!(verdict instanceof Verdict.Refuse)) {
            outvotedSinceMillis = OptionalLong.empty();
        }
        switch (verdict) {
            case Verdict.Use(Standing standing) -> {
                // After this node has rejected its store, it accepts the store again only if
                // another member reports the same store. Otherwise this node would start to use the
                // wrong store whenever all other members are down.
                if (refused.isEmpty() || rule.hasMemberWithSameStore()) {
                    granted = Optional.of(standing);
                    refused = Optional.empty();
                }
            }
            case Verdict.Refuse(String clusterAddress) -> {
                if (!rule.isConfirmed() || hasOutlastedFailover()) {
                    refuse(StoreFindings.refused(now.ownAddress(), address, clusterAddress));
                }
            }
            case Verdict.Wait _ -> {}
        }
        differences =
                granted.isPresent() ? StoreFindings.between(now.ownAddress(), rule) : List.of();
        decidedMillis = runtime.steadyMillis();
    }

    private boolean hasOutlastedFailover() {
        if (outvotedSinceMillis.isEmpty()) {
            outvotedSinceMillis = OptionalLong.of(runtime.steadyMillis());
        }
        return runtime.steadyMillis() - outvotedSinceMillis.getAsLong() >= FAILOVER_MILLIS;
    }

    private void refuse(Finding finding) {
        refused = Optional.of(finding);
        granted = Optional.empty();
        if (mark.standing() != Standing.NONE && mark.address().equals(address)) {
            save(new StoreMark(Standing.REVOKED, address));
        }
    }

    /**
     * Records which configuration store this node uses, in memory and on disk. If the write fails,
     * for example on a full disk, the node continues with the value in memory. The next periodic
     * membership check retries the write.
     */
    private void save(StoreMark next) {
        if (next.equals(mark) && !hasWriteFailed) {
            return;
        }
        mark = next;
        try {
            writer.write(next);
            hasWriteFailed = false;
        } catch (IOException e) {
            if (!hasWriteFailed) {
                LOG.warn(
                        "cannot record whether this node keeps its configurations in a database or"
                                + " in the data folder; the node will retry: {}",
                        e.toString());
            }
            hasWriteFailed = true;
        }
    }

    /**
     * Returns the description of this node's configuration store, which is sent to the other
     * members.
     */
    StoreReport report() {
        StoreMark now = mark;
        Progress followed = progress.get();
        return new StoreReport(
                now.address().equals(address) ? now : new StoreMark(Standing.NONE, address),
                refused.isPresent(),
                followed.position(),
                followed.isLive());
    }

    /**
     * Returns the warnings for the operator about members that use different configuration stores.
     */
    List<Finding> findings(ClusterObservation now) {
        List<Finding> all = new ArrayList<>(refused.stream().toList());
        if (runtime.steadyMillis() - decidedMillis < FAILOVER_MILLIS) {
            all.addAll(differences);
        }
        all.addAll(StoreFindings.refusedOthers(now));
        return all;
    }
}
