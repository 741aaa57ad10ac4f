package dev.pharos.core.replication;

import dev.pharos.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The set of writes that a node has seen. Writes are numbered separately for each incarnation,
 * which is one run of a node's process from start to stop. For each incarnation, the vector stores
 * a number N, which means that the writes 1 to N were seen. It also stores the set of seen writes
 * above N.
 *
 * <p>The vector makes tombstones unnecessary: if a node has seen the write that created a
 * registration, but does not have the registration, then the node has removed it.
 *
 * <p>{@link #compact} drops an ended incarnation once all nodes have seen the same writes from it.
 * All writes of a dropped incarnation count as seen.
 *
 * <p>The vector keeps at most the newest {@value #BOOTS_MAX} incarnations per node, and at most
 * {@value #DEPARTED_MAX} nodes that have left. Not thread-safe.
 */
public final class VersionVector {
    static final int BOOTS_MAX = 64;
    static final int DEPARTED_MAX = 64;

    /**
     * A special value of {@link SeenRange#upTo} that means "everything". For example, if the range
     * of a node's third run has this value, all writes from its first three runs count as seen.
     */
    private static final long ALL = Long.MAX_VALUE;

    private final TreeMap<NodeId, NodeVersions> nodes = new TreeMap<>();

    /** The writes that have been seen from one node. */
    private static final class NodeVersions {
        private final TreeMap<Long, SeenWrites> boots = new TreeMap<>();

        /**
         * The boot number of the oldest run of the node that is still tracked. All writes from
         * earlier runs count as seen.
         */
        private long first = Long.MIN_VALUE;

        boolean isCompacted(long boot) {
            return boot < first;
        }

        void begin(long boot) {
            first = Math.max(first, boot);
            boots.headMap(first).clear();
        }

        SeenWrites of(long boot) {
            return boots.computeIfAbsent(boot, _ -> new SeenWrites());
        }

        void prune() {
            while (boots.size() > BOOTS_MAX) {
                begin(boots.firstKey() + 1);
            }
        }

        /** Returns the boot number of the node's latest run from which a write has been seen. */
        long newest() {
            return boots.isEmpty() ? first - 1 : boots.lastKey();
        }

        List<SeenRange> spans(NodeId node) {
            List<SeenRange> seenRanges = new ArrayList<>();
            if (first > Long.MIN_VALUE) {
                seenRanges.add(new SeenRange(new NodeIncarnation(node, first - 1), ALL, List.of()));
            }
            boots.forEach(
                    (boot, seen) -> seenRanges.add(seen.range(new NodeIncarnation(node, boot))));
            return seenRanges;
        }
    }

    private static final class SeenWrites {
        private long upTo;
        private final TreeSet<Long> beyond = new TreeSet<>();

        void add(long seq) {
            if (seq > upTo) {
                beyond.add(seq);
                absorbConsecutive();
            }
        }

        void merge(long otherUpTo, Iterable<Long> otherBeyond) {
            upTo = Math.max(upTo, otherUpTo);
            otherBeyond.forEach(beyond::add);
            beyond.headSet(upTo, true).clear();
            absorbConsecutive();
        }

        SeenRange range(NodeIncarnation incarnation) {
            return new SeenRange(incarnation, upTo, List.copyOf(beyond));
        }

        private void absorbConsecutive() {
            while (!beyond.isEmpty() && beyond.first() == upTo + 1) {
                upTo = beyond.removeFirst();
            }
        }
    }

    /**
     * The writes that have been seen from one run of a node's process.
     *
     * @param upTo the number up to which all writes have been seen
     * @param beyond the higher numbers that have also been seen
     */
    public record SeenRange(NodeIncarnation incarnation, long upTo, List<Long> beyond) {
        public SeenRange {
            beyond = List.copyOf(beyond);
        }
    }

    public VersionVector() {}

    public static VersionVector of(List<SeenRange> seenRanges) {
        VersionVector versions = new VersionVector();
        seenRanges.forEach(versions::merge);
        return versions;
    }

    /**
     * Returns the writes that have been seen, as one range for each run of a node's process. The
     * ranges are sorted by node and then by boot number.
     */
    public List<SeenRange> seenRanges() {
        List<SeenRange> seenRanges = new ArrayList<>();
        nodes.forEach((node, nodeVersions) -> seenRanges.addAll(nodeVersions.spans(node)));
        return seenRanges;
    }

    public VersionVector copy() {
        return of(seenRanges());
    }

    public boolean covers(WriteId id) {
        SeenWrites seenWrites = seen(id.incarnation());
        return seenWrites == null
                ? isCompacted(id.incarnation())
                : id.seq() <= seenWrites.upTo || seenWrites.beyond.contains(id.seq());
    }

    /**
     * Returns whether this vector contains every write that {@code other} contains. Old writes that
     * {@link #compact} has dropped from {@code other} are ignored.
     */
    public boolean covers(VersionVector other) {
        return other.seenRanges().stream().allMatch(this::covers);
    }

    private boolean covers(SeenRange range) {
        NodeIncarnation incarnation = range.incarnation();
        return range.upTo() == ALL
                || (upTo(incarnation) >= range.upTo()
                        && range.beyond().stream()
                                .allMatch(seq -> covers(new WriteId(incarnation, seq))));
    }

    /**
     * Returns whether both vectors contain the same writes. Old writes that {@link #compact} has
     * dropped are ignored.
     */
    public boolean hasSameWrites(VersionVector other) {
        return covers(other) && other.covers(this);
    }

    /**
     * Returns the highest number n such that the writes 1 to n from this run of a node have all
     * been seen.
     */
    public long upTo(NodeIncarnation incarnation) {
        SeenWrites seenWrites = seen(incarnation);
        if (seenWrites == null) {
            return isCompacted(incarnation) ? ALL : 0;
        }
        return seenWrites.upTo;
    }

    /**
     * Returns the boot number of the node's latest run from which a write has been seen. Returns 0
     * if no write of the node has been seen.
     */
    public long newestBoot(NodeId node) {
        NodeVersions nodeVersions = nodes.get(node);
        return nodeVersions == null ? 0 : nodeVersions.newest();
    }

    public void add(WriteId id) {
        if (!isCompacted(id.incarnation())) {
            NodeVersions nodeVersions = of(id.incarnation().node());
            nodeVersions.of(id.incarnation().boot()).add(id.seq());
            nodeVersions.prune();
        }
    }

    /** Adds all writes that {@code other} contains. */
    public void merge(VersionVector other) {
        other.seenRanges().forEach(this::merge);
    }

    private void merge(SeenRange seenRange) {
        NodeVersions nodeVersions = of(seenRange.incarnation().node());
        long boot = seenRange.incarnation().boot();
        if (seenRange.upTo() == ALL) {
            nodeVersions.begin(boot + 1);
        } else if (!nodeVersions.isCompacted(boot)) {
            nodeVersions.of(boot).merge(seenRange.upTo(), seenRange.beyond());
            nodeVersions.prune();
        }
    }

    /**
     * Saves memory by dropping the counters that will no longer change. These are the counters for
     * a node's past runs, and all counters of nodes that have left the cluster.
     *
     * <p>All writes of a dropped run count as seen, so a late write from that run would be ignored.
     * For this reason, a counter is dropped only when all nodes have seen the same writes from its
     * run.
     *
     * @param known the nodes that are still in the cluster
     * @param others the version vectors of the other nodes
     */
    void compact(Set<NodeId> known, List<VersionVector> others) {
        nodes.forEach(
                (node, nodeVersions) -> {
                    long end =
                            known.contains(node)
                                    ? nodeVersions.newest()
                                    : nodeVersions.newest() + 1;
                    if (others.stream().allMatch(other -> agreesBefore(other, node, end))) {
                        nodeVersions.begin(end);
                    }
                });
        List<NodeId> departed =
                nodes.entrySet().stream()
                        .filter(one -> !known.contains(one.getKey()))
                        .filter(one -> one.getValue().boots.isEmpty())
                        .map(Map.Entry::getKey)
                        .toList();
        departed.stream().limit(Math.max(0, departed.size() - DEPARTED_MAX)).forEach(nodes::remove);
    }

    /**
     * Returns a vector with only the writes that {@code node} made in its runs before the run
     * number {@code boot}.
     */
    private VersionVector before(NodeId node, long boot) {
        NodeVersions nodeVersions = nodes.getOrDefault(node, new NodeVersions());
        return of(
                nodeVersions.spans(node).stream()
                        .filter(seenRange -> seenRange.incarnation().boot() < boot)
                        .toList());
    }

    private NodeVersions of(NodeId node) {
        return nodes.computeIfAbsent(node, _ -> new NodeVersions());
    }

    private @Nullable SeenWrites seen(NodeIncarnation incarnation) {
        NodeVersions nodeVersions = nodes.get(incarnation.node());
        return nodeVersions == null ? null : nodeVersions.boots.get(incarnation.boot());
    }

    /**
     * Returns whether {@link #compact} has dropped the write counter for this run of a node. All
     * writes from such a run count as seen.
     */
    boolean isCompacted(NodeIncarnation incarnation) {
        NodeVersions nodeVersions = nodes.get(incarnation.node());
        return nodeVersions != null && nodeVersions.isCompacted(incarnation.boot());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof VersionVector versions
                && seenRanges().equals(versions.seenRanges());
    }

    @Override
    public int hashCode() {
        return seenRanges().hashCode();
    }

    @Override
    public String toString() {
        return seenRanges().toString();
    }

    private boolean agreesBefore(VersionVector other, NodeId node, long boot) {
        return covers(other.before(node, boot)) && other.covers(before(node, boot));
    }
}
