package dev.pharos.server.api.console;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.json.JsonWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reasons why this node currently refuses writes of persistent data.
 *
 * @param database the reason why the database cannot be written, if any
 * @param storage the reason why the database or the local Raft log cannot be written, if any. If
 *     neither can be written, this is the reason for the database
 * @param cluster the reason why the cluster cannot accept writes, such as a missing leader
 * @param hasDatabase whether configurations are stored in a database, and so need no quorum
 */
public record WriteRefusals(
        Optional<Fault> database,
        Optional<Fault> storage,
        Optional<Fault> cluster,
        boolean hasDatabase) {
    /**
     * Writes the reasons for refusing writes as JSON. Each reason comes with the kind of changes
     * that is refused.
     */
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
     * Returns which changes are refused: {@code configs} for the data in the database, {@code
     * others} for the data that is not in the database, or {@code all} on a node without a
     * database.
     *
     * <p>Open consoles are told to reload whenever this result changes. The result omits the
     * reasons for the refusals, because their text changes every second and would cause constant
     * reloads.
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
