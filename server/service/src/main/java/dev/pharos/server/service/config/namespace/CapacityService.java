package dev.pharos.server.service.config.namespace;

import dev.pharos.core.config.Capacity;
import dev.pharos.core.config.ConfigCommand.LimitCapacity;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.Collection;
import java.util.concurrent.CompletionStage;

/**
 * Reads and sets the capacities of groups and namespaces, and reports their current usage.
 *
 * <p>The class is thread-safe and never blocks.
 */
public record CapacityService(
        NodeRuntime runtime,
        ConfigValidator validator,
        ConfigLog log,
        ConfigStateMachine stateMachine) {

    /**
     * Returns the capacity limits of a group or namespace. Throws a {@code FaultException} if this
     * node has not caught up yet.
     */
    public Capacity capacity(Capacity.Scope scope) {
        stateMachine.requireCaughtUp();
        return stateMachine.capacity(scope);
    }

    /**
     * Returns the number of configurations in a scope. For a group, only configurations in the
     * public namespace are counted.
     */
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

    /**
     * Sets the capacity limits of a group or namespace. Fails with {@code Invalid} if the name of
     * the group or namespace is not valid.
     */
    public CompletionStage<Void> limit(
            Caller caller, Capacity.Scope scope, Capacity.Update update) {
        log.access().requireAdmin(caller, new Phrase("capacities"));
        FaultException.throwIfPresent(validator.capacity(scope));
        return log.append(caller, new LimitCapacity(scope, update, runtime.millis()));
    }

    private static long count(Collection<EncodedValue<ConfigView>> views, String group) {
        return views.stream()
                .map(EncodedValue::value)
                .filter(view -> view.formal().isPresent())
                .filter(view -> group.isEmpty() || view.key().group().equals(group))
                .count();
    }
}
