package dev.pharos.server.diagnosis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the process that has locked a file, from {@code /proc} of Linux. */
public final class LockOwner {
    private static final Path LOCKS = Path.of("/proc/locks");

    /** A lock that is held: its pid, and the inode behind the device. */
    private static final Pattern LOCK =
            Pattern.compile("\\d+: POSIX +\\w+ +\\w+ +(\\d+) \\w+:\\w+:(\\d+) .*");

    private LockOwner() {}

    /** Returns the process, if this user may see its files. Blocks. */
    public static Optional<ProcessHandle> find(Path file) {
        if (!Files.isReadable(LOCKS)) {
            return Optional.empty();
        }
        try {
            String inode = Files.getAttribute(file, "unix:ino").toString();
            // Not told by the device: for some file systems the table has another one than stat.
            Set<String> path = Set.of(file.toRealPath().toString());
            return Files.readAllLines(LOCKS).stream()
                    .map(LOCK::matcher)
                    .filter(Matcher::matches)
                    .filter(lock -> lock.group(2).equals(inode))
                    .map(lock -> Long.parseLong(lock.group(1)))
                    .filter(pid -> PortOwner.holdsAny(pid, path))
                    .flatMap(pid -> ProcessHandle.of(pid).stream())
                    .findFirst();
        } catch (IOException _) { // the file was removed meanwhile
            return Optional.empty();
        }
    }
}
