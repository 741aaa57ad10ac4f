package dev.pharos.server.api.console;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.JsonWord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
     * The data that cannot be changed: in the database, in the Raft log, or all data of a node
     * without a database.
     */
    public enum Changes implements JsonWord {
        CONFIGS,
        OTHERS,
        ALL
    }

    /**
     * A reason why this node refuses changes.
     *
     * @param changes the value configs means the data in the database, and others means the data in
     *     the Raft log
     */
    public record Refusal(Changes changes, Phrase reason, boolean hasNoLeader) {
        private Refusal(Changes changes, Fault fault) {
            this(changes, fault.phrase(), fault instanceof Fault.NoLeader);
        }
    }

    /**
     * Returns the kinds of data that cannot be changed now.
     *
     * <p>The web console reloads whenever this result changes. Do not add the error messages to the
     * result, because they change every second.
     */
    public List<String> changes() {
        return all().stream().map(one -> one.changes().name()).toList();
    }

    List<Refusal> all() {
        Optional<Fault> ofLog = database.isPresent() ? cluster : storage.or(() -> cluster);
        List<Refusal> all = new ArrayList<>();
        database.ifPresent(fault -> all.add(new Refusal(Changes.CONFIGS, fault)));
        Changes inLog = hasDatabase ? Changes.OTHERS : Changes.ALL;
        ofLog.ifPresent(fault -> all.add(new Refusal(inLog, fault)));
        return all;
    }
}
