package dev.pharos.bench.storm;

import dev.pharos.bench.load.ResultPrinter;
import dev.pharos.bench.server.PharosNodes;
import dev.pharos.bench.server.ProcessStats;
import dev.pharos.bench.server.WorkCounts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Measures the wall time, the CPU time and the pushes since the beginning of an event. */
final class Stopwatch {
    private final PharosNodes nodes;
    private final StormConnector connector;
    private final long beginNanos;
    private final WorkCounts workBefore;
    private final int connecting;
    private final long pushesBefore;
    private final Map<Long, Double> cpuBefore = new HashMap<>();
    private final long driver = ProcessHandle.current().pid();

    /** Starts to measure an event in which {@code connecting} clients open a connection. */
    Stopwatch(PharosNodes nodes, StormConnector connector, int connecting) {
        this.connecting = connecting;
        this.workBefore = WorkCounts.of(nodes.pids());
        this.beginNanos = System.nanoTime();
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
        ResultPrinter.print(
                "  per connecting client: %s",
                List.of(WorkCounts.of(nodes.pids()).since(workBefore, connecting)));
    }

    /** A process that has started during the event counts with all its CPU time. */
    private double cpuSeconds(long pid) {
        return ProcessStats.cpuSeconds(pid) - cpuBefore.getOrDefault(pid, 0.0);
    }
}
