package dev.pharos.server.metrics;

/**
 * All metrics that the components of a node record.
 *
 * @param probes the health checks of persistent instances, by their type
 * @param dns the DNS queries, by their result
 */
public record Meters(
        LogMeter log,
        PushMeter push,
        RequestMeter requests,
        Counters probes,
        Counters dns,
        PeerMeter peers) {

    /**
     * Creates the metrics.
     *
     * @param context the context path, which is removed from HTTP paths in labels
     */
    public static Meters of(String context, PeerMeter peers) {
        return new Meters(
                LogMeter.fresh(),
                PushMeter.fresh(),
                new RequestMeter(context),
                new Counters(),
                new Counters(),
                peers);
    }
}
