package dev.pharos.core.access;

/** Kind of access that a permission allows. */
public enum Action {
    READ('r'),
    WRITE('w');

    private final char letter;

    Action(char letter) {
        this.letter = letter;
    }

    /**
     * Returns whether the granted actions of a permission, such as {@code rw}, include this action.
     */
    boolean isIn(String granted) {
        return granted.indexOf(letter) >= 0;
    }
}
