package dev.pharos.server.cluster.transport;

/**
 * Reason why a target is not reached.
 *
 * @param text a phrase for operators
 */
public record PeerProblem(Kind kind, String text) {
    public static final PeerProblem NONE = new PeerProblem(Kind.NONE, "");
    public static final PeerProblem UNTRIED =
            new PeerProblem(Kind.UNTRIED, "it has not been tried yet");

    /** Kinds that callers tell apart. */
    public enum Kind {
        NONE,
        UNTRIED,
        FAILED
    }

    /** Returns the problem of an attempt that has failed. */
    public static PeerProblem failed(String text) {
        return new PeerProblem(Kind.FAILED, text);
    }

    @Override
    public String toString() {
        return text;
    }
}
