package dev.pharos.server.bootstrap.process;

import com.sun.management.OperatingSystemMXBean;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import java.io.IOException;
import java.lang.management.ManagementFactory;

/**
 * The memory limits of a process, in bytes.
 *
 * @param heapMax the maximum heap size
 * @param limit the memory of this machine or container
 */
public record ProcessMemory(long heapMax, long limit) {
    private static final int MEGA = 20;
    private static final long HEAP_MIN = 40L << MEGA;

    /** The memory needed outside the heap, for classes, compiled code, stacks and buffers. */
    private static final long OUTSIDE_HEAP = 96L << MEGA;

    /** Returns the limits of this process. */
    public static ProcessMemory ofThisProcess() {
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return new ProcessMemory(Runtime.getRuntime().maxMemory(), system.getTotalMemorySize());
    }

    /**
     * Checks that there is enough memory, because the node would otherwise fail under load.
     *
     * @throws IOException if there is too little memory; the message names the setting to change
     */
    public void require() throws IOException {
        if (heapMax < HEAP_MIN) {
            throw new FindingException(
                    FindingKind.HEAP_TOO_SMALL
                            .at(new Phrase("heap"))
                            .with("heap", heapMax >> MEGA)
                            .with("least", HEAP_MIN >> MEGA));
        }
        if (limit < heapMax + OUTSIDE_HEAP) {
            throw new FindingException(
                    FindingKind.HEAP_TOO_LARGE
                            .at(new Phrase("heap"))
                            .with("limit", limit >> MEGA)
                            .with("heap", heapMax >> MEGA)
                            .with("rest", OUTSIDE_HEAP >> MEGA));
        }
    }
}
