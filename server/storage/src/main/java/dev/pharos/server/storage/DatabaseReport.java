package dev.pharos.server.storage;

import dev.pharos.core.access.User;
import dev.pharos.core.model.Phrase;
import java.util.List;
import java.util.Map;

/**
 * The result of inspecting a database before a node uses it.
 *
 * @param place the address of the database
 * @param server the name and version of the database server
 * @param schema the range of Nacos versions that use the same table layout as this database
 * @param counts the number of rows in each table
 * @param oddRows the kinds of unusual rows that were found, which Nacos itself would not write
 * @param users the users in the tables, with their roles
 * @param obstacles the reasons why a node would stop, or would refuse all changes
 * @param steps the actions that a node will perform on the tables if there are no obstacles
 */
public record DatabaseReport(
        String place,
        String server,
        Phrase schema,
        Map<String, Long> counts,
        List<OddRows> oddRows,
        List<User> users,
        List<Phrase> obstacles,
        List<Phrase> steps) {
    /** Returns what happens when a node starts with this database. */
    public List<Phrase> start() {
        return obstacles.isEmpty() ? steps : obstacles;
    }

    /**
     * Describes the rows in the database that are unusual in the same way, such as all rows without
     * an md5.
     *
     * @param example a description of the first such row
     * @param effect an explanation of how a node treats these rows
     */
    public record OddRows(Phrase kind, long count, String example, Phrase effect) {}
}
