package dev.pharos.server.cluster.membership;

import dev.pharos.core.model.NodeId;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.cluster.codec.Fields;
import dev.pharos.server.cluster.codec.Format;
import dev.pharos.server.cluster.codec.Formats;
import dev.pharos.server.cluster.codec.NamingFields;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.spi.NodeAddress;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The file in which a node remembers its cluster across restarts. The file is small, and each
 * change replaces it completely.
 */
public final class ClusterStateFile {
    private static final ChecksummedFile.Kind KIND =
            new ChecksummedFile.Kind(new Phrase("cluster state file"), 0x5048_434C_5553_5431L, 1);

    private static final Format<Content> FORMAT = ClusterStateFile::fields;

    private final Path file;
    private volatile Content content;

    /** The content of the file while {@link #forget} hides it. */
    private volatile Optional<Content> hidden = Optional.empty();

    /**
     * How far this node has come in becoming a member. Do not rename the constants, because their
     * names are stored in the file.
     */
    public enum Stage {
        /** The node does not belong to a cluster. */
        NONE,
        /** The node is founding a new cluster, and is its only member so far. */
        FOUNDING,
        /** The node is waiting to be added to an existing cluster. */
        JOINING,
        /** The node has become a member. From now on, its Raft log tells who the members are. */
        MEMBER,
        /**
         * The node was removed from its cluster. It serves no requests until it is a member again.
         */
        REMOVED
    }

    /**
     * The content of the file.
     *
     * @param cluster the id of the cluster, which is empty only in the stage {@link Stage#NONE}
     * @param known the last known address of each member, as written in the node list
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
     * Reads the file. If the file does not exist, the content is blank.
     *
     * @throws IOException if the file cannot be read, with a one-line reason
     */
    public static ClusterStateFile open(Path file) throws IOException {
        return new ClusterStateFile(file, Files.exists(file) ? read(file) : Content.BLANK);
    }

    public Content content() {
        return content;
    }

    /**
     * Throws if this node was a member but its Raft log is missing. Such a node has forgotten its
     * votes, and could vote twice in one term.
     */
    public void requireLog(boolean hasData) throws IOException {
        if ((content.stage == Stage.MEMBER || content.stage == Stage.REMOVED) && !hasData) {
            Phrase reason =
                    new Phrase(
                                    "this node was a member of the cluster {cluster}, but its Raft"
                                            + " log is missing from the data folder")
                            .with("cluster", content.cluster.orElseThrow());
            throw new FindingException(
                    FindingKind.FOLDER_DAMAGED
                            .at(file.toAbsolutePath().resolveSibling(".").normalize())
                            .with("reason", reason));
        }
    }

    /** Replaces the content, and blocks until it is safely on disk. */
    public void write(Content next) throws IOException {
        if (next.equals(content)) {
            return;
        }
        AtomicFile.replaceDurably(
                file,
                path ->
                        new ChecksummedFile(path, KIND)
                                .write(parts -> parts.accept(FORMAT.encode(next))));
        content = next;
        hidden = Optional.empty();
    }

    /**
     * Makes the content blank, without changing the file. With a blank file, the files of the empty
     * Raft log would look like the data of a standalone node after a restart.
     */
    void forget() {
        hidden = Optional.of(content);
        content = Content.BLANK;
    }

    /** Undoes {@link #forget}. Returns false if the content is not forgotten. */
    boolean recall() {
        Optional<Content> before = hidden;
        before.ifPresent(stored -> content = stored);
        hidden = Optional.empty();
        return before.isPresent();
    }

    private static Content read(Path file) throws IOException {
        List<Content> contents = new ArrayList<>();
        new ChecksummedFile(file, KIND).read(part -> contents.add(FORMAT.decode(part)));
        if (contents.size() != 1) {
            throw new PhrasedException(
                    new Phrase("{file} is damaged: it has {count} parts (expected: 1)")
                            .with("file", file)
                            .with("count", contents.size()));
        }
        return contents.getFirst();
    }

    private static Content fields(Fields<Content> io) {
        return new Content(
                io.constant(Content::stage, Stage.class),
                io.optional(Content::cluster, Formats.TEXT),
                io.field(Content::known, Format.map(NamingFields.NODE, NamingFields.NODE_ADDRESS)));
    }
}
