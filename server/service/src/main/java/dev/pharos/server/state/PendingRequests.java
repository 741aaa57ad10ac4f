package dev.pharos.server.state;

import dev.pharos.core.memory.SharedValues;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.naming.EventReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tracks the requests that this node has received but not answered yet, so that an instance event
 * can name the caller who caused it.
 *
 * <p>A command does not say who sent it, so the caller is looked up here when the command is
 * applied. The request is still pending at that moment, because a node answers a request only after
 * it has applied the change. Thread-safe.
 */
public final class PendingRequests {
    /** The pending requests. Each key is a durable command or a {@link ClientChange}. */
    private final Map<Object, Request> requests = new ConcurrentHashMap<>();

    /**
     * Deduplicates {@link EventReason} objects to save memory. For example, the events of all
     * instances that one connection registers can share one object.
     */
    private final SharedValues<EventReason> reasons = new SharedValues<>();

    private record ClientChange(ServiceName service, ClientId client, boolean registers) {}

    /**
     * A pending request.
     *
     * @param instances the ephemeral instances that the request registers
     */
    private record Request(EventReason reason, List<Instance> instances) {}

    PendingRequests() {}

    /**
     * Calls {@code appending}, and remembers the caller of the command until the returned stage
     * completes.
     */
    public CompletionStage<Void> during(
            Caller caller, PersistentCommand command, Supplier<CompletionStage<Void>> appending) {
        return during(
                command, new Request(new EventReason.Requested(caller, ""), List.of()), appending);
    }

    /**
     * Calls {@code appending}, and remembers the caller of a registration or deregistration until
     * the returned stage completes.
     */
    public CompletionStage<Void> during(
            Caller caller, EphemeralCommand command, Supplier<CompletionStage<Void>> appending) {
        Optional<ClientChange> change = changeOf(command);
        if (change.isEmpty()) {
            return appending.get();
        }
        ClientId client = change.get().client();
        EventReason reason =
                reasons.share(
                        new EventReason.Requested(
                                caller, client.isEphemeralAddress() ? "" : client.value()));
        List<Instance> instances =
                command instanceof EphemeralCommand.Register register
                        ? register.instances()
                        : List.of();
        return during(change.get(), new Request(reason, instances), appending);
    }

    private CompletionStage<Void> during(
            Object key, Request request, Supplier<CompletionStage<Void>> appending) {
        // If two equal requests are pending, the change is attributed to the first request.
        if (requests.putIfAbsent(key, request) != null) {
            return appending.get();
        }
        try {
            CompletionStage<Void> done = appending.get();
            done.whenComplete((_, _) -> requests.remove(key));
            return done;
        } catch (RuntimeException e) {
            requests.remove(key);
            throw e;
        }
    }

    private static Optional<ClientChange> changeOf(EphemeralCommand command) {
        if (command
                instanceof EphemeralCommand.Register(var service, var client, var all, _, _, _)) {
            return Optional.of(new ClientChange(service, client, !all.isEmpty()));
        }
        return command instanceof EphemeralCommand.Deregister gone
                ? Optional.of(new ClientChange(gone.service(), gone.client(), false))
                : Optional.empty();
    }

    Optional<EventReason> find(PersistentCommand command) {
        return Optional.ofNullable(requests.get(command)).map(Request::reason);
    }

    Optional<EventReason> find(EphemeralCommand command) {
        return changeOf(command).map(requests::get).map(Request::reason);
    }

    /**
     * Finds the pending request that caused a change, if this node forwarded that request to
     * another node.
     */
    Optional<EventReason> findForwarded(ServiceName service, Instance instance, boolean isRemoved) {
        if (requests.isEmpty()) {
            return Optional.empty();
        }
        ClientId client = ClientId.address(instance.ip(), instance.port(), true);
        // The request caused the change only if it asked for the health state that the instance has
        // now. Otherwise the change is unrelated, and just arrived while the request was pending.
        return Optional.ofNullable(requests.get(new ClientChange(service, client, !isRemoved)))
                .filter(
                        request ->
                                request.instances().stream()
                                        .allMatch(one -> one.healthy() == instance.healthy()))
                .map(Request::reason);
    }
}
