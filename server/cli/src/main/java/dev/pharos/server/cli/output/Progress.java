package dev.pharos.server.cli.output;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import java.io.PrintWriter;
import java.time.Duration;

/** Prints the progress of a long task, at most once every two seconds. Not thread-safe. */
public final class Progress {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final PrintWriter out;
    private final Language language;
    private Phrase label = Phrase.EMPTY;
    private long printedNanos = System.nanoTime();

    public Progress(PrintWriter out, Language language) {
        this.out = out;
        this.language = language;
    }

    /** Sets the label for the following progress lines. */
    public Progress of(Phrase next) {
        label = next;
        return this;
    }

    public void show(int done, int all) {
        long now = System.nanoTime();
        if (done < all && now - printedNanos >= INTERVAL_NANOS) {
            printedNanos = now;
            out.println(
                    language.text(
                            new Phrase("{label}: {done} of {all}")
                                    .with("label", label)
                                    .with("done", done)
                                    .with("all", all)));
        }
    }
}
