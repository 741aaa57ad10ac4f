package dev.pharos.server.cluster.replication;

import dev.pharos.core.model.ClientId;
import dev.pharos.core.naming.SilentClient;
import dev.pharos.core.naming.SilentClient.Kept;
import dev.pharos.core.naming.UnconfirmedInstance;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.cluster.replication.ReplicationMessages.Kind;
import java.util.List;
import java.util.stream.Gatherers;

/**
 * The messages in which a node names its silent clients. Times are sent relative to the present,
 * because each node has its own clock.
 */
final class SilenceReports {
    /** A message with this many clients stays within its size limit even with the longest names. */
    private static final int BATCH_MAX = 1 << 10;

    private SilenceReports() {}

    static List<byte[]> messages(List<SilentClient> clients, long nowMillis) {
        return clients.stream()
                .gather(Gatherers.windowFixed(BATCH_MAX))
                .map(batch -> Kind.SILENT_CLIENTS.message(format(nowMillis), batch))
                .toList();
    }

    static Format<List<SilentClient>> format(long nowMillis) {
        return Format.list(io -> client(io, nowMillis));
    }

    private static SilentClient client(Fields<SilentClient> io, long nowMillis) {
        return new SilentClient(
                io.field(SilentClient::service, NamingFields.SERVICE),
                new ClientId(io.text(one -> one.client().value())),
                io.int64(one -> one.sinceMillis() - nowMillis) + nowMillis,
                io.flag(SilentClient::isOneOff),
                io.optional(SilentClient::kept, kept -> kept(kept, nowMillis)));
    }

    private static Kept kept(Fields<Kept> io, long nowMillis) {
        return new Kept(
                io.constant(Kept::reason, UnconfirmedInstance.Reason.class),
                io.int64(one -> one.untilMillis() - nowMillis) + nowMillis);
    }
}
