package dev.pharos.server.diagnosis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the process that has locked a file. It reads {@code /proc}, so it works only on Linux. */
public final class LockOwner {
    private static final Path LOCKS = Path.of("/proc/locks");

    /**
     * Matches a line of {@code /proc/locks} that describes a held lock. The groups are the pid and
     * the inode.
     */
    private static final Pattern LOCK =
            Pattern.compile("\\d+: POSIX +\\w+ +\\w+ +(\\d+) \\w+:\\w+:(\\d+) .*");

    private LockOwner() {}

    /**
     * Returns the process that has locked the file. Returns empty if the current user may not see
     * the open files of that process. Blocks the caller.
     */
    public static Optional<ProcessHandle> find(Path file) {
        if (!Files.isReadable(LOCKS)) {
            return Optional.empty();
        }
        try {
            String inode = Files.getAttribute(file, "unix:ino").toString();
            // An inode number is unique only within one device, so also check that the process has
            // this file open. Comparing device numbers does not work: on some file systems,
            // /proc/locks and stat report different numbers.
            Set<String> path = Set.of(file.toRealPath().toString());
            return Files.readAllLines(LOCKS).stream()
                    .map(LOCK::matcher)
                    .filter(Matcher::matches)
                    .filter(lock -> lock.group(2).equals(inode))
                    .map(lock -> Long.parseLong(lock.group(1)))
                    .filter(pid -> PortOwner.holdsAny(pid, path))
                    .flatMap(pid -> ProcessHandle.of(pid).stream())
                    .findFirst();
        } catch (IOException _) { // The file has just been removed.
            return Optional.empty();
        }
    }
}
