package dev.pharos.server.cluster.raft.proposal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.Status;
import java.nio.ByteBuffer;

/**
 * Answer of a leader to a proposed entry. If the leader failed after the entry had reached its log,
 * the entry may still be there; so only what was certainly not appended counts as refused.
 */
public record ProposalResult(Kind kind, String text) {
    /** Answer of a node that is not a member yet. */
    public static final ProposalResult NOT_BEGUN = new ProposalResult(Kind.NOT_LEADER, "");

    /** Texts of the Raft library: its error codes do not tell these cases apart. */
    private static final String NOT_LEADER = "Is not leader.";

    private static final String TRANSFERRING = "Is transferring leadership.";
    private static final String OTHER_TERM = "expected_term=";

    /** Kind of answer, with its number on the wire. */
    public enum Kind {
        UNKNOWN(0),
        COMMITTED(1),
        /** Certainly not appended, as this node does not lead in that term. */
        NOT_LEADER(2),
        /** Certainly not appended, for another reason. */
        REFUSED(3);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }
    }

    public static ProposalResult of(Status status) {
        String text = String.valueOf(status.getErrorMsg());
        return new ProposalResult(status.isOk() ? Kind.COMMITTED : kind(status, text), text);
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

    /** Decodes an answer. One of an unknown kind counts as {@link Kind#UNKNOWN}. */
    public static ProposalResult decode(byte[] bytes) {
        for (Kind kind : Kind.values()) {
            if (bytes.length > 0 && bytes[0] == kind.code) {
                return new ProposalResult(kind, new String(bytes, 1, bytes.length - 1, UTF_8));
            }
        }
        return new ProposalResult(Kind.UNKNOWN, "an answer of an unknown kind");
    }
}
