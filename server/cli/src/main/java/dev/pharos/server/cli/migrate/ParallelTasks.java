package dev.pharos.server.cli.migrate;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.output.Progress;
import dev.pharos.server.service.link.side.Parallel;
import dev.pharos.server.spi.PhrasedException;
import java.io.IOException;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs requests in parallel, because each request spends most of its time waiting. */
final class ParallelTasks {
    /**
     * The number of threads. It equals the number of connections that the JDK keeps open to one
     * server.
     */
    private static final int THREADS = 5;

    private ParallelTasks() {}

    /** Runs the task for each element. Stops at the first failure. */
    static <T> void forEach(Collection<T> elements, Progress progress, Parallel.Action<T> task)
            throws IOException {
        AtomicInteger done = new AtomicInteger();
        Parallel.Action<T> counted =
                element -> {
                    try {
                        task.run(element);
                    } catch (RuntimeException e) {
                        throw new PhrasedException(Phrase.messageOf(e), e);
                    }
                    synchronized (done) {
                        progress.show(done.incrementAndGet(), elements.size());
                    }
                };
        Parallel.each(Thread.ofPlatform().daemon()::start, THREADS, elements, counted);
    }
}
