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
 * Requests that this node has received and not answered yet. Commands do not carry their callers,
 * but a node applies a change before it answers the request, wherever the change was ordered. So
 * the caller of a change is found here.
 *
 * <p>Thread: any.
 */
public final class PendingRequests {
    /** By durable command, or by {@link ClientChange}. */
    private final Map<Object, Request> requests = new ConcurrentHashMap<>();

    /** Events keep their reason, which is the same for all instances of a connection. */
    private final SharedValues<EventReason> reasons = new SharedValues<>();

    private record ClientChange(ServiceName service, ClientId client, boolean registers) {}

    /** {@code instances}: the ephemeral ones that it registers. */
    private record Request(EventReason reason, List<Instance> instances) {}

    PendingRequests() {}

    /** Notes the caller of a command until the stage of {@code appending} is complete. */
    public CompletionStage<Void> during(
            Caller caller, PersistentCommand command, Supplier<CompletionStage<Void>> appending) {
        return during(
                command, new Request(new EventReason.Requested(caller, ""), List.of()), appending);
    }

    /** As above, for a registration or deregistration of ephemeral instances. */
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
        // Of two equal requests, the first makes the change.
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
        if (command instanceof EphemeralCommand.Register register) {
            return Optional.of(
                    new ClientChange(
                            register.service(),
                            register.client(),
                            !register.instances().isEmpty()));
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

    /** Finds a request that was forwarded to another node, by a change that this has sent back. */
    Optional<EventReason> findForwarded(ServiceName service, Instance instance, boolean isRemoved) {
        if (requests.isEmpty()) {
            return Optional.empty();
        }
        ClientId client = ClientId.address(instance.ip(), instance.port(), true);
        // Another health is the other node's own verdict, which has crossed the request.
        return Optional.ofNullable(requests.get(new ClientChange(service, client, !isRemoved)))
                .filter(
                        request ->
                                request.instances().stream()
                                        .allMatch(one -> one.healthy() == instance.healthy()))
                .map(Request::reason);
    }
}
