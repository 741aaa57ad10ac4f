package dev.pharos.server.fuzz;

import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.config.ListenParsers;
import dev.pharos.server.api.dns.DnsParsers;
import dev.pharos.server.api.grpc.GrpcParsers;
import dev.pharos.server.api.http.HttpParsers;
import dev.pharos.server.api.json.JsonParsers;
import dev.pharos.server.api.transfer.ArchiveParsers;
import dev.pharos.server.cluster.codec.CodecParsers;
import dev.pharos.server.cluster.query.ClusterParsers;
import dev.pharos.server.cluster.raft.history.StorageParsers;
import dev.pharos.server.cluster.raft.rpc.RaftParsers;
import dev.pharos.server.cluster.replication.ReplicationParsers;
import dev.pharos.server.cluster.transport.TransportParsers;
import dev.pharos.server.fixtures.Parser;
import dev.pharos.server.remote.webhook.WebhookParsers;
import dev.pharos.server.settings.PropertiesFile;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.spi.cluster.SeedNodes;
import dev.pharos.server.text.SyntaxCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Table of all parsers, for {@link ParserLaws} and {@link JazzerTest}. A parser that is private to
 * its package has its entry in a class of that package.
 */
final class Parsers {
    private static final List<Group> GROUPS =
            List.of(
                    _ -> HttpParsers.all(),
                    _ -> ListenParsers.all(),
                    _ -> JsonParsers.all(),
                    _ -> ArchiveParsers.all(),
                    _ -> GrpcParsers.all(),
                    _ -> CodecParsers.all(),
                    StorageParsers::all,
                    _ -> RaftParsers.all(),
                    ReplicationParsers::all,
                    _ -> TransportParsers.all(),
                    ClusterParsers::all,
                    _ -> DnsParsers.all(),
                    _ -> WebhookParsers.all(),
                    _ -> contents(),
                    Parsers::settings);

    private Parsers() {}

    /** Creates related parsers. The parsers of files write into the folder. */
    private interface Group {
        List<Parser> create(Path folder) throws IOException;
    }

    /** A parser, and the number of its group. */
    record Entry(int group, Parser parser) {
        String name() {
            return parser.name();
        }
    }

    /** Returns the parser that {@code -Dparser=} names, or all. */
    static Stream<Entry> selected(Path folder) throws IOException {
        String name = System.getProperty("parser");
        List<Entry> all = new ArrayList<>();
        for (int group = 0; group < GROUPS.size(); group++) {
            for (Parser parser : ofGroup(group, folder)) {
                all.add(new Entry(group, parser));
            }
        }
        List<String> names = all.stream().map(Entry::name).toList();
        if (name != null && !names.contains(name)) {
            throw new IllegalArgumentException(
                    "-Dparser=" + name + " (expected: one of " + names + ")");
        }
        return all.stream().filter(one -> name == null || one.name().equals(name));
    }

    static List<Parser> ofGroup(int group, Path folder) throws IOException {
        return GROUPS.get(group).create(folder);
    }

    /** A problem is a value, so these refuse nothing. */
    private static List<Parser> contents() {
        return List.of(
                content(
                        "yaml",
                        "a: &x\n  - {b: 'c', d: \"\\u4e2d\\x41\"}\n  - !!str |\n    名\n?"
                                + " k\n: *x\n...\n%YAML 1.2\n---\n!<t%41> 1"),
                content("json", "{\"a\": [1, -2.5e3, \"\\u4e2d\", null], \"b\": {}}"),
                content(
                        "xml",
                        "<?xml version=\"1.0\"?><!DOCTYPE a [<!ENTITY e \"x\">]><a"
                                + " b=\"&e;\"><![CDATA[c]]>&#65;</a>"),
                content("properties", "# c\na=\\u4e2d\\\n  b\\\\\n"));
    }

    private static Parser content(String type, String sample) {
        return Parser.ofText("content-" + type, text -> SyntaxCheck.check(type, text), sample);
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
