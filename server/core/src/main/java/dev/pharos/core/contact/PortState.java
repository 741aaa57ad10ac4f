package dev.pharos.core.contact;

/**
 * The result of a TCP connection to the port of an instance. The constants are ordered from the
 * least to the most likely to be alive.
 */
public enum PortState {
    REFUSES,
    NO_ANSWER,

    /** The port must not be probed. */
    UNKNOWN,

    /** The first probe has not finished yet. */
    PENDING,
    ACCEPTS
}
