package dev.pharos.core.naming;

import dev.pharos.core.model.CommaList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the instances that a client sees. These are the enabled instances in the requested
 * clusters. If the ratio of healthy instances is at or below the protection threshold, unhealthy
 * instances are reported as healthy.
 *
 * <p>If the client asks for healthy instances only, unhealthy instances are dropped before the
 * threshold is checked. Only explicitly created services have a threshold. Nacos 2.5.1 does the
 * same.
 *
 * @param clusters the cluster names separated by commas, or a blank string for all clusters
 */
public record InstanceFilter(String clusters, boolean healthyOnly) {
    public static final InstanceFilter ALL = new InstanceFilter("", false);

    /**
     * The result of the filter.
     *
     * @param isProtected whether unhealthy instances are reported as healthy because of the
     *     protection threshold
     */
    public record Selected(List<Instance> instances, boolean isProtected) {}

    public Selected of(ServiceView view) {
        List<Instance> chosen = new ArrayList<>(view.instances().size());
        Set<String> names =
                clusters.isBlank()
                        ? Collections.emptySet()
                        : new TreeSet<>(CommaList.parse(clusters));
        int healthy = 0;
        for (Instance instance : view.instances()) {
            if (instance.enabled()
                    && (names.isEmpty() || names.contains(instance.cluster()))
                    && (instance.healthy() || !healthyOnly)) {
                chosen.add(instance);
                healthy += instance.healthy() ? 1 : 0;
            }
        }
        boolean isProtected =
                view.definition().isPresent()
                        && !chosen.isEmpty()
                        && healthy < chosen.size()
                        && (float) healthy / chosen.size()
                                <= view.definition().get().protectThreshold();
        if (isProtected) {
            chosen.replaceAll(instance -> instance.withHealthy(true));
        }
        return new Selected(chosen, isProtected);
    }
}
