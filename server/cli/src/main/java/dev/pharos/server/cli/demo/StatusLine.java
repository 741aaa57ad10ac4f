package dev.pharos.server.cli.demo;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.bootstrap.process.TerminalLanguage;
import java.io.PrintWriter;
import java.util.List;

/** The last line of the demo's output. A terminal shows the line in one place. */
final class StatusLine {
    private static final String ERASE = "\r\033[K";

    // A line that has wrapped in a narrow terminal could not be erased.
    private static final String WRAP_OFF = "\033[?7l";
    private static final String WRAP_ON = "\033[?7h";

    private final PrintWriter out;
    private final boolean isTerminal;
    private String printedState = "";

    StatusLine(PrintWriter out, boolean isTerminal) {
        this.out = out;
        this.isTerminal = isTerminal;
    }

    /** Updates the line. A file or a pipe gets a new line only if the state has changed. */
    void show(List<Phrase> stateParts, Phrase calls) {
        String state = String.join(" | ", stateParts.stream().map(TerminalLanguage::text).toList());
        String line = state + " | " + TerminalLanguage.text(calls);
        if (isTerminal) {
            out.print(ERASE + WRAP_OFF + line + WRAP_ON);
            out.flush();
        } else if (!state.equals(printedState)) {
            out.println(line);
        }
        printedState = state;
    }

    /** Makes the next update print the line, even if the state is the same. */
    void repeat() {
        printedState = "";
    }

    /** Prints a message above the line. */
    void tell(Phrase message) {
        out.println((isTerminal ? ERASE : "") + TerminalLanguage.text(message));
    }
}
