package dev.pharos.server.bootstrap;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.pharos.core.access.User;
import dev.pharos.server.bootstrap.process.HostNameCache;
import dev.pharos.server.bootstrap.process.Release;
import dev.pharos.server.bootstrap.services.FirstAdmin;
import dev.pharos.server.bootstrap.settings.Arguments;
import dev.pharos.server.bootstrap.settings.SettingsLoader;
import dev.pharos.server.files.Platform;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StopFile;
import dev.pharos.server.logging.LogText;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/** Main class of a node: parses the command line, runs the node and sets the exit code. */
public final class Main {
    /** The node cannot start, for example because of a port, the data folder or a setting. */
    private static final int CANNOT_START = 1;

    /** The command line is invalid. */
    private static final int WRONG_USE = 2;

    /** An invariant was violated; the node must be replaced, because its state may be wrong. */
    private static final int BROKEN = 70;

    private static final Duration CLOSING_MAX = Duration.ofSeconds(9);

    private static final String LOGIN_OF_LAST_START =
            "administrator: if there is none yet, the start that completes the cluster creates it,"
                    + " and shows its login";

    private static final String LOGIN_LATER =
            "administrator: no login could be created yet; if no other start shows one, pharos user"
                    + " reset "
                    + User.FIRST_ADMIN
                    + " does, once the cluster has a leader";

    private final AtomicInteger code = new AtomicInteger();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CountDownLatch ending = new CountDownLatch(1);

    private Main() {}

    /**
     * Exit codes: 0 stopped on request, 1 cannot start, 2 invalid command line, 70 internal error.
     */
    public static void main(String[] words) throws InterruptedException {
        switch (Arguments.parse(List.of(words))) {
            case Arguments.Start start -> System.exit(new Main().run(start));
            case Arguments.Help _ -> System.out.print(Arguments.USAGE);
            case Arguments.Version _ -> System.out.println("Pharos " + Release.version());
            case Arguments.Wrong wrong -> {
                System.err.println("pharos: " + wrong.line());
                System.exit(WRONG_USE);
            }
        }
    }

    private int run(Arguments.Start start) throws InterruptedException {
        HostNameCache.shorten();
        turnOffNettyDiagnostics();
        StopFile stopFile = new StopFile(Path.of(start.data()));
        try {
            Path home = Path.of(System.getProperty(LoadedSettings.HOME, ""));
            LoadedSettings loaded = new SettingsLoader(start, home).read();
            NodeRunner node =
                    NodeRunner.start(loaded, Path.of(start.data()), this::stopAfterFailure);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(node), "pharos-end"));
            // An interrupted request may have left the file; one that waits creates it again.
            stopFile.delete();
            Optional<FirstLoginFile> loginFile =
                    start.firstLogin().map(file -> new FirstLoginFile(Path.of(file)));
            if (loginFile.isPresent()) {
                loginFile
                        .get()
                        .announce(node.firstAdmin().filter(FirstAdmin::isMissing).isPresent());
            }
            System.out.print(node.banner().text(sinceJvmStart()));
            System.out.flush();
            node.firstAdmin().ifPresent(admin -> createFirstAdmin(admin, loginFile));
        } catch (IOException | SettingException e) {
            String line = "pharos: " + LogText.escape(reason(e));
            System.err.println(line);
            // If the folder is taken, the report file belongs to the running node.
            if (!DataFolder.isTaken(e)) {
                start.report().ifPresent(file -> report(Path.of(file), line));
            }
            return CANNOT_START;
        }
        awaitEnd(stopFile);
        return code.get();
    }

    /**
     * Events for the flight recorder take a tenth of the start, and the search for leaked buffers a
     * sixteenth of a request. Flags of the JVM turn them on again.
     */
    private static void turnOffNettyDiagnostics() {
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
    }

    private void awaitEnd(StopFile stopFile) throws InterruptedException {
        if (!Platform.IS_WINDOWS) {
            ending.await();
            return;
        }
        while (!stopFile.exists()
                && !ending.await(StopFile.INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {}
    }

    /**
     * Creates the first administrator, and shows its password on the terminal of this start. In the
     * background standard output is a log file, so the start script gets it in a file of its own.
     *
     * <p>Runs when the node is ready, because hashing the password takes as long as half a start.
     */
    private static void createFirstAdmin(FirstAdmin admin, Optional<FirstLoginFile> loginFile) {
        FirstAdmin.Result result = admin.create();
        if (loginFile.isPresent()) {
            loginFile.get().pass(terminalLine(result));
            admin.createUnattended(Main::print);
        } else if (result instanceof FirstAdmin.Result.Created(String password)) {
            print(password);
        } else {
            admin.createLater(Main::print);
        }
    }

    private static Optional<String> terminalLine(FirstAdmin.Result result) {
        return switch (result) {
            case FirstAdmin.Result.Created(String password) -> Optional.of(firstLogin(password));
            case FirstAdmin.Result.LeftToLastStart _ -> Optional.of(LOGIN_OF_LAST_START);
            case FirstAdmin.Result.TimedOut _ -> Optional.of(LOGIN_LATER);
            case FirstAdmin.Result.NotNeeded _ -> Optional.empty();
        };
    }

    /** Prints the password, unless standard output is a log: then how to get one. */
    private static void print(String password) {
        System.out.println(
                isOutputLogged()
                        ? "administrator: user "
                                + User.FIRST_ADMIN
                                + "; pharos user reset "
                                + User.FIRST_ADMIN
                                + " makes and shows a password"
                        : firstLogin(password));
        System.out.flush();
    }

    /**
     * Returns whether standard output goes to a file or the journal of systemd; on Windows, to
     * anything but a terminal.
     */
    private static boolean isOutputLogged() {
        if (Platform.IS_WINDOWS) {
            return !Platform.hasTerminal();
        }
        return System.getenv("JOURNAL_STREAM") != null
                || Files.isRegularFile(Path.of("/proc/self/fd/1"));
    }

    private static String firstLogin(String password) {
        return "administrator: user "
                + User.FIRST_ADMIN
                + ", password "
                + password
                + " (shown only now; pharos user reset "
                + User.FIRST_ADMIN
                + " makes a new one)";
    }

    /**
     * Returns the message of a failure. Many file system exceptions have only the file name as
     * message, so the reason is added.
     */
    static String reason(Exception failure) {
        if (!(failure instanceof FileSystemException file) || file.getReason() != null) {
            return String.valueOf(failure.getMessage());
        }
        return file.getFile()
                + switch (file) {
                    case AccessDeniedException _ ->
                            ": permission denied (expected: all files in the data folder belong to"
                                    + " the user who starts the node)";
                    case FileAlreadyExistsException _ ->
                            ": a file with this name exists (expected: a folder, or nothing)";
                    case NoSuchFileException _ -> ": the file does not exist";
                    default -> ": " + file.getClass().getSimpleName();
                };
    }

    private static void report(Path file, String line) {
        try {
            Files.writeString(file, line + "\n", CREATE, APPEND);
        } catch (IOException _) {
            // The reason was already printed to the terminal.
        }
    }

    private static long sinceJvmStart() {
        return System.currentTimeMillis() - ManagementFactory.getRuntimeMXBean().getStartTime();
    }

    /**
     * Stops the node when an event loop or task has failed, because its state can no longer be
     * trusted. Failures during shutdown are only logged: running work may need a part that is
     * closed already.
     */
    private void stopAfterFailure(String loop, Throwable failure) {
        if (closing.get()) {
            LoggerFactory.getLogger(Main.class)
                    .info("failed during shutdown: loop={}", loop, failure);
            return;
        }
        LoggerFactory.getLogger(Main.class)
                .error("internal error, stopping this node: loop={}", loop, failure);
        code.set(BROKEN);
        ending.countDown();
    }

    /**
     * Closes the node; runs as shutdown hook after a signal or {@link System#exit}. The process is
     * halted, because the exit code after a signal would otherwise be 143.
     */
    private void end(NodeRunner node) {
        closing.set(true);
        Thread close = new Thread(node::close, "pharos-close");
        close.setDaemon(true);
        close.start();
        try {
            boolean closed = close.join(CLOSING_MAX);
            String late = "pharos: not closed within " + CLOSING_MAX.toSeconds() + " s";
            System.out.println(closed ? "stopped" : late);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(code.get());
    }
}
