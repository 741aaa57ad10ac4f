package dev.pharos.server.cli.output;

import java.io.PrintWriter;
import java.time.Duration;

/** Prints how far a long task is, in lines that are some seconds apart. Thread: one. */
public final class Progress {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final PrintWriter out;
    private String subject = "";
    private long printedNanos = System.nanoTime();

    public Progress(PrintWriter out) {
        this.out = out;
    }

    /** Begins with another subject. */
    public Progress of(String next) {
        subject = next;
        return this;
    }

    public void show(int done, int all) {
        long now = System.nanoTime();
        if (done < all && now - printedNanos >= INTERVAL_NANOS) {
            printedNanos = now;
            out.println(subject + ": " + done + " of " + all);
        }
    }
}
