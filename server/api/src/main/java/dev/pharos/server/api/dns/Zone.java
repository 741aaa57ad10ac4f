package dev.pharos.server.api.dns;

import static io.netty.handler.codec.dns.DnsRecordType.A;
import static io.netty.handler.codec.dns.DnsRecordType.AAAA;
import static io.netty.handler.codec.dns.DnsRecordType.ANY;
import static io.netty.handler.codec.dns.DnsRecordType.NS;
import static io.netty.handler.codec.dns.DnsRecordType.SOA;
import static io.netty.handler.codec.dns.DnsRecordType.SRV;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.api.dns.Answer.Result;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.log.CatchUpStatus;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Answers DNS queries for the names below the configured suffix. Thread-safe. Never blocks. */
public final class Zone {
    /**
     * The TTL of negative answers. It is short, so that clients find a service soon after its first
     * instance registers.
     */
    private static final long NEGATIVE_TTL_SECONDS = 5;

    private static final List<DnsRecordType> SERVICE_TYPES = List.of(A, AAAA, SRV);
    private static final List<String> PROTOCOLS = List.of("_tcp", "_udp");

    private final List<String> suffix;
    private final ServiceIndex index;
    private final Function<ServiceName, Optional<EncodedValue<ServiceView>>> views;
    private final CatchUpStatus status;
    private final RecordEncoder encoder;
    private final ServiceRecords records;
    private final RecordSet soa;
    private final RecordSet ns;

    /**
     * The cache key for the encoded DNS records of one type. The records are cached together with
     * the {@link ServiceView} of their service.
     */
    private record Encoding(DnsRecordType type) {}

    /**
     * Creates the zone.
     *
     * @param status the status that says whether this node's data is stale or incomplete
     */
    public Zone(
            DnsSettings settings,
            ServiceIndex index,
            Function<ServiceName, Optional<EncodedValue<ServiceView>>> views,
            CatchUpStatus status) {
        String zone = settings.suffix();
        long ttl = settings.ttl().toSeconds();
        this.suffix = Labels.split(zone);
        this.index = index;
        this.views = views;
        this.status = status;
        this.encoder = new RecordEncoder(ttl);
        this.records = new ServiceRecords(encoder, zone);
        String server = Target.of(settings.host(), zone).map(Target::name).orElse(zone);
        this.ns = RecordSet.of(encoder.ns(server));
        this.soa =
                RecordSet.of(
                        new RecordEncoder(Math.min(ttl, NEGATIVE_TTL_SECONDS)).soa(zone, server));
    }

    RecordSet soa() {
        return soa;
    }

    /**
     * Returns the answer to a question. The result is empty if this node's data is too stale or
     * incomplete to answer.
     */
    Optional<Answer> answer(List<String> name, DnsRecordType type) {
        int own = name.size() - suffix.size();
        if (own < 0 || !name.subList(own, name.size()).equals(suffix)) {
            return Optional.of(Answer.of(Result.REFUSED));
        }
        if (status.whyUnreadable().isPresent()) {
            return Optional.empty();
        }
        // Read this status before the lookup. If the node caught up during the lookup, a later
        // check would report complete data for a result that came from incomplete data.
        boolean mayLack = status.whyNotFoundIsUnsafe().isPresent();
        List<String> labels = name.subList(0, own);
        Answer answer = find(labels, type);
        // While the data is incomplete, do not answer for a completely unknown name, because the
        // service may exist on other nodes. Do answer if the name has records of another type. For
        // example, nginx also asks for AAAA records of an IPv4 service, and fails if it gets no
        // response.
        boolean isUnknown =
                mayLack && answer.result().isNegative() && find(labels, ANY).result().isNegative();
        return isUnknown ? Optional.empty() : Optional.of(answer);
    }

    private Answer find(List<String> labels, DnsRecordType type) {
        return labels.isEmpty() ? ofApex(type) : below(labels, type);
    }

    private Answer ofApex(DnsRecordType type) {
        if (type.equals(NS)) {
            return Answer.of(ns);
        }
        return Answer.of(type.equals(SOA) || type.equals(ANY) ? soa : RecordSet.EMPTY);
    }

    private Answer below(List<String> labels, DnsRecordType type) {
        boolean isAboutAddresses = labels.getLast().equals(Target.PARENT);
        if (isAboutAddresses && labels.size() == 2) {
            Optional<byte[]> address = Target.addressOf(labels.getFirst());
            if (address.isPresent()) {
                return ofAddress(address.get(), type);
            }
        }
        List<ServiceName> services = index.find(labels);
        if (!services.isEmpty()) {
            return ofService(services, type, SERVICE_TYPES);
        }
        // SRV clients put _name._tcp before the service name (RFC 2782).
        if (labels.getFirst().startsWith("_")) {
            services = afterProtocol(labels.subList(1, labels.size()));
            if (!services.isEmpty()) {
                return ofService(services, type, List.of(SRV));
            }
        }
        // Answers NODATA if the name has subdomains. NXDOMAIN would tell resolvers that the
        // subdomains do not exist either (RFC 8020).
        boolean hasBelow =
                (isAboutAddresses && labels.size() == 1)
                        || index.hasBelow(labels)
                        || !afterProtocol(labels).isEmpty();
        return Answer.of(hasBelow ? Result.NODATA : Result.NXDOMAIN);
    }

    private List<ServiceName> afterProtocol(List<String> labels) {
        return labels.size() > 1 && PROTOCOLS.contains(labels.getFirst())
                ? index.find(labels.subList(1, labels.size()))
                : List.of();
    }

    private Answer ofAddress(byte[] address, DnsRecordType type) {
        return type.equals(ANY) || type.equals(address.length == 4 ? A : AAAA)
                ? Answer.of(RecordSet.of(encoder.address(RecordEncoder.ASKED, address)))
                : Answer.of(Result.NODATA);
    }

    /**
     * Returns the DNS records of a service. For a query of type ANY, only one record type is
     * returned: the first type in {@code offered} that has records. RFC 8482, section 4.1, allows
     * this.
     */
    private Answer ofService(
            List<ServiceName> services, DnsRecordType asked, List<DnsRecordType> offered) {
        if (services.size() > 1) {
            return Answer.of(Result.SERVFAIL);
        }
        Optional<EncodedValue<ServiceView>> view = views.apply(services.getFirst());
        for (DnsRecordType type : offered) {
            if (view.isPresent() && (asked.equals(type) || asked.equals(ANY))) {
                RecordSet set = view.get().encoded(new Encoding(type), it -> records.of(it, type));
                if (!set.isEmpty()) {
                    return Answer.of(set);
                }
            }
        }
        return Answer.of(Result.NODATA);
    }
}
