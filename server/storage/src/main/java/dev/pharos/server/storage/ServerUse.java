package dev.pharos.server.storage;

import dev.pharos.server.spi.store.ClusterStore.Position;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * A node's report to the other nodes about its database server.
 *
 * @param primary the newest primary that the node knows
 * @param position the last change that the node serves
 * @param process identifies the server process to which the node writes now, if there is one
 * @param promised the only server to which the node may write during the next seconds
 */
public record ServerUse(
        Primary primary, Position position, OptionalLong process, OptionalLong promised) {
    private static final byte VERSION = 1;
    private static final int BYTES = 2 + 10 * Long.BYTES;

    byte[] encode() {
        UUID operation = position.operation().orElse(new UUID(0, 0));
        return ByteBuffer.allocate(BYTES)
                .put(VERSION)
                .putLong(primary.databaseId())
                .putLong(primary.predecessorId())
                .putLong(primary.term())
                .putLong(primary.server())
                .put((byte) (primary.isReplica() ? 1 : 0))
                .putLong(position.databaseId())
                .putLong(position.revision())
                .putLong(operation.getMostSignificantBits())
                .putLong(operation.getLeastSignificantBits())
                .putLong(process.orElse(0))
                .putLong(promised.orElse(0))
                .array();
    }

    /** Decodes an answer. A later version may only append fields, which this release ignores. */
    static ServerUse decode(byte[] answer) {
        ByteBuffer in = ByteBuffer.wrap(answer).position(1);
        var primary =
                new Primary(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.get() != 0);
        var position =
                new Position(
                        in.getLong(),
                        in.getLong(),
                        Optional.of(new UUID(in.getLong(), in.getLong()))
                                .filter(id -> !id.equals(new UUID(0, 0))));
        return new ServerUse(primary, position, unlessZero(in.getLong()), unlessZero(in.getLong()));
    }

    private static OptionalLong unlessZero(long value) {
        return value == 0 ? OptionalLong.empty() : OptionalLong.of(value);
    }
}
