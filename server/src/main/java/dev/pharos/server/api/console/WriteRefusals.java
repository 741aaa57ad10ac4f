package dev.pharos.server.api.console;

import dev.pharos.core.model.Fault;
import dev.pharos.server.api.json.JsonWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reasons why this node currently refuses writes of persistent data.
 *
 * @param database why the database cannot be written, if that is the case
 * @param storage why the database cannot be written, or else why the local Raft log cannot be
 *     written. Empty if both work.
 * @param cluster why the cluster cannot accept writes, for example because it has no leader
 * @param hasDatabase whether configurations are stored in a database. Writes to a database need no
 *     Raft quorum.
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
                                .text("reasonZh", one.fault().phrase().chinese())
                                .flag("hasNoLeader", one.fault() instanceof Fault.NoLeader));
    }

    /**
     * Returns the kinds of data that cannot be changed now: {@code configs} (the data in the
     * database), {@code others} (the data in the Raft log), or {@code all} (on a node without a
     * database).
     *
     * <p>The web console reloads whenever this result changes. Do not add the error messages to the
     * result, because they change every second.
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
