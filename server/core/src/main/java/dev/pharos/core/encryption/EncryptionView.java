package dev.pharos.core.encryption;

import dev.pharos.core.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * An immutable view of the encryption state.
 *
 * @param round increases each time that all nodes are asked to report which keys they have
 * @param key the id of the key for new contents, or an empty string if new contents are stored
 *     unencrypted
 * @param trouble why some stored contents could not be encrypted or decrypted, or an empty string
 *     if there is no problem
 * @param reports the keys that each node has reported in the current round
 */
public record EncryptionView(
        long round, Phase phase, String key, String trouble, List<NodeKeys> reports) {
    public static final EncryptionView UNUSED =
            new EncryptionView(0, Phase.UNUSED, "", "", List.of());

    /**
     * The progress of the latest encryption or decryption of all stored contents. Phases are stored
     * by name, so do not rename them.
     */
    public enum Phase {
        UNUSED,
        /** The leader encrypts or decrypts the stored contents. */
        CONVERTING,
        /**
         * Each node erases the old form of the contents, such as the plain text, from its files.
         */
        ERASING,
        DONE
    }

    /** The ids of the encryption keys that a node has. */
    public record NodeKeys(NodeId node, List<String> keys) {
        public NodeKeys {
            keys = List.copyOf(keys);
        }
    }

    public EncryptionView {
        reports = List.copyOf(reports);
    }

    public Optional<NodeKeys> reportOf(NodeId node) {
        return reports.stream().filter(one -> one.node().equals(node)).findFirst();
    }

    EncryptionView nextRound(Phase next, String nextKey, String nextTrouble) {
        return new EncryptionView(round + 1, next, nextKey, nextTrouble, List.of());
    }
}
