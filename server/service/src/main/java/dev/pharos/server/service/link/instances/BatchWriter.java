package dev.pharos.server.service.link.instances;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.service.link.side.RefusedException;
import dev.pharos.server.spi.NodeRuntime;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the copies of one service as a batch, which replaces the previous batch.
 *
 * <p>A server refuses a whole batch because of one invalid instance. This class then finds the
 * invalid instances by bisection, and writes all other instances. Not thread-safe.
 */
public final class BatchWriter {
    /**
     * Registers a batch. Throws a {@link RefusedException} if the server keeps the previous batch.
     */
    public interface Sender {
        void send(List<Instance> batch) throws IOException;
    }

    private final Sender sender;
    private final Refusals refusals;
    private Map<Instance.Address, Instance> accepted = Map.of();

    public BatchWriter(NodeRuntime runtime, Sender sender) {
        this.sender = sender;
        this.refusals = new Refusals(runtime);
    }

    /** Returns the batch that the server has. */
    public Collection<Instance> accepted() {
        return accepted.values();
    }

    /**
     * Makes the batch equal to {@code wanted}, and returns the reason for each refused instance.
     */
    public Map<Instance.Address, Phrase> write(List<Instance> wanted) throws IOException {
        Map<Instance.Address, Instance> next = byAddress(refusals.toTry(wanted));
        if (!next.equals(accepted)) {
            try {
                send(next);
            } catch (RefusedException e) {
                sendAcceptable(next, e);
            }
        }
        return refusals.reasons();
    }

    /** Sends the current batch again, because the server has lost it. */
    public void resend() throws IOException {
        send(accepted);
    }

    private void sendAcceptable(Map<Instance.Address, Instance> next, RefusedException refusal)
            throws IOException {
        List<Instance> changed =
                next.values().stream()
                        .filter(one -> !one.equals(accepted.get(one.address())))
                        .toList();
        // The changed instances stay listed in their old form during the search.
        Map<Instance.Address, Instance> kept = new TreeMap<>(accepted);
        kept.keySet().retainAll(next.keySet());
        try {
            send(kept);
        } catch (RefusedException wholeService) {
            if (changed.isEmpty()) {
                throw wholeService;
            }
            changed.forEach(one -> refusals.add(one, refusal));
            return;
        }
        add(changed);
        Map<Instance.Address, Instance> current = new TreeMap<>(accepted);
        if (current.values().removeIf(one -> !one.equals(next.get(one.address())))) {
            send(current);
        }
    }

    private void add(List<Instance> part) throws IOException {
        Map<Instance.Address, Instance> batch = new TreeMap<>(accepted);
        batch.putAll(byAddress(part));
        try {
            send(batch);
        } catch (RefusedException e) {
            if (part.size() <= 1) {
                part.forEach(one -> refusals.add(one, e));
            } else {
                add(part.subList(0, part.size() / 2));
                add(part.subList(part.size() / 2, part.size()));
            }
        }
    }

    private void send(Map<Instance.Address, Instance> batch) throws IOException {
        sender.send(List.copyOf(batch.values()));
        accepted = batch;
    }

    private static Map<Instance.Address, Instance> byAddress(List<Instance> instances) {
        Map<Instance.Address, Instance> all = new TreeMap<>();
        instances.forEach(one -> all.put(one.address(), one));
        return all;
    }
}
