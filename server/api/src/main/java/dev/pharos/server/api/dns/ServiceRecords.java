package dev.pharos.server.api.dns;

import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Turns the instances of a service into DNS records. */
record ServiceRecords(RecordEncoder encoder, String zone) {
    private static final int UNSIGNED_SHORT_MAX = 0xffff;
    private static final double FRACTION_SCALE = 100;

    private record Endpoint(String target, int port) {}

    /** Returns the A, AAAA or SRV records of a service. */
    RecordSet of(ServiceView view, DnsRecordType type) {
        // Instances with weight 0 are left out too. Nacos' SDKs ignore such instances themselves,
        // but DNS clients would use them.
        List<Instance> serving = view.instances().stream().filter(Instance::isCallable).toList();
        return type.equals(DnsRecordType.SRV)
                ? endpoints(serving)
                : addresses(serving, type.equals(DnsRecordType.A) ? 4 : 16);
    }

    private RecordSet addresses(List<Instance> instances, int addressBytes) {
        Set<String> seen = new HashSet<>();
        List<byte[]> records = new ArrayList<>();
        for (Instance instance : instances) {
            Target.of(instance.ip(), zone)
                    .filter(target -> seen.add(target.name()))
                    .flatMap(Target::address)
                    .filter(address -> address.length == addressBytes)
                    .ifPresent(
                            address -> records.add(encoder.address(RecordEncoder.ASKED, address)));
        }
        return new RecordSet(records, List.of());
    }

    private RecordSet endpoints(List<Instance> instances) {
        Map<Endpoint, Double> weights = new LinkedHashMap<>();
        Map<String, byte[]> addresses = new LinkedHashMap<>();
        for (Instance instance : instances) {
            Optional<Target> target = Target.of(instance.ip(), zone);
            if (target.isPresent() && instance.port() <= UNSIGNED_SHORT_MAX) {
                String name = target.get().name();
                // The same address and port may be registered in several clusters. DNS does not
                // allow duplicate records, so these instances become one record with the sum of
                // their weights.
                weights.merge(new Endpoint(name, instance.port()), instance.weight(), Double::sum);
                target.get()
                        .address()
                        .ifPresent(address -> addresses.put(name, encoder.address(name, address)));
            }
        }
        double scale = scale(List.copyOf(weights.values()));
        List<byte[]> records = new ArrayList<>();
        weights.forEach(
                (endpoint, weight) -> {
                    int whole = Math.clamp(Math.round(weight * scale), 1, UNSIGNED_SHORT_MAX);
                    records.add(encoder.srv(whole, endpoint.port(), endpoint.target()));
                });
        return new RecordSet(records, List.copyOf(addresses.values()));
    }

    /**
     * Returns the factor that converts the weights into the 16-bit integers of SRV records, while
     * keeping their ratios.
     */
    private static double scale(List<Double> weights) {
        boolean areWhole = weights.stream().allMatch(weight -> weight % 1 == 0);
        double largest = weights.stream().mapToDouble(weight -> weight).max().orElse(1);
        return Math.min(areWhole ? 1 : FRACTION_SCALE, UNSIGNED_SHORT_MAX / largest);
    }
}
