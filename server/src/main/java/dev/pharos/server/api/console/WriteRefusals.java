package dev.pharos.server.api.console;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.json.JsonWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reasons why this node refuses durable writes now.
 *
 * @param database reason of the database
 * @param storage reason of the database, or else of the log in the data folder
 * @param cluster reason of the cluster
 * @param hasDatabase whether configurations are in a database, and so need no majority
 */
public record WriteRefusals(
        Optional<Fault> database,
        Optional<Fault> storage,
        Optional<Fault> cluster,
        boolean hasDatabase) {
    /** Writes each reason with the changes that it refuses. */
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
     * Returns the kinds of changes that are refused, without reasons, which change by the second.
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
