package dev.pharos.server.cluster.agreement;

import dev.pharos.core.model.Fault;
import dev.pharos.server.cluster.agreement.StoreRule.Match;
import dev.pharos.server.cluster.agreement.StoreRule.Other;
import dev.pharos.server.cluster.agreement.StoreRule.Verdict;
import dev.pharos.server.cluster.report.ClusterObservation;
import dev.pharos.server.cluster.report.NodeDetails;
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
 * Applies the {@link StoreRule} to the reports of the other members, and remembers the result. A
 * node whose store is not the cluster's store would tell clients that their configurations are
 * gone, so it must not use that store.
 *
 * <p>A node on its data folder decides in each round of the membership. A node with a database
 * decides when the MySQL storage calls {@link #compare}. Thread: any.
 */
public final class StoreAgreement implements ClusterStore {
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.cluster");

    /** How long a starting node waits for the reports of the members that it reaches. */
    private static final long REPORTS_TIMEOUT_MILLIS = 3_000;

    /** After a failover of the database, members can see different servers for about this long. */
    private static final long FAILOVER_MILLIS = 5_000;

    private static final Fault.Unavailable UNCHECKED =
            new Fault.Unavailable(
                    "no other member has confirmed yet that this node uses the cluster's store",
                    "try again in a moment, or use another node");

    private final NodeRuntime runtime;
    private final String address;
    private final MarkWriter writer;
    private final boolean needsImport;
    private volatile Supplier<Progress> progress = () -> Progress.NONE;
    private volatile Optional<ClusterObservation> observation = Optional.empty();
    private volatile StoreMark mark;

    /** The standing with which this node uses its store; absent while it must not use it. */
    private volatile Optional<Standing> granted;

    private volatile Optional<Finding> refused = Optional.empty();
    private volatile List<Finding> differences = List.of();
    private volatile long decidedMillis;
    private volatile boolean hasReports;
    private volatile boolean isReplacingDatabase;
    private OptionalLong firstRoundMillis = OptionalLong.empty();
    private OptionalLong outvotedSinceMillis = OptionalLong.empty();
    private boolean hasWriteFailed;

    /** Saves the mark of this node. */
    public interface MarkWriter {
        /** Durable on return. Blocks. */
        void write(StoreMark mark) throws IOException;
    }

    /**
     * Creates the agreement of a node that is starting.
     *
     * @param address the store that the settings name, as in {@link StoreMark}
     * @param last the store that this node has last used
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

    /** Returns whether the data folder may have configurations that the database lacks. */
    public boolean needsImport() {
        return needsImport;
    }

    /** Returns whether the settings name no database. */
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

    /** Returns the refusal if this node knows that its store is not the cluster's store. */
    public Optional<Fault.Unavailable> mismatch() {
        return refused.map(finding -> new Fault.Unavailable(finding.cause(), finding.remedy()));
    }

    @Override
    public boolean isReplacingDatabase() {
        return isReplacingDatabase;
    }

    @Override
    public void watch(Supplier<Progress> source) {
        progress = source;
    }

    /** Takes the reports of a round of the membership. May block to write the mark. */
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
            Optional<StoreReport> store = seed.details().map(NodeDetails::store);
            Match match = store.isPresent() ? match(store.get(), database) : Match.UNKNOWN;
            others.add(new Other(seed.id().orElseThrow(), seed.seed().address(), store, match));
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
            return Match.UNKNOWN; // the database may have been replaced for all members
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
        // The flag stays set when the members with the old database stop reporting.
        isReplacingDatabase =
                (isReplacingDatabase || rule.isReplacingLostDatabase())
                        && !rule.hasMemberWithSameStore()
                        && !rule.isConfirmed();
        if (!(verdict instanceof Verdict.Refuse)) {
            outvotedSinceMillis = OptionalLong.empty();
        }
        switch (verdict) {
            case Verdict.Use(Standing standing) -> {
                // A refusal ends only when another member reports the same store. It does not end
                // because the members that use another store are down.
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

    /** A node whose disk is full goes on with the new mark, and writes it in a later round. */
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
                LOG.warn("cannot note which store this node uses, will retry: {}", e.toString());
            }
            hasWriteFailed = true;
        }
    }

    /** Returns what this node tells the other members. */
    StoreReport report() {
        StoreMark now = mark;
        Progress followed = progress.get();
        return new StoreReport(
                now.address().equals(address) ? now : new StoreMark(Standing.NONE, address),
                refused.isPresent(),
                followed.position(),
                followed.isLive());
    }

    /** Returns the findings about the stores of this node and of the other members. */
    List<Finding> findings(ClusterObservation now) {
        List<Finding> all = new ArrayList<>(refused.stream().toList());
        if (runtime.steadyMillis() - decidedMillis < FAILOVER_MILLIS) {
            all.addAll(differences);
        }
        all.addAll(StoreFindings.refusedOthers(now));
        return all;
    }
}
