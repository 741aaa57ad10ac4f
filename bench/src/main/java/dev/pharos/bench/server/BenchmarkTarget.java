package dev.pharos.bench.server;

/**
 * Server under load. The answers of a baseline server ({@code bare}) are not checked, because it
 * gives the same answer to everything.
 */
public record BenchmarkTarget(int httpPort, long pid, boolean bare) {
    public int grpcPort() {
        return httpPort + 1000;
    }
}
