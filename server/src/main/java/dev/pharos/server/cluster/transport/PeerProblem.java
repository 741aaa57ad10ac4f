package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.Phrase;
import java.util.Map;

/**
 * The reason why this node cannot connect to another node, the target.
 *
 * @param text the description for operators
 * @param chinese the description in Chinese. It is used only if the kind has no text of its own.
 */
public record PeerProblem(Kind kind, String text, String chinese) {
    public static final PeerProblem NONE = new PeerProblem(Kind.NONE, "");
    public static final PeerProblem UNTRIED =
            new PeerProblem(Kind.UNTRIED, "this node has not tried to connect to it yet");

    static final PeerProblem CLOSED = failed(new Phrase("it closed the connection", "对方已关闭连接"));
    static final PeerProblem ITSELF =
            failed(new Phrase("that address belongs to this node itself", "该地址属于本节点自身"));

    /**
     * The phrases by which this node recognizes why another node has refused a connection. Other
     * releases of Pharos send and look for the same phrases, so do not reword them in the refusal
     * messages.
     */
    private static final Map<String, Kind> REFUSALS =
            Map.of(
                    "the secret is not that",
                    Kind.WRONG_SECRET,
                    "speaks version",
                    Kind.OTHER_VERSION,
                    "belongs to the cluster",
                    Kind.OTHER_CLUSTER,
                    "goes by the node id",
                    Kind.COPIED,
                    "is not in the list",
                    Kind.NOT_LISTED);

    /** The kinds of problems that callers handle differently. */
    public enum Kind {
        NONE,
        UNTRIED,
        /** No process is listening at the target. */
        REFUSED,
        SILENT,
        UNRESOLVED,
        NOT_A_NODE,
        WRONG_SECRET,
        OTHER_VERSION,
        OTHER_CLUSTER,
        /** Another process has the id of this node. */
        COPIED,
        /**
         * The target refuses the connection because this node's address is not in the target's node
         * list.
         */
        NOT_LISTED,
        FAILED
    }

    public PeerProblem(Kind kind, String text) {
        this(kind, text, text);
    }

    /**
     * Returns a problem of the general kind {@code FAILED}, for failures that have no specific
     * kind.
     */
    public static PeerProblem failed(Phrase text) {
        return new PeerProblem(Kind.FAILED, text.english(), text.chinese());
    }

    /**
     * Creates the {@code PeerProblem} for a connection that another node has refused. That node
     * sends only a text as the reason, so the {@link Kind} is derived from phrases in the text.
     */
    static PeerProblem ofRefusal(String text) {
        Kind kind =
                REFUSALS.entrySet().stream()
                        .filter(one -> text.contains(one.getKey()))
                        .map(Map.Entry::getValue)
                        .findAny()
                        .orElse(Kind.FAILED);
        return new PeerProblem(kind, text);
    }

    /** Returns the text in English and Chinese. */
    public Phrase phrase() {
        return new Phrase(
                text,
                switch (kind) {
                    case UNTRIED -> "尚未尝试连接";
                    case REFUSED -> "连接被拒绝";
                    case SILENT -> "没有响应";
                    case UNRESOLVED -> "无法解析主机名";
                    case NOT_A_NODE -> "应答的是其他程序";
                    case WRONG_SECRET -> "密钥不同";
                    case OTHER_VERSION -> "版本不兼容";
                    case OTHER_CLUSTER -> "属于另一个集群";
                    case COPIED -> "节点 ID 重复";
                    case NOT_LISTED -> "其列表中没有本节点";
                    case NONE, FAILED -> chinese;
                });
    }

    @Override
    public String toString() {
        return text;
    }
}
