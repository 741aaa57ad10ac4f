package dev.pharos.server.cluster.raft.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import dev.pharos.server.metrics.WriteTimer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Term of this member, and its vote in that term. File format: 8 bytes of name and version, the
 * term, the vote as length and text, CRC32C of all before.
 *
 * <p>Fails: the library ignores a failed write when it steps down to a new term. So {@link #flush}
 * must be called before anything leaves this node; it throws until the newest term and vote are
 * durable. A full disk has no other effect. After any other failure every call throws, and the
 * owner is notified.
 */
public final class VoteStorage implements RaftMetaStorage {
    public static final String FILE = "votes";
    private static final String TEMPORARY = FILE + ".new";
    private static final Logger LOG = LoggerFactory.getLogger("dev.pharos.raft");
    private static final byte[] HEAD = "PHVOTE\0\1".getBytes(UTF_8);

    /** Offset of the vote's text from the end of the head. */
    private static final int VOTE_AT = Long.BYTES + Integer.BYTES;

    private static final int FILE_MAX = 1 << 16;

    private final Disk disk;
    private final Listener listener;
    private volatile long term;
    private volatile PeerId votedFor;
    private boolean full;
    private @Nullable IOException failure;

    /** Whether the file has the present term and vote. */
    private volatile boolean durable = true;

    /**
     * Observers of the writes of votes.
     *
     * @param diskSpace notified when there is no disk space for it; repeats the write
     * @param failed notified when the node must stop
     * @param writes measures how long they take
     */
    public record Listener(
            DiskSpaceListener diskSpace, Consumer<IOException> failed, WriteTimer writes) {}

    private VoteStorage(Disk disk, Listener listener, long term, PeerId votedFor) {
        this.disk = disk;
        this.listener = listener;
        this.term = term;
        this.votedFor = votedFor;
    }

    /** Writes the file of a member that has never voted. Order: before all other files. */
    public static void create(Disk disk) throws IOException {
        write(disk, 0, PeerId.emptyPeer());
    }

    /**
     * Reads the file.
     *
     * @throws IOException with one line that says what is wrong with it
     */
    public static VoteStorage open(Disk disk, Listener listener) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(FILE_MAX);
        try (Disk.OpenFile openFile = disk.open(FILE)) {
            openFile.read(bytes, 0);
        }
        int size = bytes.flip().limit() - Integer.BYTES;
        if (size < HEAD.length + VOTE_AT
                || bytes.getInt(size) != crc(bytes.slice(0, size))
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

    /** Sets the vote, and makes it durable; writes nothing if it already is. Blocks. */
    synchronized void persist(long newTerm, PeerId vote) throws IOException {
        if (newTerm != term || !vote.equals(votedFor)) {
            durable = false;
            term = newTerm;
            votedFor = vote.copy();
        }
        flush();
    }

    /**
     * Returns whether a message of this term can be handled without writing a vote, or waiting for
     * such a write. Never blocks.
     */
    public boolean knows(long heard) {
        return heard <= term && durable; // in this order: a new term is not durable at first
    }

    /**
     * Makes the newest vote durable.
     *
     * @throws LogException.Full if there is no disk space for it now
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
                        "this member sends nothing until its vote can be written: {}",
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
            LOG.info("the vote has been written");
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
            return false; // the library then neither asks for votes nor grants one
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(Disk disk, long term, PeerId votedFor) throws IOException {
        byte[] vote = votedFor.toString().getBytes(UTF_8);
        ByteBuffer bytes = ByteBuffer.allocate(HEAD.length + VOTE_AT + vote.length + Integer.BYTES);
        bytes.put(HEAD).putLong(term).putInt(vote.length).put(vote);
        bytes.putInt(crc(bytes.duplicate().flip())).flip();
        try (Disk.OpenFile openFile = disk.open(TEMPORARY)) {
            openFile.truncate(0);
            openFile.write(bytes, 0);
            openFile.sync();
        }
        disk.rename(TEMPORARY, FILE);
    }

    private static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private static IOException damaged(Path file) {
        return new IOException(
                "the votes in "
                        + file
                        + " are damaged, and a guess could make this node vote twice"
                        + " (remedy: restore the data folder from a backup, or start it empty)");
    }
}
