package dev.pharos.core.contact;

/**
 * The kind and the path of a client, for the rule. Both are replicated and stored with its
 * registration, so that every node reaches the same verdict, also after a restart.
 *
 * @param path the path of an HTTP client. The id of a gRPC client contains its path.
 */
public record ClientInfo(Kind kind, String path) {
    /** The client of a node that runs release 0.7.0, or of a snapshot of that release. */
    public static final ClientInfo UNKNOWN = new ClientInfo(Kind.UNKNOWN, "");

    public static final ClientInfo STANDARD = new ClientInfo(Kind.STANDARD, "");
    public static final ClientInfo PYTHON = new ClientInfo(Kind.PYTHON, "");
    public static final ClientInfo RUST = new ClientInfo(Kind.RUST, "");

    /** Kinds are stored by name, so do not rename them. */
    public enum Kind {
        /** An HTTP client without an SDK, which has registered once and has sent no heartbeat. */
        SCRIPT(0),

        /** The Java client tries to connect at least every 5 s, and then registers within 3 s. */
        STANDARD(10_000),

        /** The Python SDK 3.2 registers again on a timer of 30 s, and not when it reconnects. */
        PYTHON(40_000),

        /** The Rust SDK pauses for up to 64 s between its attempts. */
        RUST(75_000),

        UNKNOWN(40_000);

        private final long returnMillis;

        Kind(long returnMillis) {
            this.returnMillis = returnMillis;
        }

        /**
         * Returns the time that a living client needs to register again, once it reaches a node.
         */
        public long returnMillis() {
            return returnMillis;
        }
    }
}
