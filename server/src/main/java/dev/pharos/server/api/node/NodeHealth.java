package dev.pharos.server.api.node;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.FindingJson;
import dev.pharos.server.spi.finding.Findings.Finding;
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
 * @param refusedPart returns which durable writes are refused, if they are not all: with a
 *     database, it and the replicated log fail independently
 * @param staleReason returns why durable data cannot be read now, if so
 * @param unreadyReason returns why clients should use another node, if they should
 * @param findings other problems that an operator should solve, although the node is up
 */
public record NodeHealth(
        Supplier<Optional<Fault>> refusal,
        Supplier<Optional<Part>> refusedPart,
        Supplier<Optional<Fault>> staleReason,
        Supplier<Optional<Fault>> unreadyReason,
        Supplier<List<Finding>> findings) {

    private static final String UP = "UP";
    private static final String DOWN = "DOWN";
    private static final int NOT_NOW = 503;

    /** Spring does not know this status, and answers such a one with 200. */
    private static final String DEGRADED = "DEGRADED";

    /** Durable data that one of the two stores of a node with a database has. */
    public enum Part {
        DATABASE("configurations and namespaces"),
        LOG("services, persistent instances and accounts");

        private final String words;

        Part(String words) {
            this.words = words;
        }
    }

    /** Returns what the node does not offer now, and why; empty if it offers everything. */
    public Optional<String> limitation() {
        String writes =
                refusedPart.get().map(part -> "writes of " + part.words).orElse("durable writes");
        String offer =
                staleReason.get().isPresent()
                        ? "OK for ephemeral instances; has nothing durable yet: "
                        : "OK for reads and ephemeral instances; takes no " + writes + ": ";
        return durableReason().map(fault -> offer + fault.message());
    }

    /** A node that is only not ready, as a drained one, still takes all writes. */
    private Optional<Fault> durableReason() {
        return staleReason.get().or(refusal);
    }

    /** Returns the whole health document, in the format of Spring. */
    public byte[] all() {
        Optional<Fault> fault = durableReason();
        Optional<Fault> unready = unreadyReason.get();
        boolean isUp = fault.isEmpty() && unready.isEmpty();
        List<Finding> found = findings.get();
        return JsonWriter.object(
                json -> {
                    json.text("status", isUp ? UP : DEGRADED);
                    if (!isUp || !found.isEmpty()) {
                        json.object(
                                "components", parts -> components(parts, fault, unready, found));
                    }
                });
    }

    private void components(
            JsonWriter parts,
            Optional<Fault> unavailable,
            Optional<Fault> unready,
            List<Finding> found) {
        unavailable.ifPresent(
                fault ->
                        parts.object("durable", part -> down(part, fault, refusedPart.get()))
                                .object("ephemeral", part -> part.text("status", UP)));
        unready.ifPresent(
                fault -> parts.object("readiness", part -> down(part, fault, Optional.empty())));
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
        Optional<Fault> unavailable = durableReason();
        return JsonWriter.object(
                json ->
                        unavailable.ifPresentOrElse(
                                fault -> down(json, fault, refusedPart.get()),
                                () -> json.text("status", UP)));
    }

    /** Returns whether the node accepts all durable writes. */
    public boolean isWritable() {
        return durableReason().isEmpty();
    }

    public int durableCode() {
        return isWritable() ? 200 : NOT_NOW;
    }

    private static void down(JsonWriter json, Fault fault, Optional<Part> only) {
        json.text("status", DOWN)
                .object(
                        "details",
                        details -> {
                            details.text("cause", fault.message());
                            only.ifPresent(part -> details.text("only", part.words));
                        });
    }
}
