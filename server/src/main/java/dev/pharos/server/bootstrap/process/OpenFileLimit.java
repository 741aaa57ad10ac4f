package dev.pharos.server.bootstrap.process;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.Optional;

/** Limit of open files and connections of a process. */
public record OpenFileLimit(long max) {
    /** Enough for a few thousand clients, with bursts. */
    private static final long RECOMMENDED = 4096;

    /**
     * Returns the limit of this process; the JVM has already raised the soft limit to the hard one.
     */
    public static OpenFileLimit ofThisProcess() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return new OpenFileLimit(
                system instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : Long.MAX_VALUE);
    }

    /** Returns the finding of a low limit. */
    public Optional<Finding> finding() {
        return max >= RECOMMENDED
                ? Optional.empty()
                : Optional.of(FindingKind.FEW_OPEN_FILES.at("ulimit -n", max, RECOMMENDED));
    }
}
