package dev.pharos.server.storage;

import dev.pharos.core.access.AccessView;
import java.io.IOException;

/**
 * File of this node with the accounts that were equal in the database and in the cluster. Thread:
 * one at a time; blocks.
 */
public interface CommonAccounts {
    /** Replaces the accounts in the file. */
    void save(AccessView accounts) throws IOException;

    /** Returns the accounts that were saved last; none if there is no file. */
    AccessView load() throws IOException;
}
