package dev.pharos.server.cluster.transport;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import java.util.Map;

/**
 * The reason why this node cannot connect to another node, the target, or why the connection is
 * poor.
 *
 * @param text the description for operators
 * @param translated the text with its translations, or an empty phrase if only the kind is
 *     translated
 */
public record PeerProblem(Kind kind, String text, Phrase translated) {
    public static final PeerProblem NONE = new PeerProblem(Kind.NONE, "");
    public static final PeerProblem UNTRIED =
            new PeerProblem(Kind.UNTRIED, "this node has not tried to connect to it yet");

    static final PeerProblem SLOW =
            new PeerProblem(Kind.SLOW, "the network to it is slow or keeps breaking");
    static final PeerProblem CLOSED = failed(new Phrase("it closed the connection"));
    static final PeerProblem SHUT_DOWN = failed(new Phrase("it has shut down"));
    static final PeerProblem ITSELF =
            failed(new Phrase("that address belongs to this node itself"));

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
        NONE(Phrase.EMPTY),
        UNTRIED(Phrase.inContext("problem of a peer", "not tried yet")),
        /** The target is reachable, but the network has delayed several recent pings. */
        SLOW(Phrase.inContext("problem of a peer", "the network is slow or keeps breaking")),
        /** No process is listening at the target. */
        REFUSED(Phrase.inContext("problem of a peer", "the connection was refused")),
        SILENT(Phrase.inContext("problem of a peer", "no answer")),
        UNRESOLVED(Phrase.inContext("problem of a peer", "the host name cannot be resolved")),
        NOT_A_NODE(Phrase.inContext("problem of a peer", "another program answers")),
        WRONG_SECRET(Phrase.inContext("problem of a peer", "another secret")),
        OTHER_VERSION(Phrase.inContext("problem of a peer", "incompatible version")),
        OTHER_CLUSTER(Phrase.inContext("problem of a peer", "belongs to another cluster")),
        /** Another process has the id of this node. */
        COPIED(Phrase.inContext("problem of a peer", "duplicate node id")),
        /**
         * The target refuses the connection because this node's address is not in the target's node
         * list.
         */
        NOT_LISTED(Phrase.inContext("problem of a peer", "its list lacks this node")),
        FAILED(Phrase.EMPTY);

        /** The translated summary of this kind, or an empty phrase if the kind has none. */
        @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
        private final Phrase summary;

        Kind(Phrase summary) {
            this.summary = summary;
        }
    }

    public PeerProblem(Kind kind, String text) {
        this(kind, text, Phrase.EMPTY);
    }

    PeerProblem(Kind kind, Phrase text) {
        this(kind, text.english(), text);
    }

    /**
     * Returns a problem of the general kind {@code FAILED}, for failures that have no specific
     * kind.
     */
    public static PeerProblem failed(Phrase text) {
        return new PeerProblem(Kind.FAILED, text);
    }

    /**
     * Creates the {@code PeerProblem} for a connection that another node has refused. The {@link
     * Kind} is derived from phrases in the text, because nodes of every release must understand a
     * refusal.
     *
     * @param translated the text as a phrase, or an empty phrase if the node has sent only English
     */
    static PeerProblem ofRefusal(String text, Phrase translated) {
        Kind kind =
                REFUSALS.entrySet().stream()
                        .filter(one -> text.contains(one.getKey()))
                        .map(Map.Entry::getValue)
                        .findAny()
                        .orElse(Kind.FAILED);
        return new PeerProblem(kind, text, translated);
    }

    /** Returns the text with its translations. */
    public Phrase phrase() {
        Phrase summary = kind.summary.isEmpty() ? ForeignText.of(text) : kind.summary;
        return translated.isEmpty() ? summary.withEnglish(text) : translated;
    }

    @Override
    public String toString() {
        return text;
    }
}
