package dev.pharos.server.api.node;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.json.JsonWriter;
import dev.pharos.server.api.response.FindingJson;
import dev.pharos.server.spi.finding.Diagnosis;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reports the health of a node.
 *
 * <p>A node that refuses durable writes, for example on a full disk, still serves reads and
 * ephemeral instances. Restarting it would only make things worse. So it reports which writes it
 * refuses, and stays ready unless another node can serve its clients.
 *
 * @param refusal returns why durable writes are refused, or empty if they are accepted
 * @param refusedPart returns the part (database or Raft log) that refuses writes. It returns empty
 *     if both or neither refuse.
 * @param whyUnreadable returns why durable data cannot be read, or empty if it can be read
 * @param unreadyReason returns why clients should use another node, or empty if this node is ready
 * @param findings returns the problems that an operator should fix, on any node
 * @param address returns the address by which the findings name this node
 */
public record NodeHealth(
        Supplier<Optional<Fault>> refusal,
        Supplier<Optional<Part>> refusedPart,
        Supplier<Optional<Fault>> whyUnreadable,
        Supplier<Optional<Fault>> unreadyReason,
        Supplier<List<Diagnosis.Entry>> findings,
        Supplier<String> address) {

    private static final String UP = "UP";
    private static final String DOWN = "DOWN";
    private static final int NOT_NOW = 503;
    private static final Fault HIDDEN =
            new Fault.Unavailable(
                    new Phrase("the cause is hidden from callers outside the trusted networks"),
                    new Phrase("log in to see the cause"));

    /**
     * The health status of a node that runs but is not fully working. Spring Boot does not define
     * this status. Pharos sends it with HTTP 200, as Spring does for any custom status.
     */
    private static final String DEGRADED = "DEGRADED";

    /**
     * The two places where a node with a database stores data: the database and the Raft log. Each
     * constant has a description of the data that is stored there.
     */
    public enum Part {
        DATABASE("configurations and namespaces"),
        LOG("services, persistent instances and accounts");

        private final String words;

        Part(String words) {
            this.words = words;
        }
    }

    /** Returns the same health without its causes, which can name addresses and database users. */
    public NodeHealth withoutCauses() {
        return new NodeHealth(
                () -> refusal.get().map(_ -> HIDDEN),
                refusedPart,
                () -> whyUnreadable.get().map(_ -> HIDDEN),
                () -> unreadyReason.get().map(_ -> HIDDEN),
                findings,
                address);
    }

    /** Describes what the node currently cannot do, and why. Empty if the node is fully working. */
    public Optional<String> limitation() {
        String writes =
                refusedPart.get().map(part -> "writes of " + part.words).orElse("durable writes");
        String offer =
                whyUnreadable.get().isPresent()
                        ? "OK for ephemeral instances; durable data is not available yet: "
                        : "OK for reads and ephemeral instances; refuses " + writes + ": ";
        return durableReason().map(fault -> offer + fault.message());
    }

    /**
     * Returns why durable data cannot be read or written. The node's readiness is not considered,
     * because a node can be unready and still accept all writes, for example after an operator has
     * drained it.
     */
    private Optional<Fault> durableReason() {
        return whyUnreadable.get().or(refusal);
    }

    /** Returns the complete health report as JSON, in the format of Spring Boot Actuator. */
    public byte[] all(boolean withChinese) {
        Map<String, Consumer<JsonWriter>> parts = new LinkedHashMap<>();
        Optional<Fault> fault = durableReason();
        if (fault.isPresent()) {
            parts.put("durable", part -> down(part, fault.get(), refusedPart.get(), withChinese));
            parts.put("ephemeral", part -> part.text("status", UP));
        }
        Optional<Fault> unready = unreadyReason.get();
        if (unready.isPresent()) {
            parts.put(
                    "readiness", part -> down(part, unready.get(), Optional.empty(), withChinese));
        }
        String status = parts.isEmpty() ? UP : DEGRADED;
        List<Diagnosis.Entry> found = findings.get();
        if (!found.isEmpty()) {
            Consumer<JsonWriter> details =
                    json ->
                            json.objects("findings", found, FindingJson::write)
                                    .text("node", address.get());
            parts.put("findings", part -> part.text("status", UP).object("details", details));
        }
        return JsonWriter.object(
                json -> {
                    json.text("status", status);
                    if (!parts.isEmpty()) {
                        json.object("components", all -> parts.forEach(all::object));
                    }
                });
    }

    /**
     * Returns a JSON health report that covers only durable data. Send it with the HTTP status from
     * {@link #durableCode}.
     */
    public byte[] durable(boolean withChinese) {
        Optional<Fault> unavailable = durableReason();
        return JsonWriter.object(
                json ->
                        unavailable.ifPresentOrElse(
                                fault -> down(json, fault, refusedPart.get(), withChinese),
                                () -> json.text("status", UP)));
    }

    /** Returns whether the node accepts all durable writes. */
    public boolean isWritable() {
        return durableReason().isEmpty();
    }

    public int durableCode() {
        return isWritable() ? 200 : NOT_NOW;
    }

    private static void down(
            JsonWriter json, Fault fault, Optional<Part> only, boolean withChinese) {
        json.text("status", DOWN)
                .object(
                        "details",
                        details -> {
                            details.phrase("cause", fault.phrase(), withChinese);
                            only.ifPresent(part -> details.text("only", part.words));
                        });
    }
}
