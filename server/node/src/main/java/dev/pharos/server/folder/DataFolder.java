package dev.pharos.server.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.Secrets;
import dev.pharos.server.diagnosis.LockOwner;
import dev.pharos.server.diagnosis.PortOwner;
import dev.pharos.server.files.AtomicFile;
import dev.pharos.server.files.FileUtils;
import dev.pharos.server.files.OwnerOnly;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** The data folder of a node. While it is open, a lock keeps other nodes from using it. */
public final class DataFolder implements AutoCloseable {
    /** The name of the subfolder that exists while a restore is incomplete. */
    public static final String RESTORING = "restoring";

    /** The name of the file with the persistent cluster state. */
    public static final String CLUSTER_STATE = "cluster";

    /**
     * The name of the file that records where the node stores its configurations: in a database or
     * in this folder. The node uses this file if the settings do not say where to store them.
     */
    public static final String STORE = "store";

    /** The content of the file {@link #STORE} for a node that uses a database. */
    public static final String STORE_DATABASE = "database";

    private static final String NODE_ID = "node-id";
    private static final String OPERATOR_TOKEN = "operator-token";
    private static final String OPERATOR_CERTIFICATE = "operator-certificate";
    private static final String LOCK = "pharos.lock";
    private static final String LOCAL_URL = "asked at ";
    private static final int NOTE_MAX = 1024;

    /**
     * The position of the only byte that is locked in the lock file. It lies after the end of the
     * file's text, because on Windows other processes cannot read locked bytes.
     *
     * <p>Older Pharos releases lock the whole file, including this byte. So an old node and a new
     * node also lock each other out.
     */
    private static final long LOCKED_BYTE = NOTE_MAX;

    private static final int ATTEMPTS_MAX = 10;
    private static final long RETRY_NANOS = 20_000_000;
    private static final Pattern ID = Pattern.compile("[0-9a-f]{16}");
    private static final Phrase MISSING =
            new Phrase("{missing} is missing, but there is {present}");

    private final Path path;
    private final FileChannel lock;

    private DataFolder(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /**
     * Creates the folder if necessary, locks it, and closes it to the other users of the machine.
     *
     * @throws IOException if another node is using the folder, or if the folder is not writable
     */
    public static DataFolder open(Path path) throws IOException {
        FileChannel lock;
        try {
            OwnerOnly.createFolder(path);
            lock = FileChannel.open(path.resolve(LOCK), CREATE, READ, WRITE);
        } catch (IOException e) {
            throw new FindingException(notWritable(path, e));
        }
        DataFolder folder = new DataFolder(path.toRealPath(), lock);
        if (!folder.acquireLock()) {
            Finding locked = locked(folder.path, folder.note(), FindingKind.FOLDER_LOCKED);
            lock.close();
            throw new FindingException(locked);
        }
        folder.write("pid " + ProcessHandle.current().pid());
        folder.keepOthersOut();
        return folder;
    }

    private void keepOthersOut() {
        List<Path> open = new ArrayList<>();
        try {
            UserPrincipal user = Files.getOwner(path.resolve(LOCK));
            open.addAll(OwnerOnly.restrict(path, user));
            if (Files.isSymbolicLink(log()) && Files.isDirectory(log())) {
                open.addAll(OwnerOnly.restrict(log().toRealPath(), user));
            }
        } catch (IOException | UncheckedIOException _) {
            open.add(path);
        }
        if (!open.isEmpty()) {
            LoggerFactory.getLogger(DataFolder.class)
                    .warn(
                            "{}",
                            new Phrase(
                                            "other users of this machine may be able"
                                                    + " to read the data folder {folder},"
                                                    + " because Pharos cannot change the"
                                                    + " permissions of {file}. Restrict the"
                                                    + " access to the folder yourself, for"
                                                    + " example with the options of its mount")
                                    .with("folder", path)
                                    .with("file", open.getFirst()));
        }
    }

    /** Returns whether {@link #open} has failed because another node has locked the folder. */
    public static boolean isTaken(Exception failure) {
        return failure instanceof FindingException known
                && known.finding().name().equals(FindingKind.FOLDER_LOCKED.code());
    }

    /**
     * Checks whether {@link #open} would fail, and returns the reason. Changes nothing. Use this to
     * find out why a node does not answer.
     */
    public static Optional<Finding> check(Path path) {
        Path file = path.resolve(LOCK);
        try {
            if (Files.exists(file)) {
                try (FileChannel channel = FileChannel.open(file, READ, WRITE)) {
                    if (!isFree(channel)) {
                        String note = text(channel).lines().findFirst().orElse("");
                        return Optional.of(locked(path, note, FindingKind.NODE_SILENT));
                    }
                }
            }
            Path existing = nearestExisting(path);
            if (!Files.isDirectory(existing)) {
                throw new FileSystemException(existing.toString(), null, "Not a directory");
            }
            existing.getFileSystem().provider().checkAccess(existing, AccessMode.WRITE);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(notWritable(path, e));
        }
    }

    /**
     * Returns the problem to report when another process has locked the folder. That process is
     * taken to be a node if the lock file names its pid.
     *
     * @param note the first line of the lock file, where a node writes its pid
     * @param ofNode the kind of problem to report if a node holds the lock
     */
    private static Finding locked(Path path, String note, FindingKind ofNode) {
        Path file = path.resolve(LOCK);
        Optional<Phrase> other =
                LockOwner.find(file)
                        .filter(owner -> !(note + ",").startsWith("pid " + owner.pid() + ","))
                        .map(PortOwner::describe);
        if (other.isEmpty() && !note.isEmpty()) {
            return ofNode.at(path).with("owner", note);
        }
        Phrase unknown =
                new Phrase("run `fuser -v {file}` as root to see which process holds the lock");
        return FindingKind.NODE_SILENT
                .at(path)
                .with("owner", other.orElse(unknown.with("file", file)));
    }

    /** Returns the path if it exists, and otherwise its nearest existing ancestor. */
    public static Path nearestExisting(Path path) {
        Path absolute = path.toAbsolutePath();
        Path parent = absolute.getParent();
        return parent == null || Files.exists(absolute) ? absolute : nearestExisting(parent);
    }

    private static Finding notWritable(Path path, IOException failure) {
        Phrase reason =
                switch (failure) {
                    case FileSystemException refusal when refusal.getReason() != null ->
                            ForeignText.of(refusal.getReason());
                    case AccessDeniedException _ -> new Phrase("Permission denied");
                    case FileAlreadyExistsException _ -> new Phrase("Not a directory");
                    default -> Phrase.of(failure);
                };
        return FindingKind.FOLDER_NOT_WRITABLE.at(path).with("reason", reason);
    }

    /** Returns the text of a small file without the spaces around it, or empty if it is missing. */
    public static Optional<String> read(Path folder, String name) throws IOException {
        Path file = folder.resolve(name);
        return Files.exists(file)
                ? Optional.of(new String(Files.readAllBytes(file), UTF_8).strip())
                : Optional.empty();
    }

    public Path path() {
        return path;
    }

    /** Returns the folder of the Raft log and its snapshots. */
    public Path log() {
        return log(path);
    }

    /**
     * Returns the folder of the Raft log and its snapshots. Works without opening the data folder.
     */
    public static Path log(Path path) {
        return path.resolve("raft");
    }

    /** Returns the file with the persistent cluster state. */
    public Path clusterState() {
        return path.resolve(CLUSTER_STATE);
    }

    /** Returns the file in which this node keeps a local copy of the database's configurations. */
    public Path configCopy() {
        return configCopy(path);
    }

    /**
     * Returns the file in which a node keeps a local copy of the database's configurations. Works
     * without opening the data folder.
     */
    public static Path configCopy(Path path) {
        return path.resolve("configurations");
    }

    /** Returns the file that remembers the accounts from the last sync with the database. */
    public static Path commonAccounts(Path path) {
        return path.resolve("accounts");
    }

    /** Returns the file with the snapshot of ephemeral instances. */
    public Path ephemeralSnapshot() {
        return path.resolve("instances");
    }

    /**
     * Returns the id of this node, and generates it at the first start. The id stays the same for
     * as long as the folder exists, even if the node's address changes.
     *
     * @throws IOException if the folder has an id but no Raft log, or a Raft log but no id
     */
    public String nodeId(RandomGenerator random) throws IOException {
        Optional<String> stored = storedNodeId(path);
        if (stored.isPresent()) {
            return stored.get();
        }
        String id = newId(random);
        new StoreBeginningFile(path).markEmpty();
        // Creates and syncs the folder of the Raft log first, and writes the node id afterwards. A
        // node id without that folder then always means data loss, and never an interrupted first
        // start.
        OwnerOnly.createFolder(log());
        FileUtils.sync(path);
        setNodeId(id);
        return id;
    }

    /**
     * Returns the node id that is stored in a folder, or empty if no node has started there yet.
     * Changes nothing.
     *
     * @throws IOException in the same cases as {@link #nodeId}
     */
    public static Optional<String> storedNodeId(Path path) throws IOException {
        if (Files.exists(path.resolve(RESTORING))) {
            throw new FindingException(FindingKind.RESTORE_UNFINISHED.at(path));
        }
        Path file = path.resolve(NODE_ID);
        if (!Files.exists(file)) {
            if (FileUtils.hasFiles(log(path))) {
                throw damaged(path, MISSING.with("missing", file).with("present", log(path)));
            }
            return Optional.empty();
        }
        if (!Files.isDirectory(log(path))) {
            throw damaged(path, MISSING.with("missing", log(path)).with("present", file));
        }
        String id = new String(Files.readAllBytes(file), UTF_8).strip();
        if (!ID.matcher(id).matches()) {
            throw damaged(
                    path,
                    new Phrase("{file} contains no node id (expected: 16 hex digits)")
                            .with("file", file));
        }
        return Optional.of(id);
    }

    private static IOException damaged(Path path, Phrase reason) {
        return new FindingException(FindingKind.FOLDER_DAMAGED.at(path).with("reason", reason));
    }

    /**
     * Generates the operator token, which gives the command line full access to this node. Anyone
     * who can read the token file is trusted. The token is valid until the next start.
     */
    public String makeOperatorToken() throws IOException {
        String token = Secrets.random();
        AtomicFile.write(path, OPERATOR_TOKEN, token);
        return token;
    }

    /**
     * Returns the operator token of a data folder, or empty if it does not exist or this user
     * cannot read it.
     */
    public static Optional<String> operatorToken(Path path) {
        try {
            return Optional.of(Files.readString(path.resolve(OPERATOR_TOKEN), UTF_8).strip());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Writes the certificate and key that the command line presents to this node. */
    public void writeOperatorCertificate(String pem) throws IOException {
        AtomicFile.write(path, OPERATOR_CERTIFICATE, pem);
    }

    /**
     * Returns the file with the TLS client certificate that the command-line tool uses. Returns
     * empty if the file does not exist or this user cannot read it.
     */
    public static Optional<Path> operatorCertificate(Path path) {
        return Optional.of(path.resolve(OPERATOR_CERTIFICATE)).filter(Files::isReadable);
    }

    public static String newId(RandomGenerator random) {
        return HexFormat.of().toHexDigits(random.nextLong());
    }

    /** Returns whether a node has ever stored data here. */
    public boolean hasData() {
        return Files.exists(log()) || Files.exists(path.resolve(NODE_ID));
    }

    /** Sets the node id of this folder. The id is safely on disk when this method returns. */
    public void setNodeId(String id) throws IOException {
        AtomicFile.write(path, NODE_ID, id);
    }

    /**
     * Writes the node's addresses into the lock file. Scripts read them there, and a second node
     * that starts on this folder shows them in its error.
     *
     * @param localUrl the URL at which the command line on this machine reaches the node
     */
    public void writeAddresses(String addresses, String localUrl) throws IOException {
        long pid = ProcessHandle.current().pid();
        write("pid " + pid + ", " + addresses + "\n" + LOCAL_URL + localUrl);
    }

    /**
     * Returns the URL of the node that runs on a folder. The URL is read from the lock file, but
     * only while that file is locked, because a killed node leaves its URL in the file.
     *
     * @return the URL, or empty if no node is running
     * @throws IOException if the node is not ready yet or the file cannot be read
     */
    public static Optional<String> runningNodeUrl(Path path) throws IOException {
        Optional<String> note = runningNodeNote(path);
        if (note.isEmpty()) {
            return Optional.empty();
        }
        List<String> lines = note.get().lines().toList();
        if (lines.size() < 2 || !lines.get(1).startsWith(LOCAL_URL)) {
            throw new PhrasedException(
                    new Phrase("the node on {folder} is not ready yet: {state}")
                            .with("folder", path)
                            .with("state", String.join(", ", lines)));
        }
        return Optional.of(lines.get(1).substring(LOCAL_URL.length()));
    }

    /**
     * Returns the text that the running node has written into the lock file, or empty if no node is
     * running. The text starts with the node's pid.
     */
    public static Optional<String> runningNodeNote(Path path) throws IOException {
        Path file = path.resolve(LOCK);
        boolean isOfOtherUser = Files.isDirectory(path) && !Files.isReadable(path);
        if (!Files.exists(file) && !isOfOtherUser) {
            return Optional.empty();
        }
        try (FileChannel channel = FileChannel.open(file, READ)) {
            return isFree(channel) ? Optional.empty() : Optional.of(text(channel));
        } catch (FileSystemException e) {
            throw new PhrasedException(
                    new Phrase(
                                    "{file} cannot be read{reason} (run the command as the user of"
                                            + " the node, or use --server HOST:PORT)")
                            .with("file", file)
                            .with("reason", reason(e)),
                    e);
        }
    }

    /** Empties the lock file and releases the lock. */
    @Override
    public void close() throws IOException {
        lock.truncate(0);
        lock.close();
    }

    /**
     * Locks the folder. Retries for a moment, because the command line locks the folder briefly to
     * check whether a node is running.
     */
    private boolean acquireLock() throws IOException {
        for (int i = 0; i < ATTEMPTS_MAX; i++) {
            try {
                if (lock.tryLock(LOCKED_BYTE, 1, false) != null) {
                    return true;
                }
            } catch (OverlappingFileLockException _) {
                // Another node in this process holds the lock.
            }
            LockSupport.parkNanos(RETRY_NANOS);
        }
        return false;
    }

    /** Returns whether no node holds the lock. */
    private static boolean isFree(FileChannel channel) throws IOException {
        try (FileLock mine = channel.tryLock(LOCKED_BYTE, 1, true)) {
            return mine != null;
        } catch (OverlappingFileLockException _) {
            return false; // A node in this process holds the lock.
        }
    }

    private void write(String line) throws IOException {
        ByteBuffer bytes = UTF_8.encode(line + "\n");
        int length = bytes.remaining();
        lock.write(bytes, 0);
        // Truncates after the write, so that readers never see an empty file.
        lock.truncate(length);
    }

    /**
     * Returns ": " and the operating system's reason for a failure, or an empty text if there is
     * none.
     */
    private static Phrase reason(FileSystemException e) {
        String reason = e.getReason();
        return reason == null ? Phrase.EMPTY : new Phrase(": ").plus(ForeignText.of(reason));
    }

    private static String text(FileChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(NOTE_MAX);
        int length = channel.read(bytes, 0);
        return length <= 0 ? "" : UTF_8.decode(bytes.flip()).toString().strip();
    }

    private String note() {
        try {
            return text(lock).lines().findFirst().orElse("");
        } catch (IOException _) {
            // The read can fail on Windows, if another program has locked the text of the file.
            return "";
        }
    }

    /**
     * Returns whether the folder was last used by a node that stored its configurations without a
     * database.
     */
    public boolean hasRunWithoutDatabase() throws IOException {
        return hasData()
                && !Files.exists(configCopy())
                && !read(path, STORE).equals(Optional.of(STORE_DATABASE));
    }
}
