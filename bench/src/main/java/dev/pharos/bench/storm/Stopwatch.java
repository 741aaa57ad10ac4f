package dev.pharos.bench.storm;

import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ProcessStats;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures the wall time, the CPU time and the pushes since the beginning of an event. */
final class Stopwatch {
    private final PharosNodes nodes;
    private final StormConnector connector;
    private final long beginNanos = System.nanoTime();
    private final long pushesBefore;
    private final Map<Long, Double> cpuBefore = new HashMap<>();
    private final long driver = ProcessHandle.current().pid();

    Stopwatch(PharosNodes nodes, StormConnector connector) {
        this.nodes = nodes;
        this.connector = connector;
        this.pushesBefore = connector.pushes();
        nodes.pids().forEach(pid -> cpuBefore.put(pid, ProcessStats.cpuSeconds(pid)));
        cpuBefore.put(driver, ProcessStats.cpuSeconds(driver));
    }

    double seconds() {
        return (System.nanoTime() - beginNanos) / 1e9;
    }

    void print(String event) {
        ResultPrinter.print(
                "%s: all clients in sync after %.1f s; CPU of the nodes %.1f s, of the driver %.1f"
                        + " s; %d pushes",
                List.of(
                        event,
                        seconds(),
                        nodes.pids().stream().mapToDouble(this::cpuSeconds).sum(),
                        cpuSeconds(driver),
                        connector.pushes() - pushesBefore));
    }

    /** A process that has started during the event counts with all its CPU time. */
    private double cpuSeconds(long pid) {
        return ProcessStats.cpuSeconds(pid) - cpuBefore.getOrDefault(pid, 0.0);
    }
}
