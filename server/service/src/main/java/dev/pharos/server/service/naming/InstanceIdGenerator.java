package dev.pharos.server.service.naming;

import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.NamingStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates unique ids for instances that request an id of type {@code snowflake}. An instance
 * keeps its id as long as it is registered.
 *
 * <p>The id consists of a number, the cluster and the service. The number is made of the
 * milliseconds since 2020, 10 bits for the process, and a 12-bit counter. Nacos 2.5.1 does the
 * same.
 */
final class InstanceIdGenerator {
    private static final String KEY = "preserved.instance.id.generator";
    private static final String SNOWFLAKE = "snowflake";
    private static final long EPOCH_MILLIS = 1_577_836_800_000L;
    private static final int PROCESS_BITS = 10;
    private static final int COUNT_BITS = 12;

    private final NodeRuntime runtime;
    private final NamingStateMachine stateMachine;
    private final long process;
    private final AtomicLong last = new AtomicLong();

    InstanceIdGenerator(NodeRuntime runtime, NamingStateMachine stateMachine) {
        this.runtime = runtime;
        this.stateMachine = stateMachine;
        this.process = runtime.random().nextInt(1 << PROCESS_BITS);
    }

    List<Instance> withIds(ServiceName service, List<Instance> instances) {
        return instances.stream().anyMatch(InstanceIdGenerator::wantsSnowflakeId)
                ? instances.stream().map(instance -> withIds(service, instance)).toList()
                : instances;
    }

    Instance withIds(ServiceName service, Instance instance) {
        return wantsSnowflakeId(instance)
                ? instance.withId(
                        findExisting(service, instance)
                                .orElseGet(() -> generate(service, instance)))
                : instance;
    }

    private static boolean wantsSnowflakeId(Instance instance) {
        return SNOWFLAKE.equals(instance.metadata().get(KEY));
    }

    private Optional<String> findExisting(ServiceName service, Instance instance) {
        return stateMachine
                .view(service)
                .flatMap(view -> view.find(instance.address()))
                .filter(InstanceIdGenerator::wantsSnowflakeId)
                .map(Instance::id)
                .filter(id -> !id.startsWith(instance.ip()));
    }

    private String generate(ServiceName service, Instance instance) {
        long now = runtime.millis() - EPOCH_MILLIS;
        long first = (now << PROCESS_BITS | process) << COUNT_BITS;
        long number =
                last.accumulateAndGet(first, (before, wanted) -> Math.max(before + 1, wanted));
        return number + "#" + instance.cluster() + "#" + service.grouped();
    }
}
