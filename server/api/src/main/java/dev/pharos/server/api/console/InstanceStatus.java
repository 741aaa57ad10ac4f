package dev.pharos.server.api.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.CopyMark;
import dev.pharos.core.naming.HeartbeatPolicy;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.InstanceWithDigest;
import dev.pharos.core.naming.health.HealthCheckState;
import dev.pharos.server.api.json.naming.InstanceJson;
import dev.pharos.server.service.naming.InstanceCheckService.Check;
import dev.pharos.server.spi.naming.InstanceRecords.Contact;
import java.util.Map;
import java.util.Optional;

/**
 * An instance with the fields of Nacos' API v3, and with the reasons for its state. All durations
 * are in milliseconds.
 *
 * @param serviceName the name of the service, with its group as a prefix
 * @param ownedByConnection whether a gRPC client has registered the instance, so that nobody else
 *     can deregister it.
 * @param unconfirmedCopy whether the instance is a copy whose link has lost the other side
 */
@JsonTypeName("Instance")
public record InstanceStatus(
        String ip,
        int port,
        double weight,
        boolean healthy,
        boolean enabled,
        boolean ephemeral,
        String clusterName,
        String serviceName,
        Map<String, String> metadata,
        long instanceHeartBeatInterval,
        long instanceHeartBeatTimeOut,
        long ipDeleteTimeout,
        Optional<String> instanceIdGenerator,
        @JsonUnwrapped Check health,
        boolean ownedByConnection,
        Optional<LastHeartbeat> lastHeartbeat,
        Optional<LastCheck> lastCheck,
        Optional<Overrides> override,
        boolean unconfirmedCopy,
        Optional<String> digest) {
    /** The last heartbeat. Its time is absent if no reachable node has received a heartbeat. */
    public record LastHeartbeat(Optional<Long> time) {}

    /** The last health check. */
    public record LastCheck(
            long time,
            HealthCheckState.Result result,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) int httpStatus) {}

    /** The values that an operator has set. They replace the values of the registration. */
    @JsonTypeName("Override")
    public record Overrides(
            Optional<Boolean> enabled, Optional<Double> weight, Map<String, String> metadata) {}

    static InstanceStatus of(
            ServiceName service,
            InstanceWithDigest edited,
            Check check,
            Optional<Contact> contact,
            boolean isUnconfirmedCopy) {
        Instance instance = edited.instance();
        HeartbeatPolicy policy = HeartbeatPolicy.of(instance.metadata());
        Optional<Long> time = contact.flatMap(Contact::atMillis);
        return new InstanceStatus(
                instance.ip(),
                instance.port(),
                instance.weight(),
                instance.healthy(),
                instance.enabled(),
                instance.ephemeral(),
                instance.cluster(),
                service.grouped(),
                instance.metadata(),
                policy.intervalMillis(),
                policy.timeoutMillis(),
                policy.removalMillis(),
                Optional.ofNullable(InstanceJson.generator(instance)),
                check,
                // An ephemeral instance without a recorded heartbeat was registered over gRPC.
                instance.ephemeral() && contact.isEmpty(),
                contact.filter(one -> one.check().isEmpty()).map(_ -> new LastHeartbeat(time)),
                contact.flatMap(Contact::check)
                        .map(one -> new LastCheck(time.orElse(0L), one.result(), one.httpStatus())),
                edited.override()
                        .filter(_ -> !CopyMark.isOfLink(instance))
                        .map(one -> new Overrides(one.enabled(), one.weight(), one.metadata())),
                isUnconfirmedCopy,
                Optional.of(edited.digest()));
    }
}
