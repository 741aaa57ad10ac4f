package dev.pharos.server.api.dns;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.diagnosis.FindingRegistry;
import dev.pharos.server.fixtures.Parser;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.spi.log.CatchUpStatus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Parser of DNS queries, with all that follows from one. */
public final class DnsParsers {
    private DnsParsers() {}

    public static List<Parser> all() {
        Responder responder = new Responder(zone(2, CatchUpStatus.CAUGHT_UP), _ -> true, _ -> {});
        return List.of(
                Parser.of(
                        "dns-query",
                        input ->
                                responder
                                        .respond(
                                                Unpooled.wrappedBuffer(input),
                                                InetAddress.getLoopbackAddress(),
                                                true,
                                                UnpooledByteBufAllocator.DEFAULT)
                                        .ifPresent(ByteBuf::release),
                        List.of(
                                Messages.query(1, "shop.nacos"),
                                Messages.query(
                                        2,
                                        "_http._tcp.shop.DEFAULT_GROUP.public.nacos",
                                        Messages.OPT),
                                Messages.query(
                                        3,
                                        "0a000001.ip-address.nacos",
                                        "c00c 0005 0001 00000000 0002 c00c"))));
    }

    /** Returns a zone with the one service {@code shop}. */
    static Zone zone(int instances, CatchUpStatus status) {
        DnsSettings settings =
                new DnsSettings(
                        "nacos",
                        List.of(Namespace.PUBLIC),
                        ServiceName.DEFAULT_GROUP,
                        Duration.ofMinutes(1),
                        "127.0.0.1");
        ServiceName shop = new ServiceName(Namespace.PUBLIC, ServiceName.DEFAULT_GROUP, "shop");
        List<Instance> all =
                IntStream.range(0, instances)
                        .mapToObj(i -> Instance.at(shop, "10.0." + i / 256 + "." + i % 256, 80))
                        .toList();
        var view = new EncodedValue<>(new ServiceView(shop, Optional.empty(), all));
        ServiceIndex index = new ServiceIndex(settings, new FindingRegistry());
        index.set(shop, true);
        return new Zone(settings, index, _ -> Optional.of(view), status);
    }
}
