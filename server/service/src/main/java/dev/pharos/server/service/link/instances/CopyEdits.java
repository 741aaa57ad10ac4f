package dev.pharos.server.service.link.instances;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.CopyRules;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.service.link.side.WrittenValues;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.link.LinkProblem;
import dev.pharos.server.spi.link.LinkProblem.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps and reports the edits of one service's copies on the other side. A Pharos refuses such
 * edits, but a Nacos accepts them. Thread-safe.
 *
 * <p>{@link WrittenValues} shows which values of a copy were edited. Nacos stores an edit as an
 * override, which also hides later changes of the other values. So this class writes these changes
 * into the override. It replaces an edited value only if an operator has approved that, or if the
 * link has seen that value on an earlier instance at the same address.
 */
final class CopyEdits {
    /** How long the edit of a removed instance can pass to a copy. Nacos keeps it for a minute. */
    private static final long INHERITANCE_MILLIS = 120_000;

    /** How long the status names an edit that was undone. */
    private static final long REPORT_MILLIS = 600_000;

    private static final Logger LOG = LoggerFactory.getLogger(CopyEdits.class);

    /** The service on the other side. The methods block. */
    interface Side {
        List<Instance> read() throws IOException;

        /** Sets the values of a copy that the link has registered as {@code registered}. */
        void edit(Instance values, Instance registered) throws IOException;
    }

    /** Values that the link may replace, although it has not written them. */
    private record Replaceable(Instance values, long untilMillis) {}

    private final NodeRuntime runtime;
    private final ServiceName service;

    /** The copies that the other side does not list as it should. */
    private final Lasting outdated = new Lasting(LinkedService.LISTING_MILLIS);

    private final Map<Instance.Address, Replaceable> replaceable = new HashMap<>();
    private final Map<Instance.Address, Long> undoneMillis = new HashMap<>();

    /** The listed copies whose edits make them differ from their originals. */
    private Map<Instance.Address, Instance> edited = Map.of();

    private List<Instance> lastListed = List.of();

    CopyEdits(NodeRuntime runtime, ServiceName service) {
        this.runtime = runtime;
        this.service = service;
    }

    /**
     * Compares the registered copies with the list of the other side, and returns the copies that
     * need a {@link #repair}.
     *
     * @param readMillis the start time of the last full read of the list. A push does not count.
     */
    synchronized List<Instance> observe(
            List<Instance> wanted, List<Instance> listed, long readMillis) {
        long nowMillis = runtime.steadyMillis();
        replaceable.values().removeIf(one -> one.untilMillis() < nowMillis);
        recordRemovals(wanted, listed);
        Map<Instance.Address, List<Instance>> byAddress = byAddress(listed);
        Map<Instance.Address, Instance> nowEdited = new HashMap<>();
        Set<Instance.Address> differing = new HashSet<>();
        List<Instance> repairable = new ArrayList<>();
        for (Instance copy : wanted) {
            Instance shown = find(copy, byAddress).orElse(null);
            if (shown == null) {
                // No push shows a disabled copy, so the link must read the list.
                differing.add(copy.address());
            } else if (isSame(copy, shown)) {
                replaceable.remove(copy.address());
            } else {
                Instance target = targetOf(copy, shown);
                if (!isSame(target, copy)) {
                    nowEdited.put(copy.address(), shown);
                }
                if (!isSame(target, shown)) {
                    differing.add(copy.address());
                    repairable.add(copy);
                }
            }
        }
        nowEdited.keySet().stream()
                .filter(address -> !edited.containsKey(address))
                .forEach(
                        address ->
                                LOG.warn(
                                        "somebody has edited the copy {} on the other side."
                                                + " The link keeps the edit, and does not change"
                                                + " the original",
                                        nameOf(address)));
        edited = nowEdited;
        Set<Instance.Address> lasting = outdated.observe(differing, nowMillis, readMillis);
        return repairable.stream().filter(one -> lasting.contains(one.address())).toList();
    }

    /** Remembers the originals that have left the list, and reports deleted persistent copies. */
    private void recordRemovals(List<Instance> wanted, List<Instance> listed) {
        Set<Instance.Address> copies = CopyRules.addresses(wanted);
        Set<Instance.Address> all = CopyRules.addresses(listed);
        Set<Instance.Address> originals = CopyRules.addresses(CopyRules.originals(listed));
        for (Instance before : lastListed) {
            Instance.Address address = before.address();
            if (!CopyMark.isCopy(before)) {
                if (!originals.contains(address)) {
                    allowReplacing(before);
                }
            } else if (!before.ephemeral() && copies.contains(address) && !all.contains(address)) {
                reportUndone(address);
            }
        }
        lastListed = listed;
    }

    private void allowReplacing(Instance values) {
        replaceable.put(
                values.address(),
                new Replaceable(values, runtime.steadyMillis() + INHERITANCE_MILLIS));
    }

    private static Map<Instance.Address, List<Instance>> byAddress(List<Instance> listed) {
        return listed.stream().collect(Collectors.groupingBy(Instance::address));
    }

    /** Finds a copy, unless Nacos lists its address twice and an edit would reach both entries. */
    private static Optional<Instance> find(
            Instance copy, Map<Instance.Address, List<Instance>> byAddress) {
        return Optional.ofNullable(byAddress.get(copy.address()))
                .filter(all -> all.size() == 1)
                .map(List::getFirst)
                .filter(one -> CopyMark.linkOf(one).equals(CopyMark.linkOf(copy)));
    }

    private static boolean isSame(Instance one, Instance other) {
        return one.weight() == other.weight()
                && one.enabled() == other.enabled()
                && one.metadata().equals(other.metadata());
    }

    /** Returns the values that a listed copy should have. */
    private synchronized Instance targetOf(Instance wanted, Instance shown) {
        Instance kept = WrittenValues.keepingEdits(wanted, shown);
        Replaceable known = replaceable.get(wanted.address());
        return known != null && hasOnlyValuesOf(kept, wanted, known.values()) ? wanted : kept;
    }

    private static boolean hasOnlyValuesOf(Instance copy, Instance one, Instance other) {
        return (copy.weight() == one.weight() || copy.weight() == other.weight())
                && (copy.enabled() == one.enabled() || copy.enabled() == other.enabled())
                && copy.metadata().entrySet().stream()
                        .allMatch(
                                entry ->
                                        one.metadata().entrySet().contains(entry)
                                                || other.metadata().entrySet().contains(entry));
    }

    /**
     * Writes the values that an override hides. Reads each copy just before its write, because
     * Nacos has no compare-and-set for instances. Blocks.
     */
    void repair(List<Instance> copies, Side side) throws IOException {
        for (Instance copy : copies) {
            Instance shown = find(copy, byAddress(side.read())).orElse(copy);
            Instance target = targetOf(copy, shown);
            outdated.restart(copy.address(), runtime.steadyMillis());
            try {
                if (!isSame(target, shown)) {
                    side.edit(target, copy);
                    if (!isSame(target, WrittenValues.keepingEdits(copy, shown))) {
                        reportUndone(copy.address());
                    }
                }
            } catch (RefusedException e) {
                // The link tries again. Meanwhile, the status names a difference that clients see.
                LOG.debug("the link cannot update the copy {}", nameOf(copy.address()), e);
            }
        }
    }

    private synchronized void reportUndone(Instance.Address address) {
        LOG.warn(
                "the link has undone a change of the copy {}. Change the original instead",
                nameOf(address));
        undoneMillis.put(address, runtime.steadyMillis());
    }

    /**
     * Lets the link discard the edits that the status names, and returns the names of these copies.
     * An empty list selects all of them.
     */
    synchronized List<String> approve(List<String> names) {
        List<Instance> chosen =
                edited.values().stream()
                        .filter(one -> names.isEmpty() || names.contains(nameOf(one.address())))
                        .toList();
        chosen.forEach(this::allowReplacing);
        return chosen.stream().map(one -> nameOf(one.address())).toList();
    }

    private String nameOf(Instance.Address address) {
        return LinkProblem.nameOf(service, address);
    }

    /** Returns whether the list must be read and observed again now. */
    boolean isDue(long nowMillis) {
        return outdated.isDue(nowMillis);
    }

    synchronized boolean isEdited(Instance.Address address) {
        return edited.containsKey(address);
    }

    /** Returns the kept edits and the undone edits. */
    synchronized List<LinkProblem> problems() {
        undoneMillis.values().removeIf(millis -> runtime.steadyMillis() - millis > REPORT_MILLIS);
        List<LinkProblem> problems = new ArrayList<>();
        for (Instance.Address address : undoneMillis.keySet()) {
            problems.add(Kind.EDIT_UNDONE.at(service, address, Phrase.EMPTY));
        }
        for (Instance.Address address : edited.keySet()) {
            problems.add(Kind.EDIT_REFUSED.at(service, address, Phrase.EMPTY));
        }
        return problems;
    }
}
