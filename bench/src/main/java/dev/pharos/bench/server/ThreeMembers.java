package dev.pharos.bench.server;

import dev.pharos.bench.connection.LoadConnection;
import java.io.IOException;
import java.util.List;

/** Cluster of three processes on this machine that stores values under keys. */
public interface ThreeMembers extends AutoCloseable {
    int SIZE = 3;

    String name();

    List<Long> pids();

    /** Starts the members that do not run, and waits until each accepts a write. */
    void startAll() throws IOException, InterruptedException;

    /** Connects to a member over gRPC. */
    LoadConnection connect(int member) throws Exception;

    /** Encodes the request that stores a value. */
    byte[] write(String key, String value);

    /** Returns text that the answer to a successful write contains. */
    String success();

    /** Kills all members at the same moment. They can be started again. */
    @Override
    void close();
}
