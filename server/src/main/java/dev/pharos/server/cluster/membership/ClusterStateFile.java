package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * File with what a node must remember of its cluster over a restart. It is small, and replaced as a
 * whole at each change.
 */
public final class ClusterStateFile {
    private static final ChecksummedFile.Kind KIND =
            new ChecksummedFile.Kind("record of the cluster", 0x5048_434C_5553_5431L, 1);

    private final Path file;
    private volatile Content content;

    /** Progress of this node towards membership. The names are part of the file format. */
    public enum Stage {
        /** Belongs to no cluster. */
        NONE,
        /** Founds a new cluster, of which it is the only member so far. */
        FOUNDING,
        /** Waits to be added to an existing cluster. */
        JOINING,
        /** Has been a member; its log holds everything else. */
        MEMBER,
        /** Was removed from its cluster, and serves nothing until it is a member again. */
        REMOVED
    }

    /**
     * Content of the file.
     *
     * @param cluster the id of the cluster; empty only in the stage {@link Stage#NONE}
     * @param known the last known address of each member, as listed in the seed list
     */
    public record Content(
            Stage stage, Optional<String> cluster, NavigableMap<NodeId, NodeAddress> known) {
        static final Content BLANK = new Content(Stage.NONE, Optional.empty(), new TreeMap<>());

        public Content {
            known = new TreeMap<>(known);
        }

        Content in(Stage next, String id) {
            return new Content(next, Optional.of(id), known);
        }

        Content in(Stage next) {
            return new Content(next, cluster, known);
        }

        Content with(NavigableMap<NodeId, NodeAddress> others) {
            return new Content(stage, cluster, others);
        }
    }

    private ClusterStateFile(Path file, Content content) {
        this.file = file;
        this.content = content;
    }

    /**
     * Reads the file; without one, the content is blank.
     *
     * @throws IOException in one line, what is wrong with the file
     */
    public static ClusterStateFile open(Path file) throws IOException {
        return new ClusterStateFile(file, Files.exists(file) ? read(file) : Content.BLANK);
    }

    public Content content() {
        return content;
    }

    /** Refuses the folder of a member whose log is gone, as the member could vote a second time. */
    public void requireLog(boolean hasData) throws IOException {
        if ((content.stage == Stage.MEMBER || content.stage == Stage.REMOVED) && !hasData) {
            String reason =
                    "this node was a member of the cluster "
                            + content.cluster.orElseThrow()
                            + ", but its log is gone from the data folder";
            throw new FindingException(
                    FindingKind.FOLDER_DAMAGED.at(
                            file.toAbsolutePath().resolveSibling(".").normalize(), reason));
        }
    }

    /** Replaces the content, which is durable on return. Blocks. */
    public void write(Content next) throws IOException {
        if (next.equals(content)) {
            return;
        }
        AtomicFile.replaceDurably(
                file,
                path -> new ChecksummedFile(path, KIND).write(parts -> parts.accept(encode(next))));
        content = next;
    }

    private static byte[] encode(Content content) {
        ByteWriter out = new ByteWriter();
        out.text(content.stage.name());
        out.optional(content.cluster, ByteWriter::text);
        out.each(
                content.known.entrySet(),
                (each, one) -> {
                    each.text(one.getKey().value());
                    each.text(one.getValue().host());
                    each.int32(one.getValue().port());
                });
        return out.toBytes();
    }

    private static Content read(Path file) throws IOException {
        List<Content> contents = new ArrayList<>();
        new ChecksummedFile(file, KIND).read(part -> contents.add(decode(new ByteReader(part))));
        if (contents.size() != 1) {
            throw new IOException(
                    file + " is damaged: it has " + contents.size() + " parts (expected: 1)");
        }
        return contents.getFirst();
    }

    private static Content decode(ByteReader in) {
        Stage stage = stage(in);
        Optional<String> cluster = in.optional(ByteReader::text);
        TreeMap<NodeId, NodeAddress> known = new TreeMap<>();
        in.each(one -> Map.entry(new NodeId(one.text()), new NodeAddress(one.text(), one.int32())))
                .forEach(one -> known.put(one.getKey(), one.getValue()));
        in.end();
        return new Content(stage, cluster, known);
    }

    private static Stage stage(ByteReader in) {
        String name = in.text();
        for (Stage stage : Stage.values()) {
            if (stage.name().equals(name)) {
                return stage;
            }
        }
        throw in.broken("the unknown stage " + name);
    }
}
