package dev.pharos.server.api.grpc;

import java.time.Duration;

/**
 * Limits of the gRPC server.
 *
 * @param inbound of what clients send
 * @param outbound of what waits for a client
 * @param timeouts timeouts
 */
public record GrpcLimits(InboundLimits inbound, OutboundLimits outbound, Timeouts timeouts) {
    /** Java clients end their stream when a message is larger, unless configured otherwise. */
    private static final int CLIENTS_TAKE_BYTES = 10 << 20;

    /** Space for the name of the type and the tags of protobuf. */
    private static final int FRAME_BYTES = 100;

    /**
     * Returns the maximum length of the JSON in a message to a client. An operator who raises the
     * limit of received messages is told to configure clients for it too.
     */
    int sentMaxBytes() {
        return Math.max(CLIENTS_TAKE_BYTES, inbound.messageMaxBytes()) - FRAME_BYTES;
    }

    /**
     * Limits of what a client sends.
     *
     * @param messageMaxBytes a larger message ends its call, but not the connection
     * @param callsMax calls open at a time on one connection, streams included
     * @param resetsMax calls that a client may cancel within ten seconds; then its connection ends
     * @param setupMaxBytes a larger set-up is refused, since its labels are kept as long as the
     *     connection; so is any larger message before it
     * @param pingEveryMin shortest interval of HTTP/2 pings, with and without calls
     * @param inboundMaxBytes of all unfinished messages of all connections; a message that exceeds
     *     it ends its call, unless it is as small as a set-up
     * @param messageTimeout a message that takes longer to arrive ends its call
     */
    public record InboundLimits(
            int messageMaxBytes,
            int callsMax,
            int resetsMax,
            int setupMaxBytes,
            Duration pingEveryMin,
            long inboundMaxBytes,
            Duration messageTimeout) {}

    /**
     * Limits of what waits for one client.
     *
     * @param pushesMax keys with a waiting push; with one more, the connection is closed
     * @param unackedMax pushes that were sent and not acknowledged; further ones wait
     * @param answersMaxBytes responses that the client has requested and does not read; further
     *     requests are refused
     * @param unreadMaxBytes unread responses and pushes of all clients together. Above it, large
     *     messages wait, and clients with many small unread responses are refused further ones.
     */
    public record OutboundLimits(
            int pushesMax, int unackedMax, long answersMaxBytes, long unreadMaxBytes) {}

    /**
     * Timeouts.
     *
     * @param setup from the opening of a stream to its set-up
     * @param quietAfterSetup time after the set-up in which nothing is pushed, because clients are
     *     not ready
     * @param idle without a message from the client, after which the server asks whether it lives
     * @param detection for the response to that
     * @param ack for the acknowledgement of a push
     * @param blocked for a client to read anything of what waits for it
     */
    public record Timeouts(
            Duration setup,
            Duration quietAfterSetup,
            Duration idle,
            Duration detection,
            Duration ack,
            Duration blocked) {}
}
