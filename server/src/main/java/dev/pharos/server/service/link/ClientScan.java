package dev.pharos.server.service.link;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.link.LinkStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds the clients that still use the other side. Thread-safe.
 *
 * <p>The other side reveals its clients only for one service or configuration at a time, and these
 * requests are expensive for Nacos. So a scan runs only when an operator asks, and it is paced.
 */
final class ClientScan {
    private static final int REQUESTS_PER_SECOND = 200;
    private static final long FRESH_MILLIS = 60_000;

    private final Set<String> clients = ConcurrentHashMap.newKeySet();
    private final AtomicInteger checked = new AtomicInteger();
    private final CompletableFuture<Long> done = new CompletableFuture<>();
    private final NodeRuntime runtime;
    private volatile boolean isReported;
    private final int total;
    private volatile Phrase failure = Phrase.EMPTY;

    private interface Question {
        List<String> ask() throws IOException;
    }

    /** Starts a scan in the background. */
    ClientScan(
            NodeRuntime runtime,
            OtherSide other,
            Collection<ServiceName> services,
            Collection<ConfigKey> configs) {
        List<Question> questions = new ArrayList<>();
        services.forEach(service -> questions.add(() -> other.subscribers(service)));
        configs.forEach(key -> questions.add(() -> other.listeners(key)));
        this.runtime = runtime;
        this.total = questions.size();
        runtime.tasks().execute(() -> run(questions));
    }

    private void run(List<Question> questions) {
        Pace pace = new Pace(runtime, REQUESTS_PER_SECOND);
        try {
            Parallel.each(
                    runtime,
                    questions,
                    question -> {
                        pace.await();
                        try {
                            clients.addAll(question.ask());
                            checked.incrementAndGet();
                        } catch (RefusedException e) {
                            failure = Phrase.messageOf(e);
                        }
                    });
        } catch (IOException | RuntimeException e) {
            failure = Phrase.messageOf(e);
        }
        done.complete(runtime.steadyMillis());
    }

    /** Returns whether a caller has got the final result, or whether that result is too old. */
    boolean needsRestart() {
        return done.isDone() && (isReported || runtime.steadyMillis() - done.join() > FRESH_MILLIS);
    }

    /**
     * Waits until the scan is done or the timeout has passed, and returns what it has found so far.
     */
    LinkStatus.Clients await(Duration timeout) {
        StageFailures.awaitQuietly(done, timeout);
        isReported = done.isDone();
        int count = checked.get();
        // A client that is known with its application name is not counted again by its bare
        // address.
        Set<String> names = new HashSet<>(clients);
        List.copyOf(names).stream()
                .filter(name -> name.contains(" "))
                .forEach(name -> names.remove(name.substring(0, name.indexOf(' '))));
        return new LinkStatus.Clients(LinkStatus.Names.of(names), count, total, failure);
    }
}
