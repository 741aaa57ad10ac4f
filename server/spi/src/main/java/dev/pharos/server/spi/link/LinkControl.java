package dev.pharos.server.spi.link;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** The requests that only the node which runs a link can answer. Thread-safe and non-blocking. */
public interface LinkControl {
    /**
     * Returns the status of a link.
     *
     * @param withClients whether to search the other side for its clients and for the data that is
     *     left there, which takes a few seconds
     */
    CompletionStage<LinkStatus> status(String link, boolean withClients);

    /**
     * Lets the link overwrite or remove configurations that it has kept back. Returns their names.
     *
     * @param configs the names of the configurations as the status shows them, or an empty list for
     *     all
     */
    CompletionStage<List<String>> overwrite(String link, List<String> configs);
}
