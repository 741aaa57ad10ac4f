package dev.pharos.server.bootstrap;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.pharos.core.access.User;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.process.HostNameCache;
import dev.pharos.server.bootstrap.process.ProductVersion;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import dev.pharos.server.bootstrap.services.FirstAdmin;
import dev.pharos.server.bootstrap.settings.Arguments;
import dev.pharos.server.bootstrap.settings.SettingsLoader;
import dev.pharos.server.files.Platform;
import dev.pharos.server.folder.DataFolder;
import dev.pharos.server.folder.StopFile;
import dev.pharos.server.logging.LogText;
import dev.pharos.server.logging.TranslatedWarnings;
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

/** The entry point of a node. It parses the command line, runs the node and sets the exit code. */
public final class Main {
    /** The exit code if the node cannot start, for example because a port is in use. */
    private static final int CANNOT_START = 1;

    /** The exit code if the command line is invalid. */
    private static final int WRONG_USE = 2;

    /**
     * The exit code after an internal error. The node stops because its data in memory may be
     * wrong.
     */
    private static final int BROKEN = 70;

    private static final Duration CLOSING_MAX = Duration.ofSeconds(9);

    /** A start script sets this system property if it shows the node's output on a terminal. */
    private static final String WATCHED = "start.watched";

    private static final String RESET = "pharos user reset " + User.FIRST_ADMIN;

    private static final Phrase LOGIN_OF_LAST_START =
            new Phrase(
                    "administrator: if the cluster has no administrator yet, the last node that you"
                            + " start creates the account and prints its password");

    private static final Phrase LOGIN_LATER =
            new Phrase(
                    "administrator: the account could not be created yet: {reason}. Run pharos"
                            + " doctor to see what to do. After that, run {command} to get a"
                            + " password");

    private final AtomicInteger code = new AtomicInteger();
    private final AtomicBoolean closing = new AtomicBoolean();
    private final CountDownLatch ending = new CountDownLatch(1);

    private Main() {}

    /**
     * Runs a node. The exit code is 0 after a requested stop, 1 if the node cannot start, 2 for an
     * invalid command line, and 70 after an internal error.
     */
    public static void main(String[] words) throws InterruptedException {
        TerminalLanguage.prepareOutput();
        switch (Arguments.parse(List.of(words))) {
            case Arguments.Start start -> System.exit(new Main().run(start));
            case Arguments.Help _ -> System.out.print(TerminalLanguage.text(Arguments.USAGE));
            case Arguments.Version _ -> System.out.println("Pharos " + ProductVersion.current());
            case Arguments.Wrong wrong -> {
                String line = "pharos: " + TerminalLanguage.text(wrong.line());
                System.err.println(line);
                wrong.report().ifPresent(file -> report(Path.of(file), line));
                System.exit(WRONG_USE);
            }
        }
    }

    private int run(Arguments.Start start) throws InterruptedException {
        HostNameCache.shorten();
        turnOffNettyDiagnostics();
        translateWarnings();
        StopFile stopFile = new StopFile(Path.of(start.data()));
        try {
            Path home = Path.of(System.getProperty(LoadedSettings.HOME, ""));
            LoadedSettings loaded = new SettingsLoader(start, home).read();
            NodeRunner node = new NodeRunner(loaded, Path.of(start.data()), this::stopAfterFailure);
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(node), "pharos-end"));
            // Delete a stop file that an interrupted stop command may have left behind, or this
            // node would stop at once. A stop command that is still running creates the file again.
            stopFile.delete();
            Optional<FirstLoginFile> loginFile =
                    start.firstLogin().map(file -> new FirstLoginFile(Path.of(file)));
            if (loginFile.isPresent()) {
                loginFile
                        .get()
                        .announce(node.firstAdmin().filter(FirstAdmin::isMissing).isPresent());
            }
            String ready = TerminalLanguage.textForScripts(Banner.ready(sinceJvmStart()));
            System.out.print(TerminalLanguage.text(node.banner().text()) + ready + "\n");
            System.out.flush();
            node.firstAdmin().ifPresent(admin -> createFirstAdmin(admin, loginFile));
        } catch (IOException | SettingException e) {
            String line = "pharos: " + LogText.escape(TerminalLanguage.text(reason(e)));
            System.err.println(line);
            // Write the error to the report file, unless the start failed because another node is
            // using the data folder. In that case the report file belongs to the running node.
            if (!DataFolder.isTaken(e)) {
                start.report().ifPresent(file -> report(Path.of(file), line));
            }
            return CANNOT_START;
        }
        awaitEnd(stopFile);
        return code.get();
    }

    /** Translates warnings if a person who has selected another language watches the start. */
    private static void translateWarnings() {
        Language language = TerminalLanguage.current();
        if (!language.isEnglish()
                && (TerminalLanguage.isAtTerminal() || Boolean.getBoolean(WATCHED))) {
            TranslatedWarnings.install(language, !TerminalLanguage.isAtTerminal());
        }
    }

    /**
     * Turns off Netty's flight recorder events and leak detection, unless JVM flags turn them on.
     * The events cost about 10% of the startup time. Leak detection costs about 6% of the
     * processing time of each request.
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
     * Creates the first administrator, and shows the password on the terminal. If the node runs in
     * the background, its standard output is a log file. The password then goes to the start script
     * through {@link FirstLoginFile}.
     *
     * <p>This runs after the node is ready, because hashing the password would make the startup 50%
     * longer.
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
            case FirstAdmin.Result.Created(String password) ->
                    Optional.of(TerminalLanguage.textForScripts(firstLogin(password)));
            case FirstAdmin.Result.LeftToLastStart _ ->
                    Optional.of(TerminalLanguage.text(LOGIN_OF_LAST_START));
            case FirstAdmin.Result.TimedOut(Phrase reason) -> {
                Phrase later = LOGIN_LATER.with("reason", reason).with("command", RESET);
                yield Optional.of(LogText.escape(TerminalLanguage.text(later)));
            }
            case FirstAdmin.Result.NotNeeded _ -> Optional.empty();
        };
    }

    /**
     * Prints the first administrator's password. If standard output goes to a log, the password is
     * not printed. The output then explains how to get a new password.
     */
    private static void print(String password) {
        Phrase hint =
                new Phrase("administrator: user {user}; run {command} to get a password")
                        .with("user", User.FIRST_ADMIN)
                        .with("command", RESET);
        System.out.println(
                TerminalLanguage.textForScripts(isOutputLogged() ? hint : firstLogin(password)));
        System.out.flush();
    }

    /**
     * Returns whether standard output goes to a file or to the systemd journal. On Windows, returns
     * true whenever standard output is not a terminal.
     */
    private static boolean isOutputLogged() {
        if (Platform.IS_WINDOWS) {
            return !Platform.hasTerminal();
        }
        return System.getenv("JOURNAL_STREAM") != null
                || Files.isRegularFile(Path.of("/proc/self/fd/1"));
    }

    /** The start scripts find the password by the words before it, in both languages. */
    private static Phrase firstLogin(String password) {
        return new Phrase(
                        "administrator: user {user}, password {password} (shown only now; if you"
                                + " lose the password, {command} makes a new one)")
                .with("user", User.FIRST_ADMIN)
                .with("password", password)
                .with("command", RESET);
    }

    /**
     * Returns the message of a failure. The message of many file system exceptions is only a file
     * name, so this method adds the reason.
     */
    static Phrase reason(Exception failure) {
        if (!(failure instanceof FileSystemException file) || file.getReason() != null) {
            return Phrase.messageOf(failure);
        }
        return Phrase.of(String.valueOf(file.getFile()))
                .plus(
                        switch (file) {
                            case AccessDeniedException _ ->
                                    new Phrase(
                                            ": permission denied (expected: all files in the data"
                                                    + " folder belong to the user who starts the"
                                                    + " node)");
                            case FileAlreadyExistsException _ ->
                                    new Phrase(
                                            ": a file with this name exists (expected: a folder, or"
                                                    + " nothing)");
                            case NoSuchFileException _ -> new Phrase(": the file does not exist");
                            default -> new Phrase(": ").plus(file.getClass().getSimpleName());
                        });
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
     * Stops the node after an event loop or a task has failed, because the node's state can no
     * longer be trusted.
     *
     * <p>Failures during shutdown are only logged, because running work may use a component that is
     * already closed.
     */
    private void stopAfterFailure(String loop, Throwable failure) {
        if (closing.get()) {
            LoggerFactory.getLogger(Main.class)
                    .info("an internal thread failed during shutdown: loop={}", loop, failure);
            return;
        }
        LoggerFactory.getLogger(Main.class)
                .error("internal error, stopping this node: loop={}", loop, failure);
        code.set(BROKEN);
        ending.countDown();
    }

    /**
     * Closes the node. This is the shutdown hook, which runs after a signal or {@link System#exit}.
     * At the end, it halts the JVM to set the exit code. Without the halt, the JVM would exit with
     * code 143 after SIGTERM.
     */
    private void end(NodeRunner node) {
        closing.set(true);
        Thread close = new Thread(node::close, "pharos-close");
        close.setDaemon(true);
        close.start();
        try {
            boolean closed = close.join(CLOSING_MAX);
            Phrase late =
                    new Phrase("pharos: the shutdown did not finish within {seconds} s")
                            .with("seconds", CLOSING_MAX.toSeconds());
            System.out.println(TerminalLanguage.text(closed ? new Phrase("stopped") : late));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(code.get());
    }
}
