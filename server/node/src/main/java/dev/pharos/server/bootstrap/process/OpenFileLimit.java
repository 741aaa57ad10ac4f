package dev.pharos.server.bootstrap.process;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.util.Optional;

/** The maximum number of files and connections that a process may have open. */
public record OpenFileLimit(long max) {
    /**
     * The recommended minimum for the limit on open files. It is enough for a few thousand clients,
     * including bursts of new connections.
     */
    private static final long RECOMMENDED = 4096;

    /**
     * Returns the limit of this process. The JVM has already raised the soft limit to the hard
     * limit.
     */
    public static OpenFileLimit ofThisProcess() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return new OpenFileLimit(
                system instanceof UnixOperatingSystemMXBean unix
                        ? unix.getMaxFileDescriptorCount()
                        : Long.MAX_VALUE);
    }

    /**
     * Returns a warning for the operator if the limit on open files is below the recommended
     * minimum.
     */
    public Optional<Finding> finding() {
        return max >= RECOMMENDED
                ? Optional.empty()
                : Optional.of(
                        FindingKind.FEW_OPEN_FILES
                                .at("ulimit -n")
                                .with("count", max)
                                .with("least", RECOMMENDED));
    }
}
