package dev.pharos.server.api.console;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.json.JsonWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reasons why this node currently refuses durable writes.
 *
 * @param database the fault of the database, if any
 * @param storage the fault of the database or, if it has none, the fault of the local Raft log
 * @param cluster the fault of the cluster, such as a missing leader
 * @param hasDatabase whether configurations are stored in a database, and so need no quorum
 */
public record WriteRefusals(
        Optional<Fault> database,
        Optional<Fault> storage,
        Optional<Fault> cluster,
        boolean hasDatabase) {
    /** Writes each reason as JSON, together with the kind of changes that it blocks. */
    void write(JsonWriter json) {
        json.objects(
                "refusals",
                all(),
                (members, one) ->
                        members.text("changes", one.changes())
                                .text("reason", one.fault().message())
                                .flag("hasNoLeader", one.fault() instanceof Fault.NoLeader));
    }

    /**
     * Returns the kinds of changes that are refused. The reasons are left out, because their texts
     * change every second.
     */
    public List<String> changes() {
        return all().stream().map(Refusal::changes).toList();
    }

    private record Refusal(String changes, Fault fault) {}

    private List<Refusal> all() {
        Optional<Fault> ofLog = database.isPresent() ? cluster : storage.or(() -> cluster);
        return Stream.concat(
                        database.map(fault -> new Refusal("configs", fault)).stream(),
                        ofLog
                                .map(fault -> new Refusal(hasDatabase ? "others" : "all", fault))
                                .stream())
                .toList();
    }
}
