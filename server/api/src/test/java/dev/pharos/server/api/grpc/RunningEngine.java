package dev.pharos.server.api.grpc;

import static dev.pharos.server.api.net.LoopClock.TIMEOUT;

import dev.pharos.server.api.net.EventLoops;
import dev.pharos.server.api.net.LoopClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A started gRPC server on a free port, with a handler of the test and its clients. */
final class RunningEngine implements AutoCloseable {
    final LoopClock clock = new LoopClock(1);
    private final EventLoops loops = clock.loops();
    final GrpcServer server;
    private final List<RpcProbe> probes = new ArrayList<>();

    RunningEngine(GrpcLimits limits, PayloadHandler handler) {
        GrpcServer.Sockets sockets =
                new GrpcServer.Sockets(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        loops,
                        Optional.empty());
        server =
                new GrpcServer(sockets, limits, handler, (_, _, _) -> {}, () -> 1_730_000_000_123L);
        try {
            server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static RunningEngine ready(GrpcLimits limits, PayloadHandler handler) {
        RunningEngine engine = new RunningEngine(limits, handler);
        engine.server.ready();
        return engine;
    }

    RpcProbe probe() {
        RpcProbe probe = RpcProbe.to(server.port());
        probes.add(probe);
        return probe;
    }

    /** Opens a plain socket to the server, for input that no gRPC client sends; reads time out. */
    Socket socket() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(RpcProbe.TIMEOUT_SECONDS));
        return socket;
    }

    @Override
    public void close() {
        probes.forEach(RpcProbe::close);
        server.close();
        loops.close();
    }

    /** Returns the standard limits, with a minute for clients to acknowledge a push. */
    static GrpcLimits standard() {
        GrpcLimits standard = GrpcLimits.STANDARD;
        GrpcLimits.Timeouts timeouts = standard.timeouts();
        return new GrpcLimits(
                standard.inbound(),
                standard.outbound(),
                new GrpcLimits.Timeouts(
                        timeouts.setup(),
                        timeouts.quietAfterSetup(),
                        timeouts.idle(),
                        timeouts.detection(),
                        Duration.ofMinutes(1),
                        timeouts.blocked()));
    }

    /**
     * Returns limits with these two timeouts. Set-ups, liveness checks and acknowledgements get
     * {@link LoopClock#TIMEOUT}.
     */
    static GrpcLimits limits(Duration silence, Duration blocked) {
        GrpcLimits standard = GrpcLimits.STANDARD;
        Duration quiet = standard.timeouts().quietAfterSetup();
        GrpcLimits.InboundLimits inbound = standard.inbound();
        return new GrpcLimits(
                new GrpcLimits.InboundLimits(
                        inbound.messageMaxBytes(),
                        inbound.callsMax(),
                        inbound.resetsMax(),
                        inbound.setupMaxBytes(),
                        inbound.pingEveryMin(),
                        inbound.inboundMaxBytes(),
                        /* messageTimeout= */ LoopClock.NEVER),
                standard.outbound(),
                new GrpcLimits.Timeouts(TIMEOUT, quiet, silence, TIMEOUT, TIMEOUT, blocked));
    }
}
