package dev.pharos.server.storage;

import dev.pharos.core.access.AccessView;
import java.io.IOException;

/**
 * A file on this node that stores the accounts that were last seen to be equal in the database and
 * in the cluster. The methods block, and only one thread may call them at a time.
 */
public interface CommonAccounts {
    /** Replaces the accounts in the file. */
    void save(AccessView accounts) throws IOException;

    /** Returns the accounts that were saved last. The view is empty if the file does not exist. */
    AccessView load() throws IOException;
}
