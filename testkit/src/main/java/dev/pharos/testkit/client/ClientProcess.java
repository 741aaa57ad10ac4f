package dev.pharos.testkit.client;

import static java.util.Locale.ROOT;

import dev.pharos.testkit.machine.Folders;
import dev.pharos.testkit.machine.Signals;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * An unmodified official client in a process of its own, which a test controls by messages.
 *
 * <p>What the client reports to its listeners is kept by topic (a service, a configuration), so
 * that a test can wait for one topic without losing events of others. The client's log goes to a
 * file, whose end is part of each failure message: it contains the client's errors about the
 * protocol.
 *
 * <p>Thread: the client executes commands one after another, from any thread.
 */
public final class ClientProcess implements AutoCloseable {
    private static final Duration ANSWER = Duration.ofMinutes(1);
    private static final Duration ARRIVAL = Duration.ofMinutes(1);
    private static final Duration END = Duration.ofSeconds(3);
    private static final Duration RETRY_MAX = ANSWER.plusMinutes(2);
    private static final String EXIT = DriverMessage.of("exit", "id", "exit").text();
    private static final int LOG_LINES_SHOWN = 25;
    private static final int LOG_LINE_MAX = 400;

    private final String name;
    private final ClientRelease release;
    private final Process process;
    private final PrintStream commands;
    private final Path log;
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<String, CompletableFuture<DriverMessage>> replies = new ConcurrentHashMap<>();
    private final Map<String, BlockingQueue<DriverMessage>> events = new ConcurrentHashMap<>();
    private final Queue<String> otherLines = new ConcurrentLinkedQueue<>();

    private ClientProcess(String name, ClientRelease release, Process process, Path log) {
        this.name = name;
        this.release = release;
        this.process = process;
        this.log = log;
        this.commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    }

    /** Starts the driver of a release; {@link #open} creates the client itself. */
    public static ClientProcess start(ClientRelease release, ClientWorkspace site) {
        return start(release, site, release.cacheFlags());
    }

    static ClientProcess start(ClientRelease release, ClientWorkspace site, List<String> jvmFlags) {
        return launch(List.of(), release, site, jvmFlags);
    }

    /** Starts the driver after words such as those that enter a network namespace. */
    public static ClientProcess startAfter(
            List<String> before, ClientRelease release, ClientWorkspace site) {
        return launch(before, release, site, release.cacheFlags());
    }

    private static ClientProcess launch(
            List<String> before,
            ClientRelease release,
            ClientWorkspace site,
            List<String> jvmFlags) {
        try {
            Path home = Folders.emptied(site.folder().resolve("home").toAbsolutePath());
            Path log = site.folder().resolve("client.log").toAbsolutePath();
            List<String> command = new ArrayList<>(before);
            command.addAll(release.command(home, jvmFlags));
            site.arguments().forEach(command::add);
            ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
            builder.environment().put("HOME", home.toString());
            builder.environment().remove("PYTHONDONTWRITEBYTECODE"); // see SdkBuild.python
            builder.environment()
                    .keySet()
                    .removeIf(key -> key.toLowerCase(ROOT).endsWith("_proxy"));
            builder.redirectError(log.toFile());
            ClientProcess client = new ClientProcess(site.name(), release, builder.start(), log);
            Thread.ofPlatform().daemon().name("client-" + site.name()).start(client::read);
            return client;
        } catch (IOException failure) {
            throw new UncheckedIOException("client " + site.name(), failure);
        }
    }

    /** Creates the naming and configuration parts of the client. */
    public ClientProcess open() {
        call("open");
        return this;
    }

    /**
     * Executes a command, and repeats it after a failure: on a busy machine the client may not be
     * connected yet, or reach its timeout before a node has done something for the first time.
     * Fails: with the client's error, if it does not succeed in time.
     */
    public DriverMessage call(String verb, String... pairs) {
        return callIfAble(verb, pairs)
                .orElseThrow(() -> failure(verb + " failed: no such function"));
    }

    /** Like {@link #call}, but returns an empty result if the client lacks the function. */
    public Optional<DriverMessage> callIfAble(String verb, String... pairs) {
        AtomicReference<DriverMessage> reply = new AtomicReference<>();
        try {
            Awaitility.await(name + " does " + verb)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(500))
                    .atMost(RETRY_MAX)
                    .until(
                            () -> {
                                reply.set(attempt(verb, pairs));
                                return reply.get().need("ok").equals("true")
                                        || reply.get().find("unable").isPresent();
                            });
        } catch (ConditionTimeoutException refused) {
            String error = reply.get().find("error").orElse("no reason given");
            throw failure(verb + " failed: " + error);
        }
        return Optional.of(reply.get()).filter(line -> line.find("unable").isEmpty());
    }

    /** Publishes a configuration, and repeats that until the client reports success. */
    public void publish(String dataId, String content) {
        Awaitility.await(name + " publishes " + dataId)
                .atMost(RETRY_MAX)
                .until(
                        () -> call("publish", "dataId", dataId, "content", content).need("done"),
                        seen -> seen.equals("true"));
    }

    /** Executes a command once; after a failure, the reply contains {@code error}. */
    public DriverMessage attempt(String verb, String... pairs) {
        String id = String.valueOf(lastId.incrementAndGet());
        CompletableFuture<DriverMessage> reply = new CompletableFuture<>();
        replies.put(id, reply);
        if (!process.isAlive()) {
            throw failure(verb + " after the process has ended");
        }
        commands.println(DriverMessage.of(verb, pairs).with("id", id).text());
        try {
            return reply.get(ANSWER.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            throw failure("no answer to " + verb + " within " + ANSWER);
        } catch (ExecutionException ended) {
            throw failure("process ended instead of answering " + verb);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    /** Fails unless a query succeeds and returns instances at exactly these addresses. */
    public void assertFinds(String service, Set<String> addresses) {
        DriverMessage reply = attempt("query", "service", service);
        if (!reply.need("ok").equals("true")
                || !SeenInstance.addresses(reply.instances()).equals(addresses)) {
            throw failure("expected " + addresses + ", but the query returned " + reply.text());
        }
    }

    /** Waits until the subscriber receives an expected list of instances. */
    public List<SeenInstance> expectInstances(
            String service, Predicate<List<SeenInstance>> wanted) {
        return expectInstances(service, wanted, ARRIVAL);
    }

    /** Like {@link #expectInstances(String, Predicate)}, with a longer timeout. */
    public List<SeenInstance> expectInstances(
            String service, Predicate<List<SeenInstance>> wanted, Duration within) {
        String topic = "instances " + service;
        return expect(topic, line -> wanted.test(line.instances()), within).instances();
    }

    /** Returns the lists that the subscriber has received and no test has waited for, in order. */
    public List<List<SeenInstance>> drainInstances(String service) {
        List<DriverMessage> lines = new ArrayList<>();
        queue("instances " + service).drainTo(lines);
        return lines.stream().map(DriverMessage::instances).toList();
    }

    /** Waits until the listener receives this content. */
    public void expectContent(String dataId, String content) {
        expectContent(dataId, content, release.notifiesWithin());
    }

    /** Like {@link #expectContent(String, String)}, with a longer timeout. */
    public void expectContent(String dataId, String content, Duration within) {
        String topic = "config " + dataId;
        expect(topic, line -> line.find("content").equals(Optional.of(content)), within);
    }

    /** Returns whether the listener receives this content in time. */
    public boolean receivesContent(String dataId, String content) {
        Predicate<DriverMessage> wanted = line -> line.find("content").equals(Optional.of(content));
        return find("config " + dataId, wanted, release.notifiesWithin(), new ArrayList<>())
                .isPresent();
    }

    /**
     * Waits for the next notification of a listener. Returns its content, or empty for a removal.
     */
    public Optional<String> nextContent(String dataId) {
        return expect("config " + dataId, _ -> true, release.notifiesWithin()).find("content");
    }

    /** Waits until the listener is notified that the configuration was removed. */
    public void expectRemoved(String dataId) {
        expect(
                "config " + dataId,
                line -> line.find("content").isEmpty(),
                release.notifiesWithin());
    }

    /** Waits until the client is notified of a change of a name that matches its pattern. */
    public void expectChange(String name, String change, Duration within) {
        expect("name " + name, line -> line.need("change").equals(change), within);
    }

    /** Waits until the client is notified of an MCP server with this version and addresses. */
    public void expectMcpServer(String name, String version, List<String> addresses) {
        expectVersion("mcp " + name, version, addresses);
    }

    /** Waits until the client is notified of an agent with this version and registered URLs. */
    public void expectAgent(String name, String version, List<String> urls) {
        expectVersion("agent " + name, version, urls);
    }

    private void expectVersion(String subject, String version, List<String> addresses) {
        expect(
                subject,
                line ->
                        line.need("version").equals(version)
                                && line.all("endpoint").equals(addresses),
                ARRIVAL);
    }

    /** Waits until the client has logged this text. */
    public void expectLogged(String text) {
        Awaitility.await(name + " logs " + text)
                .atMost(ARRIVAL)
                .untilAsserted(
                        () -> {
                            if (!hasLogged(text)) {
                                throw failure("not logged: " + text);
                            }
                        });
    }

    /** Returns whether the client's log contains this text. */
    public boolean hasLogged(String text) throws IOException {
        return Files.readString(log).contains(text);
    }

    /** Kills the process, as {@code kill -9} does, without a message to the server. */
    public void kill() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    /** Suspends the process, as {@code SIGSTOP} does. Its connections stay open. */
    public void freeze() {
        Signals.freeze(process.pid());
    }

    /** Resumes the process after {@link #freeze}. */
    void thaw() {
        Signals.send("-CONT", process.pid());
    }

    /** Asks the client to close, and waits for its end. Fails: after a minute. */
    void exit() {
        commands.println(EXIT);
        process.onExit().orTimeout(ANSWER.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Asks the client to close, then ends its process in any case. */
    @Override
    public void close() {
        if (process.isAlive()) {
            commands.println(EXIT);
            process.onExit().completeOnTimeout(process, END.toSeconds(), TimeUnit.SECONDS).join();
            kill();
        }
        commands.close();
    }

    /** Lists the skipped messages if the expected one does not arrive. */
    private DriverMessage expect(String topic, Predicate<DriverMessage> wanted, Duration within) {
        List<DriverMessage> passed = new ArrayList<>();
        return find(topic, wanted, within, passed)
                .orElseThrow(
                        () ->
                                failure(
                                        "not received within %s: %s; received: %s"
                                                .formatted(within, topic, passed)));
    }

    private Optional<DriverMessage> find(
            String topic,
            Predicate<DriverMessage> wanted,
            Duration within,
            List<DriverMessage> passed) {
        long deadlineNanos = System.nanoTime() + within.toNanos();
        Optional<DriverMessage> line = next(topic, within.toNanos());
        while (line.isPresent() && !wanted.test(line.get())) {
            passed.add(line.get());
            line = next(topic, deadlineNanos - System.nanoTime());
        }
        return line;
    }

    private Optional<DriverMessage> next(String topic, long withinNanos) {
        try {
            return Optional.ofNullable(queue(topic).poll(withinNanos, TimeUnit.NANOSECONDS));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", interrupted);
        }
    }

    /** Reads messages until the process closes its output. */
    private void read() {
        try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
            String text = reader.readLine();
            while (text != null) {
                take(text);
                text = reader.readLine();
            }
        } catch (IOException _) {
            // The process has ended, which is handled below.
        }
        replies.values().forEach(reply -> reply.completeExceptionally(new EOFException(name)));
    }

    /** Other lines come from the JVM, which prints warnings to standard output. */
    private void take(String text) {
        if (!text.startsWith("reply ") && !text.startsWith("event ")) {
            otherLines.add(text);
            return;
        }
        DriverMessage line = DriverMessage.parse(text);
        if (line.verb().equals("reply")) {
            CompletableFuture<DriverMessage> reply = replies.remove(line.need("id"));
            if (reply != null) {
                reply.complete(line);
            }
            return;
        }
        switch (line.need("kind")) {
            case "instances" -> queue("instances " + line.need("service")).add(line);
            case "config" -> queue("config " + line.need("dataId")).add(line);
            case "name" -> queue("name " + line.need("name")).add(line);
            case "mcp" -> queue("mcp " + line.need("name")).add(line);
            case "agent" -> queue("agent " + line.need("name")).add(line);
            default -> {
                // "ready" needs no handling: commands wait in the pipe
            }
        }
    }

    private BlockingQueue<DriverMessage> queue(String topic) {
        return events.computeIfAbsent(topic, _ -> new LinkedBlockingQueue<>());
    }

    private AssertionError failure(String problem) {
        String output = otherLines.isEmpty() ? "" : "\nother output: " + otherLines;
        return new AssertionError(
                "client "
                        + name
                        + ": "
                        + problem
                        + output
                        + "\nend of "
                        + log
                        + ":\n"
                        + endOfLog());
    }

    private String endOfLog() {
        try {
            List<String> lines = Files.readString(log, StandardCharsets.UTF_8).lines().toList();
            int from = Math.max(0, lines.size() - LOG_LINES_SHOWN);
            return lines.subList(from, lines.size()).stream()
                    .map(line -> line.substring(0, Math.min(line.length(), LOG_LINE_MAX)))
                    .collect(Collectors.joining("\n"));
        } catch (IOException unreadable) {
            return unreadable.toString();
        }
    }
}
