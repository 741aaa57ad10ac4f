package dev.pharos.server.cluster.raft.proposal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.Status;
import java.nio.ByteBuffer;

/**
 * A leader's answer to a proposed log entry. The answer is a refusal only if the leader is sure
 * that it did not append the entry. After any other failure, the answer is {@link Kind#UNKNOWN},
 * because the entry may still be committed.
 */
public record ProposalResult(Kind kind, String text) {
    /** The answer that a node gives before it has become a member of the cluster. */
    public static final ProposalResult NOT_BEGUN = new ProposalResult(Kind.NOT_LEADER, "");

    /**
     * This constant, {@link #TRANSFERRING} and {@link #OTHER_TERM} are error texts of JRaft. Errors
     * are recognized by their text, because JRaft's error codes do not tell whether the entry was
     * appended.
     */
    private static final String NOT_LEADER = "Is not leader.";

    private static final String TRANSFERRING = "Is transferring leadership.";
    private static final String OTHER_TERM = "expected_term=";

    /** The kind of an answer, with the number that represents it in messages. */
    public enum Kind {
        UNKNOWN(0),
        COMMITTED(1),
        /**
         * The entry was certainly not appended, because the node is not the leader of the term for
         * which the entry was sent, or has no majority.
         */
        NOT_LEADER(2),
        /** The entry was certainly not appended, for a reason other than {@link #NOT_LEADER}. */
        REFUSED(3);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }
    }

    public static ProposalResult of(Status status) {
        String text = String.valueOf(status.getErrorMsg());
        Kind kind = status.isOk() ? Kind.COMMITTED : kind(status, text);
        return new ProposalResult(kind, kind == Kind.NOT_LEADER ? "" : text);
    }

    private static Kind kind(Status status, String text) {
        return switch (status.getRaftError()) {
            case EBUSY -> text.equals(TRANSFERRING) ? Kind.NOT_LEADER : Kind.REFUSED;
            case ENODESHUTDOWN -> Kind.NOT_LEADER;
            case EPERM ->
                    text.equals(NOT_LEADER) || text.startsWith(OTHER_TERM)
                            ? Kind.NOT_LEADER
                            : Kind.UNKNOWN;
            default -> Kind.UNKNOWN;
        };
    }

    public byte[] encode() {
        byte[] utf8 = text.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + utf8.length).put(kind.code).put(utf8).array();
    }

    /** Decodes an answer. An unrecognized kind is treated as {@link Kind#UNKNOWN}. */
    public static ProposalResult decode(byte[] bytes) {
        for (Kind kind : Kind.values()) {
            if (bytes.length > 0 && bytes[0] == kind.code) {
                return new ProposalResult(kind, new String(bytes, 1, bytes.length - 1, UTF_8));
            }
        }
        return new ProposalResult(Kind.UNKNOWN, "the leader sent an answer of an unknown kind");
    }
}
