package dev.pharos.server.service.config;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigCommand.LimitCapacity;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Capacities of groups and namespaces, and their current usage.
 *
 * <p>Thread: any; never blocks.
 */
public record CapacityService(
        NodeRuntime runtime,
        ConfigValidator validator,
        ConfigWriter writer,
        ConfigStateMachine stateMachine) {

    /** Fails: {@code FaultException}, thrown until this node has caught up. */
    public Capacity capacity(Capacity.Scope scope) {
        stateMachine.requireCaughtUp();
        return stateMachine.capacity(scope);
    }

    /** Returns the number of configurations; for a group, of those in the public namespace. */
    public long usage(Capacity.Scope scope) {
        stateMachine.requireCaughtUp();
        return switch (scope.kind()) {
            case NAMESPACE -> count(stateMachine.configs(Namespace.of(scope.name())), "");
            case GROUP ->
                    scope.name().isEmpty()
                            ? count(stateMachine.configs(), "")
                            : count(stateMachine.configs(Namespace.PUBLIC), scope.name());
        };
    }

    /** Sets a capacity. Fails: {@code Invalid} if no group or namespace can have the name. */
    public CompletionStage<Void> limit(
            Caller caller, Capacity.Scope scope, Capacity.Update update) {
        writer.access().requireAdmin(caller, "capacities");
        Optional<Fault> fault = validator.capacity(scope);
        return fault.isPresent()
                ? OutcomeStages.refused(fault.get())
                : writer.append(caller, new LimitCapacity(scope, update, runtime.millis()));
    }

    private static long count(Collection<EncodedValue<ConfigView>> views, String group) {
        return views.stream()
                .map(EncodedValue::value)
                .filter(view -> view.formal().isPresent())
                .filter(view -> group.isEmpty() || view.key().group().equals(group))
                .count();
    }
}
