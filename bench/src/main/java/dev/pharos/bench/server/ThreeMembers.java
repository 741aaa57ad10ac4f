package dev.pharos.bench.server;

import dev.pharos.bench.connection.LoadConnection;
import java.util.List;

/** Cluster of three processes on this machine that stores values under keys. */
public interface ThreeMembers extends AutoCloseable {
    int SIZE = 3;

    String name();

    List<Long> pids();

    /** Connects to a member over gRPC. */
    LoadConnection connect(int member) throws Exception;

    /** Encodes the request that stores a value. */
    byte[] write(String key, String value);

    /** Returns text that the answer to a successful write contains. */
    String success();

    @Override
    void close();
}
