package dev.pharos.testkit.life;

import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** What has happened in one life, and the faults that it has shown. Thread: any. */
final class Story {
    private final List<String> lines = new ArrayList<>();
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    private final Path file;

    /** Ends a life that cannot go on after a fault. */
    static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    Story(Path file) {
        this.file = file;
    }

    /** Adds a line, with the time of day that the logs of the nodes also have. */
    synchronized void tell(String text) {
        lines.add("%tT %s".formatted(LocalTime.now(), text.replace("\n", "\n             ")));
        Shell.write(file, lines);
    }

    /** Records a fault. Only the first fault of each kind is told. */
    synchronized void fault(Fault fault, String text) {
        if (faults.add(fault)) {
            tell(fault + ": " + text);
        }
    }

    /** Records a fault, and returns the exception that ends the life. */
    Ended end(Fault fault, String text) {
        fault(fault, text);
        return new Ended();
    }

    synchronized Set<Fault> faults() {
        return EnumSet.copyOf(faults);
    }

    @Override
    public synchronized String toString() {
        return String.join("\n", lines);
    }
}
