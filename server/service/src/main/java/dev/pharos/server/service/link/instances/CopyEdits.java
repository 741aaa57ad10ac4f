package dev.pharos.server.service.link.instances;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.WrittenValues;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the edits that operators make to the copies of one service on one side. Thread-safe.
 *
 * <p>A new weight or enabled state is forwarded to the original. Any other edit is undone. A server
 * stores an edit as an override, which hides what the link registers later. So the link replaces
 * that override with the values of the original.
 *
 * <p>A list can lag behind the writes of the link. So a value counts as an edit only if three
 * things are true: the listed value has changed, the link has not written it, and a second read
 * confirms it. On the other side, {@link WrittenValues} also shows what other nodes have written.
 *
 * <p>An edit from before this run of the link is forwarded if it was stored together with the
 * values that it has replaced, and if the original still has these values.
 */
final class CopyEdits {
    static final long NEVER = Long.MAX_VALUE;

    private static final long AT_ONCE = Long.MIN_VALUE;
    private static final long CONFIRM_MILLIS = 500;

    /** How long a forwarded edit may take to come back as a change of the original. */
    private static final long ROUND_TRIP_MILLIS = 5_000;

    /** How long a list may show a value that the link has already replaced. */
    private static final long LAG_MILLIS = 10_000;

    /** How long the status names an edit that was undone. */
    private static final long REPORT_MILLIS = 600_000;

    private static final Logger LOG = LoggerFactory.getLogger(CopyEdits.class);

    /** Changes the instance at an address on one side. Blocks. */
    interface Editor {
        void edit(Instance.Address address, InstanceOverride edit) throws IOException;
    }

    /** Makes one side list a copy as the link has registered it. Blocks. */
    interface Restorer {
        void restore(Instance copy) throws IOException;
    }

    /** Says whether another node may be writing outdated copies to the same side. */
    enum Rival {
        NONE,
        /** Another node may write, but an override hides its registrations. */
        HIDDEN_BY_OVERRIDES,
        POSSIBLE
    }

    /** What is known about the copy at one address. */
    private static final class Copy {
        /** The values that the link has written, and that no list has shown yet. */
        final List<Instance> unseen = new ArrayList<>(0);

        Instance wanted;
        @Nullable Instance shown;
        boolean isWanted;
        boolean isListed;

        /** Whether {@link #shown} has a value that the link has not written. */
        boolean isForeign;

        boolean hasOverride;

        /** Whether the copy existed before this node began to run the link. */
        boolean isInherited;

        /**
         * Whether the copy has an edit from before that time, which the link leaves alone. The edit
         * may belong to an earlier instance or be outdated, but undoing it could put the instance
         * online.
         */
        boolean isKept;

        /** Whether an earlier run of the link may have left an edit of this copy. */
        boolean mayHaveEdit;

        /** When the link stops waiting for the list to show its probe. */
        long probeEndMillis = NEVER;

        /** Whether the override may still hold the metadata that a console has sent back. */
        boolean needsCleaning;

        InstanceOverride pending = InstanceOverride.NONE;
        Phrase refusal = Phrase.EMPTY;
        long writtenMillis;

        /** The values that were listed before the last write of the link. */
        @Nullable Instance replaced;

        long confirmMillis = NEVER;
        long actMillis = NEVER;

        Copy(Instance wanted) {
            this.wanted = wanted;
        }

        boolean isPending() {
            return !pending.equals(InstanceOverride.NONE);
        }

        boolean isProbing(long nowMillis) {
            return shown == null && probeEndMillis != NEVER && nowMillis < probeEndMillis;
        }

        boolean differs() {
            return shown != null && !isSame(shown, wanted);
        }

        /** Returns when the link must read the list again for this copy. */
        long dueMillis() {
            if (!isListed) {
                return NEVER;
            }
            return confirmMillis == NEVER
                            && (isPending() || needsCleaning || (differs() && !isKept))
                    ? actMillis
                    : confirmMillis;
        }

        boolean isDue(long readMillis) {
            return confirmMillis == NEVER && dueMillis() <= readMillis;
        }
    }

    private final NodeRuntime runtime;
    private final ServiceName service;

    /** The time that this side normally needs to list what the link has written. */
    private final long settleMillis;

    private final Map<Instance.Address, Copy> copies = new HashMap<>();
    private final Map<Instance.Address, Long> undoneMillis = new HashMap<>();
    private long readMillis = AT_ONCE;

    /** The addresses whose copies in the next observation are older than this run of the link. */
    private final Set<Instance.Address> inherited = new HashSet<>();

    /** Whether this run has just replaced an earlier run, whose originals may still return. */
    private final BooleanSupplier isResuming;

    /**
     * The addresses that have had a copy in that time. A further copy belongs to a new instance.
     */
    private final Set<Instance.Address> resumed = new HashSet<>();

    private Rival rival = Rival.NONE;
    private boolean needsProbes;

    private CopyEdits(
            NodeRuntime runtime,
            ServiceName service,
            long settleMillis,
            BooleanSupplier isResuming) {
        this.isResuming = isResuming;
        this.runtime = runtime;
        this.service = service;
        this.settleMillis = settleMillis;
    }

    /** Watches the copies in this cluster, which lists each write at once. */
    static CopyEdits here(NodeRuntime runtime, ServiceName service, BooleanSupplier isResuming) {
        return new CopyEdits(runtime, service, 0, isResuming);
    }

    /** Watches the copies on the other side. */
    static CopyEdits there(NodeRuntime runtime, ServiceName service, BooleanSupplier isResuming) {
        return new CopyEdits(runtime, service, LinkedService.LISTING_MILLIS, isResuming);
    }

    /** Names copies of an earlier run of the link. Call this before the first observation. */
    synchronized void inherit(Set<Instance.Address> addresses) {
        inherited.addAll(addresses);
    }

    synchronized void setRival(Rival now) {
        rival = now;
    }

    /**
     * Sets whether a list can combine the entry of a new copy with the edit of an earlier instance.
     */
    synchronized void setNeedsProbes(boolean now) {
        needsProbes = now;
    }

    /** Returns the copies as the link must register them now. See {@link WrittenValues#asProbe}. */
    synchronized List<Instance> withProbes(List<Instance> wanted) {
        long nowMillis = runtime.steadyMillis();
        List<Instance> all = new ArrayList<>(wanted.size());
        for (Instance one : wanted) {
            Copy copy = copies.get(one.address());
            all.add(copy != null && copy.isProbing(nowMillis) ? WrittenValues.asProbe(one) : one);
        }
        return all;
    }

    private static boolean isOnline(Instance instance) {
        return instance.enabled() && instance.weight() > 0;
    }

    private static boolean isSame(Instance one, Instance other) {
        return hasSameCalls(one, other)
                && (one.metadata().equals(other.metadata())
                        || WrittenValues.otherMetadata(one)
                                .equals(WrittenValues.otherMetadata(other)));
    }

    private static boolean hasSameCalls(Instance one, Instance other) {
        return one.weight() == other.weight() && one.enabled() == other.enabled();
    }

    /**
     * Forgets all other copies and their waiting edits, so that no edit reaches a later instance at
     * the same address.
     */
    synchronized void keepCopiesOf(Collection<Instance> kept) {
        Set<Instance.Address> addresses = CopyRules.addresses(kept);
        copies.forEach(
                (address, copy) -> {
                    if (copy.isPending() && !addresses.contains(address)) {
                        LOG.warn(
                                "the link has dropped the edit of the copy {}, because it no longer"
                                        + " copies that instance",
                                LinkProblem.nameOf(service, address));
                    }
                });
        copies.keySet().retainAll(addresses);
    }

    /**
     * Compares the copies that the link has written with the same copies after any edits.
     *
     * @param freshMillis the start time of the last full read of the list. A push does not count.
     */
    synchronized void observe(
            Collection<Instance> written, List<Instance> listed, long freshMillis) {
        long nowMillis = runtime.steadyMillis();
        readMillis = freshMillis;
        Map<Instance.Address, List<Instance>> byAddress =
                listed.stream().collect(Collectors.groupingBy(Instance::address));
        copies.values().forEach(copy -> copy.isWanted = false);
        for (Instance wanted : written) {
            Copy copy = copies.computeIfAbsent(wanted.address(), _ -> newCopy(wanted));
            copy.isInherited |= inherited.contains(wanted.address());
            recordWrite(copy, wanted, nowMillis);
            // While two connections of the link overlap, Nacos can list an address twice.
            List<Instance> entries = byAddress.getOrDefault(wanted.address(), List.of());
            if (entries.isEmpty()
                    && copy.isListed
                    && copy.shown != null
                    && !copy.shown.ephemeral()) {
                reportUndone(wanted.address());
            }
            copy.isListed = entries.size() == 1;
            if (copy.isListed) {
                recordListed(copy, entries.getFirst(), nowMillis);
            }
        }
        if (!isResuming.getAsBoolean()) {
            resumed.clear();
        }
        inherited.clear();
        // While the other side is unreachable, a copy expires, but its edit must still arrive.
        copies.values().removeIf(copy -> !copy.isWanted && !copy.isPending());
        copies.values().forEach(copy -> copy.isListed &= copy.isWanted);
    }

    private Copy newCopy(Instance wanted) {
        Copy copy = new Copy(wanted);
        copy.mayHaveEdit =
                (isResuming.getAsBoolean() && resumed.add(wanted.address()))
                        || inherited.contains(wanted.address());
        return copy;
    }

    private void recordWrite(Copy copy, Instance wanted, long nowMillis) {
        if (copy.actMillis == NEVER || !isSame(wanted, copy.wanted)) {
            if (copy.shown == null || !copy.unseen.isEmpty() || !isSame(wanted, copy.shown)) {
                copy.unseen.add(wanted);
            }
            copy.writtenMillis = nowMillis;
            // A write without a fresh read can overwrite an edit that the link has not seen yet.
            // So the link writes at once only if an override may hide the new values.
            boolean isShown = copy.shown != null && hasSameCalls(copy.shown, wanted);
            boolean isHidden = copy.hasOverride && (copy.needsCleaning || !isShown);
            copy.actMillis = isHidden ? AT_ONCE : nowMillis + settleMillis;
        }
        copy.isKept &= hasSameCalls(wanted, copy.wanted);
        copy.wanted = wanted;
        copy.isWanted = true;
    }

    private void recordListed(Copy copy, Instance listed, long nowMillis) {
        Instance before = copy.shown;
        int position = copy.unseen.stream().map(one -> isSame(one, listed)).toList().indexOf(true);
        InstanceOverride earlier =
                before == null ? earlierEdit(copy, listed) : InstanceOverride.NONE;
        if (!earlier.equals(InstanceOverride.NONE)) {
            if (!needsProbes || WrittenValues.isProbe(listed)) {
                // Without overrides, the registration of this run may still replace the edit.
                if (needsProbes || settleMillis == 0) {
                    copy.unseen.clear();
                }
                copy.shown = listed;
                recordEdit(copy, earlier);
                return;
            }
            copy.probeEndMillis = Math.min(copy.probeEndMillis, nowMillis + LAG_MILLIS);
            if (copy.isProbing(nowMillis)) {
                return;
            }
        }
        if (before != null && isSame(before, listed)) {
            if (nowMillis - copy.writtenMillis > LAG_MILLIS && !copy.differs()) {
                copy.unseen.clear();
            }
        } else if (before == null || position >= 0) {
            copy.unseen.subList(0, position + 1).clear();
            copy.isForeign = position < 0;
            copy.isKept =
                    copy.isInherited
                            && copy.isForeign
                            && isOnline(copy.wanted)
                            && !hasSameCalls(copy.wanted, listed)
                            && !hasSameCalls(WrittenValues.of(listed).orElse(copy.wanted), listed);
            copy.hasOverride |= copy.isKept;
            copy.replaced = before;
        } else if (readMillis >= copy.confirmMillis) {
            recordEdit(copy, before, listed);
        } else {
            // Behind a load balancer, a read can reach a node that still has the replaced values.
            boolean mayLag = copy.replaced != null && isSame(copy.replaced, listed);
            long dueMillis =
                    Math.max(
                            nowMillis + CONFIRM_MILLIS,
                            mayLag ? copy.writtenMillis + 2 * settleMillis : AT_ONCE);
            copy.confirmMillis = Math.min(copy.confirmMillis, dueMillis);
            return;
        }
        copy.shown = listed;
        copy.confirmMillis = NEVER;
    }

    /** Returns the edit that an earlier run seems to have left in the first listing of a copy. */
    private static InstanceOverride earlierEdit(Copy copy, Instance listed) {
        Instance written = copy.mayHaveEdit ? WrittenValues.of(listed).orElse(listed) : listed;
        boolean hasNewState =
                listed.enabled() != written.enabled() && written.enabled() == copy.wanted.enabled();
        boolean hasNewWeight =
                listed.weight() != written.weight() && written.weight() == copy.wanted.weight();
        return new InstanceOverride(
                hasNewState ? Optional.of(listed.enabled()) : Optional.empty(),
                hasNewWeight ? Optional.of(listed.weight()) : Optional.empty(),
                new TreeMap<>());
    }

    /** Returns the values of a listed copy that some node of this cluster may have written. */
    private Optional<Instance> writtenByANode(Copy copy, Instance listed) {
        // A console can send back an entry that it has read before an earlier edit.
        if (copy.hasOverride && rival != Rival.POSSIBLE) {
            return Optional.empty();
        }
        // The nodes of release 0.5.0 write no entry.
        return WrittenValues.of(listed)
                .or(() -> Optional.of(listed).filter(_ -> rival != Rival.NONE));
    }

    /** Returns the value of one field that the link must forward after the list has changed. */
    private <T> Optional<T> toForward(
            Copy copy,
            Instance before,
            Instance listed,
            Function<Instance, T> field,
            Optional<T> pending) {
        T value = field.apply(listed);
        if (Stream.concat(Stream.of(before), copy.unseen.stream())
                .map(field)
                .anyMatch(value::equals)) {
            return pending;
        }
        return writtenByANode(copy, listed).map(field).filter(value::equals).isPresent()
                ? Optional.empty()
                : Optional.of(value);
    }

    private void recordEdit(Copy copy, Instance before, Instance listed) {
        recordEdit(
                copy,
                new InstanceOverride(
                        toForward(copy, before, listed, Instance::enabled, copy.pending.enabled()),
                        toForward(copy, before, listed, Instance::weight, copy.pending.weight()),
                        new TreeMap<>()));
    }

    private static void recordEdit(Copy copy, InstanceOverride edit) {
        copy.pending = edit;
        copy.isKept = false;
        copy.isForeign = true;
        copy.hasOverride |= copy.isPending();
        copy.needsCleaning = true;
        copy.actMillis = AT_ONCE;
    }

    /** Returns whether the list must be read and observed again now. */
    synchronized boolean isDue(long nowMillis) {
        return copies.values().stream()
                .anyMatch(
                        copy ->
                                copy.dueMillis() <= nowMillis
                                        || (copy.isListed && copy.shown == null)
                                        || copy.isProbing(nowMillis));
    }

    /**
     * Returns whether a new copy is offline and has not been listed yet. No push shows such a copy.
     */
    synchronized boolean awaitsOfflineCopy(long nowMillis) {
        return copies.values().stream()
                .anyMatch(
                        copy ->
                                copy.shown == null
                                        && !copy.wanted.enabled()
                                        && nowMillis - copy.writtenMillis < settleMillis);
    }

    private synchronized List<Copy> due(boolean isPending) {
        return copies.values().stream()
                .filter(copy -> copy.isPending() == isPending && copy.isDue(readMillis))
                .toList();
    }

    /** Sends the confirmed edits to the originals. A failed edit stays, and is sent again later. */
    void forward(Editor originals) {
        for (Copy copy : due(true)) {
            InstanceOverride edit;
            Instance.Address address;
            synchronized (this) {
                edit = copy.pending;
                address = copy.wanted.address();
                copy.actMillis = runtime.steadyMillis() + ROUND_TRIP_MILLIS;
            }
            Phrase refusal = Phrase.EMPTY;
            try {
                originals.edit(address, edit);
                LOG.info(
                        "the link has forwarded the edit of a copy to its original: {}",
                        LinkProblem.nameOf(service, address));
            } catch (IOException e) {
                refusal = Phrase.messageOf(e);
            }
            synchronized (this) {
                copy.refusal = refusal;
                if (refusal.isEmpty() && copy.pending.equals(edit)) {
                    copy.pending = InstanceOverride.NONE;
                }
            }
        }
    }

    /** Gives the copies the values of their originals again, unless an edit is still on its way. */
    void restore(Restorer side) {
        for (Copy copy : due(false)) {
            Instance wanted;
            synchronized (this) {
                wanted = copy.wanted;
                copy.actMillis = runtime.steadyMillis() + ROUND_TRIP_MILLIS;
            }
            try {
                side.restore(wanted);
                recordRestored(copy, wanted);
            } catch (IOException e) {
                // The link tries again. Meanwhile, the status names a difference that clients see.
                LOG.debug(
                        "the link cannot restore the copy {}",
                        LinkProblem.nameOf(service, wanted.address()),
                        e);
            }
        }
    }

    private synchronized void recordRestored(Copy copy, Instance wanted) {
        if (copy.differs()) {
            if (copy.isForeign) {
                reportUndone(wanted.address());
            }
            if (copy.unseen.stream().noneMatch(one -> isSame(one, wanted))) {
                copy.unseen.add(wanted);
            }
        }
        copy.isForeign = false;
        copy.hasOverride = true;
        copy.needsCleaning = false;
    }

    private void reportUndone(Instance.Address address) {
        LOG.warn(
                "the link has undone a change of the copy {}. Change the original instead",
                LinkProblem.nameOf(service, address));
        undoneMillis.put(address, runtime.steadyMillis());
    }

    /** Returns the edits that the side of the original has refused, and the undone edits. */
    synchronized List<LinkProblem> problems() {
        undoneMillis.values().removeIf(millis -> runtime.steadyMillis() - millis > REPORT_MILLIS);
        List<LinkProblem> problems = new ArrayList<>();
        for (Instance.Address address : undoneMillis.keySet()) {
            problems.add(Kind.EDIT_UNDONE.at(service, address, Phrase.EMPTY));
        }
        copies.forEach(
                (address, copy) -> {
                    if (copy.isWanted && copy.isPending() && !copy.refusal.isEmpty()) {
                        problems.add(Kind.EDIT_REFUSED.at(service, address, copy.refusal));
                    }
                });
        return problems;
    }
}
