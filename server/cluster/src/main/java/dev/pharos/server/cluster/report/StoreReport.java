package dev.pharos.server.cluster.report;

import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.report.StoreMark.Standing;
import dev.pharos.server.spi.store.ClusterStore.Position;
import java.util.UUID;

/**
 * A member's report to the other members about its configuration store.
 *
 * @param mark the store that the member is configured to use
 * @param isRefused whether the member has found that this store is not the cluster's store
 * @param isLive whether the member currently follows the changes in its database and can write to
 *     it. If not, {@code position} may be out of date.
 */
public record StoreReport(StoreMark mark, boolean isRefused, Position position, boolean isLive) {
    /** Returns a copy without the numbers that change whenever a configuration is published. */
    StoreReport withoutCounters() {
        return new StoreReport(mark, isRefused, Position.start(position.databaseId()), isLive);
    }

    static StoreReport fields(Fields<StoreReport> io) {
        return new StoreReport(
                io.field(StoreReport::mark, StoreReport::markFields),
                io.flag(StoreReport::isRefused),
                io.field(StoreReport::position, StoreReport::positionFields),
                io.flag(StoreReport::isLive));
    }

    /** An unknown {@link Standing} from a newer release is treated as "not confirmed". */
    private static StoreMark markFields(Fields<StoreMark> io) {
        return new StoreMark(
                io.field(StoreMark::standing, Format.constantOr(Standing.NONE)),
                io.text(StoreMark::address));
    }

    private static Position positionFields(Fields<Position> io) {
        return new Position(
                io.int64(Position::databaseId),
                io.int64(Position::revision),
                io.optional(Position::operation, StoreReport::uuid));
    }

    private static UUID uuid(Fields<UUID> io) {
        return new UUID(
                io.int64(UUID::getMostSignificantBits), io.int64(UUID::getLeastSignificantBits));
    }
}
