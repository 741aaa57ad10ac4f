package dev.pharos.server.cluster.report;

import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.report.StoreMark.Standing;
import dev.pharos.server.spi.store.ClusterStore.Position;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Report of a member to the other members about its store of configurations.
 *
 * @param mark the store that its settings name
 * @param isRefused whether it has found that this is not the cluster's store
 * @param isLive whether its database takes its writes now, so that the position is current
 */
public record StoreReport(StoreMark mark, boolean isRefused, Position position, boolean isLive) {
    /** Returns the same report without the numbers that each publish changes. */
    StoreReport withoutCounters() {
        return new StoreReport(mark, isRefused, Position.start(position.databaseId()), isLive);
    }

    void write(ByteWriter out) {
        out.text(mark.standing().name());
        out.text(mark.address());
        out.flag(isRefused);
        out.int64(position.databaseId());
        out.int64(position.revision());
        out.optional(position.operation(), StoreReport::write);
        out.flag(isLive);
    }

    private static void write(ByteWriter out, UUID operation) {
        out.int64(operation.getMostSignificantBits());
        out.int64(operation.getLeastSignificantBits());
    }

    static StoreReport read(ByteReader in) {
        return new StoreReport(
                new StoreMark(standing(in.text()), in.text()),
                in.flag(),
                new Position(
                        in.int64(),
                        in.int64(),
                        in.optional(id -> new UUID(id.int64(), id.int64()))),
                in.flag());
    }

    /** An unknown standing, sent by a newer release, counts as not confirmed. */
    private static Standing standing(String name) {
        return Stream.of(Standing.values())
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElse(Standing.NONE);
    }
}
