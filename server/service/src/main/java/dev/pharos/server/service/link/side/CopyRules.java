package dev.pharos.server.service.link.side;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Decides which instances a link copies from one side to the other side. */
public final class CopyRules {
    private CopyRules() {}

    /** Returns the copies of a service that this cluster should have. */
    public static List<Instance> imports(
            Link link, ServiceName service, List<Instance> here, List<Instance> there) {
        boolean isOn = link.instances().direction().imports() && link.scope().includes(service);
        return isOn
                ? copies(originals(there), here, link.importMark(), link.instances().isFallback())
                : List.of();
    }

    /** Returns the copies of a service that the other side should have. */
    public static List<Instance> exports(
            Link link, ServiceName service, List<Instance> here, List<Instance> there) {
        boolean isOn = link.instances().direction().exports() && link.scope().includes(service);
        return isOn
                ? copies(originals(here), there, link.exportMark(), link.instances().isFallback())
                        .stream()
                        .map(WrittenValues::addTo)
                        .toList()
                : List.of();
    }

    /**
     * Returns the instances that are not copies. A link never copies a copy, so copies cannot
     * travel in a loop.
     */
    public static List<Instance> originals(List<Instance> instances) {
        return instances.stream().filter(one -> !CopyMark.isCopy(one)).toList();
    }

    /** Returns the addresses of these instances in a new set, which the caller may change. */
    public static Set<Instance.Address> addresses(Collection<Instance> all) {
        return all.stream().map(Instance::address).collect(Collectors.toCollection(HashSet::new));
    }

    /** Returns whether applications have registered some of these instances. */
    public static boolean hasApplications(List<Instance> instances) {
        return instances.stream().anyMatch(one -> one.ephemeral() && !CopyMark.isCopy(one));
    }

    /**
     * Returns the copies of one service that the target side should have, sorted by address.
     *
     * @param originals the instances of the source side that are not copies
     * @param target the instances that the target side lists now
     */
    private static List<Instance> copies(
            List<Instance> originals, List<Instance> target, CopyMark mark, boolean isFallback) {
        if (originals.isEmpty()
                || (isFallback && target.stream().anyMatch(CopyRules::servesCalls))) {
            return List.of();
        }
        Map<Instance.Address, Instance> copies = new TreeMap<>();
        // Nacos can list an address twice. The healthy entry counts.
        for (Instance one : originals) {
            copies.merge(one.address(), one, (first, second) -> first.healthy() ? first : second);
        }
        for (Instance listed : target) {
            copies.computeIfPresent(
                    listed.address(),
                    (_, original) -> keepsAddress(listed, original, mark) ? null : original);
        }
        return copies.values().stream().map(mark::addTo).toList();
    }

    private static boolean servesCalls(Instance instance) {
        return !CopyMark.isCopy(instance) && instance.isCallable();
    }

    /**
     * Returns whether an instance on the target side prevents a copy with the same address, which
     * would be listed twice.
     */
    public static boolean keepsAddress(Instance listed, Instance original, CopyMark mark) {
        String link = CopyMark.linkOf(listed);
        if (!link.isEmpty()) {
            // If two links copy the same address, only the link with the lower id keeps its copy.
            return link.compareTo(mark.link()) < 0;
        }
        return !isLeftBehind(listed, original);
    }

    /**
     * Returns whether {@code listed} is the expiring registration of an application that has moved
     * to the source side without deregistering. The copy replaces it, so that consumers need not
     * wait until it expires.
     */
    private static boolean isLeftBehind(Instance listed, Instance original) {
        return listed.ephemeral() && !listed.healthy() && original.healthy();
    }
}
