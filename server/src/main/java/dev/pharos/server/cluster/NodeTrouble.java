package dev.pharos.server.cluster;

/**
 * Reason why a node is not fit to lead or to take clients.
 *
 * @param text for operators; empty if the node is fit
 * @param isDrain whether the reason is that an operator has drained the node
 */
record NodeTrouble(String text, boolean isDrain) {
    static final NodeTrouble NONE = new NodeTrouble("", false);
}
