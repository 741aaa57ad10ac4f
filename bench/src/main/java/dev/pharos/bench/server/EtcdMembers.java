package dev.pharos.bench.server;

import dev.pharos.bench.connection.EtcdConnection;
import dev.pharos.bench.connection.LoadConnection;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three members of etcd with its default settings. */
public final class EtcdMembers implements ThreeMembers {
    private static final int FIRST_PORT = 20_860;
    private static final int FIRST_PEER_PORT = 20_870;

    private final EventLoopGroup loops;
    private final String program;
    private final Path folder;
    private final List<BenchmarkServers.Launch> members = new ArrayList<>();

    public EtcdMembers(EventLoopGroup loops, String program, Path folder) {
        this.loops = loops;
        this.program = program;
        this.folder = folder;
    }

    @Override
    public void startAll() throws IOException, InterruptedException {
        for (int i = members.size(); i < SIZE; i++) {
            members.add(
                    BenchmarkServers.Launch.of(command(i), folder.resolve("etcd" + i + ".log")));
        }
        for (int i = 0; i < SIZE; i++) {
            int member = i;
            members.get(i).millisUntil(() -> accepts(member));
        }
    }

    private ProcessBuilder command(int member) {
        String all =
                IntStream.range(0, SIZE)
                        .mapToObj(i -> "etcd" + i + "=" + url(FIRST_PEER_PORT + i))
                        .collect(Collectors.joining(","));
        return new ProcessBuilder(
                program,
                "--name=etcd" + member,
                "--data-dir=" + folder.resolve("etcd" + member),
                "--listen-client-urls=" + url(FIRST_PORT + member),
                "--advertise-client-urls=" + url(FIRST_PORT + member),
                "--listen-peer-urls=" + url(FIRST_PEER_PORT + member),
                "--initial-advertise-peer-urls=" + url(FIRST_PEER_PORT + member),
                "--initial-cluster=" + all);
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    private boolean accepts(int member) {
        try (LoadConnection connection = connect(member)) {
            connection.ask(write("awaited", "x"));
            return true;
        } catch (Exception _) { // not yet
            return false;
        }
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public List<Long> pids() {
        return members.stream().map(BenchmarkServers.Launch::pid).toList();
    }

    @Override
    public LoadConnection connect(int member) {
        return new EtcdConnection(loops, FIRST_PORT + member);
    }

    @Override
    public byte[] write(String key, String value) {
        return EtcdConnection.put(key, value);
    }

    @Override
    public String success() {
        return ""; // etcd reports failures as the status of the call
    }

    @Override
    public void close() {
        members.forEach(member -> member.process().destroyForcibly());
        members.forEach(BenchmarkServers.Launch::kill);
        members.clear();
    }
}
