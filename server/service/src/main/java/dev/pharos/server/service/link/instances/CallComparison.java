package dev.pharos.server.service.link.instances;

import dev.pharos.core.link.Link;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.Instance;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the instances to which the clients of both sides send calls. It checks the result of the
 * link, so it also finds differences that the link cannot remove.
 *
 * @param here the weight of each instance that the clients of this cluster call
 * @param there the weight of each instance that the clients of the other side call
 */
record CallComparison(Map<Instance.Address, Double> here, Map<Instance.Address, Double> there) {
    /**
     * The instances that one side lists.
     *
     * @param isProtected whether the protection threshold makes clients call unhealthy instances
     */
    record Listed(List<Instance> instances, boolean isProtected) {
        private Map<Instance.Address, Double> called(Set<Instance.Address> addresses) {
            return instances.stream()
                    .filter(one -> addresses.contains(one.address()))
                    .filter(one -> one.withHealthy(one.healthy() || isProtected).isCallable())
                    .collect(Collectors.toMap(Instance::address, Instance::weight, Math::max));
        }

        /**
         * Adds the addresses of the originals that this side sends, and of the copies that it gets.
         */
        private void addCopied(
                Set<Instance.Address> addresses,
                Predicate<Instance> isCopy,
                boolean sends,
                boolean gets) {
            instances.stream()
                    .filter(one -> CopyMark.isCopy(one) ? gets && isCopy.test(one) : sends)
                    .forEach(one -> addresses.add(one.address()));
        }
    }

    /**
     * Compares the addresses that the link copies. With a fallback, the sides differ on purpose.
     */
    static CallComparison of(Link link, Listed here, Listed there) {
        Link.Direction direction =
                link.instances().isFallback() ? Link.Direction.NONE : link.instances().direction();
        Predicate<Instance> isCopy = link.importMark()::isOn;

        Set<Instance.Address> addresses = new HashSet<>();
        here.addCopied(addresses, isCopy, direction.exports(), direction.imports());
        there.addCopied(addresses, isCopy, direction.imports(), direction.exports());
        return new CallComparison(here.called(addresses), there.called(addresses));
    }

    Set<Instance.Address> differing() {
        return Stream.concat(here.keySet().stream(), there.keySet().stream())
                .filter(address -> !Objects.equals(here.get(address), there.get(address)))
                .collect(Collectors.toCollection(HashSet::new));
    }

    Phrase describe(Instance.Address address) {
        return new Phrase("clients of this cluster {here}, and clients of the other side {there}")
                .with("here", describe(here.get(address)))
                .with("there", describe(there.get(address)));
    }

    private static Phrase describe(@Nullable Double weight) {
        return weight == null
                ? new Phrase("do not call it")
                : new Phrase("call it with the weight {weight}")
                        .with(
                                "weight",
                                BigDecimal.valueOf(weight).stripTrailingZeros().toPlainString());
    }
}
