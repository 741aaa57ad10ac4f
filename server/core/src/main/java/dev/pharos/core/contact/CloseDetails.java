package dev.pharos.core.contact;

/**
 * The details of a gRPC client whose connection has ended.
 *
 * @param isByPeer whether the other end has closed the connection, as the kernel does for a killed
 *     process. A TCP reset counts only if the client has just announced the close.
 * @param claimedIp the address that the client has reported as its own, or an empty text
 */
public record CloseDetails(boolean isByPeer, String claimedIp) {
    public static final CloseDetails UNKNOWN = new CloseDetails(false, "");
}
