package dev.pharos.server.cli.output;

import java.io.PrintWriter;
import java.time.Duration;

/** Prints the progress of a long task, at most once every two seconds. Not thread-safe. */
public final class Progress {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final PrintWriter out;
    private String label = "";
    private long printedNanos = System.nanoTime();

    public Progress(PrintWriter out) {
        this.out = out;
    }

    /** Sets the label for the following progress lines. */
    public Progress of(String next) {
        label = next;
        return this;
    }

    public void show(int done, int all) {
        long now = System.nanoTime();
        if (done < all && now - printedNanos >= INTERVAL_NANOS) {
            printedNanos = now;
            out.println(label + ": " + done + " of " + all);
        }
    }
}
