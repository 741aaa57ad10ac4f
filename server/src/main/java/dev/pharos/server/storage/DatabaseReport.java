package dev.pharos.server.storage;

import java.util.List;
import java.util.Map;

/**
 * Findings about a database that a node would use.
 *
 * @param place address of the database
 * @param server name and version of the database server
 * @param schema versions of Nacos that have such tables
 * @param counts rows by table
 * @param oddRows rows that Nacos does not write in this way, by kind; without kinds that have none
 * @param start the steps that the start of a node will take on the tables
 */
public record DatabaseReport(
        String place,
        String server,
        String schema,
        Map<String, Long> counts,
        List<OddRows> oddRows,
        List<String> start) {
    /**
     * Odd rows of one kind.
     *
     * @param example the first of them
     * @param effect how a node treats them
     */
    public record OddRows(String kind, long count, String example, String effect) {}
}
