package dev.pharos.server.api.node;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.FindingJson;
import dev.pharos.server.spi.Findings.Finding;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Health of a node. One that refuses durable writes, because its disk is full for example, still
 * serves reads and ephemeral instances; to take it out of service or to restart it would make
 * things worse. So it stays ready unless another node can serve its clients, and reports what it
 * refuses.
 *
 * @param refusal returns why durable writes are refused now, if they are
 * @param staleReason returns why durable data cannot be read now, if so
 * @param unreadyReason returns why clients should use another node, if they should
 * @param findings other problems that an operator should solve, although the node is up
 */
public record NodeHealth(
        Supplier<Optional<Fault>> refusal,
        Supplier<Optional<Fault>> staleReason,
        Supplier<Optional<Fault>> unreadyReason,
        Supplier<List<Finding>> findings) {

    private static final String UP = "UP";
    private static final String DOWN = "DOWN";
    private static final int NOT_NOW = 503;

    /** Spring does not know this status, and answers such a one with 200. */
    private static final String DEGRADED = "DEGRADED";

    /** Returns what the node does not offer now, and why; empty if it offers everything. */
    public Optional<String> limitation() {
        String offer =
                staleReason.get().isPresent()
                        ? "OK for ephemeral instances; has nothing durable yet: "
                        : "OK for reads and ephemeral instances; takes no durable writes: ";
        return reason().map(fault -> offer + fault.message());
    }

    /** Returns the reason when the node does not offer all its functions. */
    private Optional<Fault> reason() {
        return staleReason.get().or(refusal).or(unreadyReason);
    }

    /** Returns the whole health document, in the format of Spring. */
    public byte[] all() {
        Optional<Fault> fault = reason();
        List<Finding> found = findings.get();
        return JsonWriter.object(
                json -> {
                    json.text("status", fault.isEmpty() ? UP : DEGRADED);
                    if (fault.isPresent() || !found.isEmpty()) {
                        json.object("components", parts -> components(parts, fault, found));
                    }
                });
    }

    private void components(JsonWriter parts, Optional<Fault> unavailable, List<Finding> found) {
        unavailable.ifPresent(
                fault ->
                        parts.object("durable", part -> down(part, fault))
                                .object("ephemeral", part -> part.text("status", UP)));
        if (!found.isEmpty()) {
            parts.object(
                    "findings",
                    part ->
                            part.text("status", UP)
                                    .object(
                                            "details",
                                            all ->
                                                    all.array(
                                                            "findings",
                                                            found,
                                                            NodeHealth::finding)));
        }
    }

    private static void finding(JsonWriter array, Finding finding) {
        array.element(one -> FindingJson.write(one, finding));
    }

    /** Returns the health of durable data alone, for monitoring that goes by the status code. */
    public byte[] durable() {
        Optional<Fault> unavailable = reason();
        return JsonWriter.object(
                json ->
                        unavailable.ifPresentOrElse(
                                fault -> down(json, fault), () -> json.text("status", UP)));
    }

    public int durableCode() {
        return reason().isEmpty() ? 200 : NOT_NOW;
    }

    /** A drained node is down for its clients, and still takes their writes. */
    private void down(JsonWriter json, Fault fault) {
        boolean isOnlyUnready = staleReason.get().or(refusal).isEmpty();
        json.text("status", DOWN)
                .object(
                        "details",
                        details -> {
                            details.text("cause", fault.message());
                            if (isOnlyUnready && unreadyReason.get().isPresent()) {
                                details.flag("onlyUnready", true);
                            }
                        });
    }
}
