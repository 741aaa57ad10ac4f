package dev.pharos.server.cluster.raft.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cluster.codec.ChecksummedFile;
import dev.pharos.server.metrics.WriteTimer;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores this member's term, and its vote in that term. The file contains a magic number and a
 * version (8 bytes together), the term, the vote as length and text, and a CRC32C of these fields.
 *
 * <p>Call {@link #flush} before this node sends any Raft message. That method throws if the term
 * and the vote cannot be saved. The call is needed because JRaft ignores a failed write when it
 * steps down to a new term.
 *
 * <p>If a write fails because the disk is full, a later write can succeed. After any other failure,
 * every call throws and the listener is notified.
 */
public final class VoteStorage implements RaftMetaStorage {
    public static final String FILE = "votes";
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final byte[] HEAD = "PHVOTE\0\1".getBytes(UTF_8);

    /** The offset of the vote's text, counted from the end of {@link #HEAD}. */
    private static final int VOTE_AT = Long.BYTES + Integer.BYTES;

    private static final int FILE_MAX = 1 << 16;

    private final Disk disk;
    private final Listener listener;
    private volatile long term;
    private volatile PeerId votedFor;
    private boolean full;
    private @Nullable IOException failure;

    /** Whether the file contains the current term and vote. */
    private volatile boolean durable = true;

    /**
     * The listeners for writes of the vote file.
     *
     * @param diskSpace the listener that is notified when the disk is full. It must retry the
     *     write.
     * @param failed the callback for any other failure, after which the node must stop
     * @param writes the timer that measures how long the writes take
     */
    public record Listener(
            DiskSpaceListener diskSpace, Consumer<IOException> failed, WriteTimer writes) {}

    private VoteStorage(Disk disk, Listener listener, long term, PeerId votedFor) {
        this.disk = disk;
        this.listener = listener;
        this.term = term;
        this.votedFor = votedFor;
    }

    /**
     * Writes the file for a member that has never voted. Call this before any other file of the
     * member is created.
     */
    public static void create(Disk disk) throws IOException {
        write(disk, 0, PeerId.emptyPeer());
    }

    /**
     * Reads the file.
     *
     * @throws IOException if the file is damaged, with a one-line reason
     */
    public static VoteStorage open(Disk disk, Listener listener) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(FILE_MAX);
        try (Disk.OpenFile openFile = disk.open(FILE)) {
            openFile.read(bytes, 0);
        }
        int size = bytes.flip().limit() - Integer.BYTES;
        if (size < HEAD.length + VOTE_AT
                || bytes.getInt(size) != ChecksummedFile.checksum(bytes.slice(0, size))
                || !bytes.slice(0, HEAD.length).equals(ByteBuffer.wrap(HEAD))) {
            throw damaged(disk.folder().resolve(FILE));
        }
        bytes.position(HEAD.length);
        long term = bytes.getLong();
        byte[] votedFor = new byte[bytes.getInt()];
        bytes.get(votedFor);
        PeerId vote = PeerId.parsePeer(new String(votedFor, UTF_8));
        return new VoteStorage(disk, listener, term, vote);
    }

    /**
     * Sets the term and the vote, and writes them to disk unless they are already saved. Blocks.
     */
    synchronized void persist(long newTerm, PeerId vote) throws IOException {
        if (newTerm != term || !vote.equals(votedFor)) {
            durable = false;
            term = newTerm;
            votedFor = vote.copy();
        }
        flush();
    }

    /**
     * Returns whether the term {@code heard} is not newer than this member's term, and the vote
     * file is up to date. A message with such a term needs no disk write. Never blocks.
     */
    public boolean knows(long heard) {
        // Read term first and durable second. persist() clears durable before it changes term, so
        // this order never reports an unsaved term as saved.
        return heard <= term && durable;
    }

    /**
     * Writes the newest term and vote to disk, unless they are already saved.
     *
     * @throws LogException.Full if the disk is full
     */
    public void flush() throws IOException {
        if (!durable) {
            flushNow();
        }
    }

    private synchronized void flushNow() throws IOException {
        if (failure != null) {
            throw failure;
        }
        if (durable) {
            return;
        }
        listener.writes().begin();
        try {
            write(disk, term, votedFor);
        } catch (LogException.Full e) {
            if (!full) {
                full = true;
                LOG.error(
                        "the disk is full, so this node cannot save its vote in the leader"
                                + " election. It sends no Raft messages until the vote is saved:"
                                + " {}",
                        e.getMessage());
                listener.diskSpace().diskFull(e);
            }
            throw e;
        } catch (IOException e) {
            Path file = disk.folder().resolve(FILE);
            failure = new IOException("the vote could not be written to " + file + ": " + e, e);
            listener.failed().accept(failure);
            throw failure;
        } finally {
            listener.writes().end();
        }
        durable = true;
        if (full) {
            full = false;
            LOG.info(
                    "this node has saved its vote in the leader election, and sends Raft messages"
                            + " again");
            listener.diskSpace().spaceAvailable();
        }
        if (!votedFor.isEmpty()) {
            LOG.info("voted term={} for={}", term, votedFor.getIp());
        }
    }

    @Override
    public boolean init(RaftMetaStorageOptions options) {
        return true;
    }

    @Override
    public void shutdown() {}

    @Override
    public boolean setTerm(long newTerm) {
        return setTermAndVotedFor(newTerm, getVotedFor());
    }

    @Override
    public long getTerm() {
        return term;
    }

    @Override
    public boolean setVotedFor(PeerId vote) {
        return setTermAndVotedFor(getTerm(), vote);
    }

    @Override
    public PeerId getVotedFor() {
        return votedFor;
    }

    @Override
    public boolean setTermAndVotedFor(long newTerm, PeerId vote) {
        try {
            persist(newTerm, vote);
            return true;
        } catch (LogException.Full _) {
            return false; // JRaft then does not request or grant the vote.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Disk disk, long term, PeerId votedFor) throws IOException {
        byte[] vote = votedFor.toString().getBytes(UTF_8);
        ByteBuffer bytes = ByteBuffer.allocate(HEAD.length + VOTE_AT + vote.length + Integer.BYTES);
        bytes.put(HEAD).putLong(term).putInt(vote.length).put(vote);
        bytes.putInt(ChecksummedFile.checksum(bytes.duplicate().flip())).flip();
        disk.replace(FILE, bytes);
    }

    private static IOException damaged(Path file) {
        return new PhrasedException(
                new Phrase(
                                "the votes in {file} are damaged. Without this file, the node could"
                                        + " vote twice in one election. Restore the data folder"
                                        + " from a backup, or start the node with an empty data"
                                        + " folder")
                        .with("file", file));
    }
}
