package dev.pharos.server.cluster.raft.storage;

/**
 * A listener that is notified when the disk is full, and when it has space again. Durable writes
 * should be refused between the two calls. The methods must not block.
 */
public interface DiskSpaceListener {
    DiskSpaceListener NONE = _ -> {};

    void diskFull(LogException.Full full);

    /** Called when the disk has space again, once for each call of {@link #diskFull}. */
    default void spaceAvailable() {}
}
