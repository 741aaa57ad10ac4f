package dev.pharos.server.fuzz;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.config.ListenParsers;
import dev.pharos.server.api.grpc.GrpcParsers;
import dev.pharos.server.api.http.HttpParsers;
import dev.pharos.server.api.json.JsonParsers;
import dev.pharos.server.api.transfer.ArchiveParsers;
import dev.pharos.server.cluster.ClusterParsers;
import dev.pharos.server.cluster.codec.CodecParsers;
import dev.pharos.server.cluster.raft.RaftParsers;
import dev.pharos.server.cluster.raft.storage.StorageParsers;
import dev.pharos.server.cluster.replication.ReplicationParsers;
import dev.pharos.server.cluster.transport.TransportParsers;
import dev.pharos.server.settings.PropertiesFile;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.SeedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Table of all parsers, for {@link ParserLaws} and {@link JazzerTest}. A parser that is private to
 * its package has its entry in a class of that package.
 */
final class Parsers {
    private Parsers() {}

    /** Returns all parsers; those of files write into the folder. */
    private static List<Parser> all(Path folder) throws IOException {
        return Stream.of(
                        HttpParsers.all(),
                        ListenParsers.all(),
                        JsonParsers.all(),
                        ArchiveParsers.all(),
                        GrpcParsers.all(),
                        CodecParsers.all(),
                        StorageParsers.all(folder),
                        RaftParsers.all(),
                        ReplicationParsers.all(folder),
                        TransportParsers.all(),
                        ClusterParsers.all(folder),
                        settings(folder))
                .flatMap(List::stream)
                .toList();
    }

    /** Returns the parser that {@code -Dparser=} names, or all. */
    static Stream<Parser> selected(Path folder) throws IOException {
        String name = System.getProperty("parser");
        List<Parser> all = all(folder);
        List<Parser> selected =
                all.stream().filter(one -> name == null || one.name().equals(name)).toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException(
                    "-Dparser=" + name + " (expected: one of " + all + ")");
        }
        return selected.stream();
    }

    private static List<Parser> settings(Path folder) {
        return List.of(
                Parser.ofFile(
                                "properties",
                                folder.resolve("application.properties"),
                                PropertiesFile::read,
                                Parser.utf8(
                                        "# ports\nserver.port=8848\r\na.b : x\\\n  y\n",
                                        "\ufeff名字＝\\u4e2d\n! c\nk\\ 1 C:\\\\d\n"))
                        .refusingWith(SettingException.class),
                Parser.ofText(
                                "seed-list",
                                text -> SeedNodes.parse(text, "cluster.conf", 8848),
                                "127.0.0.1:8848,127.0.0.2?raft_port=7848\n#"
                                        + " old\n[::1]:8850\nnode-1.example:80")
                        .refusingWith(FaultException.class));
    }
}
