package dev.pharos.core.command;

import dev.pharos.core.model.Phrase;

/**
 * A number that says which commands a Pharos release can read. A release that adds commands
 * introduces the next level, and can still read the commands of all lower levels. Nodes report
 * their level to each other.
 *
 * @param features the names of the features that this level adds, for use in error messages
 */
public record FeatureLevel(int number, Phrase features) {
    /** The level of release 0.7.0. Older nodes are refused, so every member has this level. */
    public static final FeatureLevel BASE = new FeatureLevel(7, Phrase.EMPTY);

    public static final FeatureLevel LOGOUTS = new FeatureLevel(8, new Phrase("logouts"));

    public static final FeatureLevel GRAY_CONDITIONS =
            new FeatureLevel(8, new Phrase("conditions on gray releases"));

    public static final FeatureLevel SERVICE_CONDITIONS =
            new FeatureLevel(8, new Phrase("conditions on services"));

    public static final FeatureLevel SYNC_RECORDS =
            new FeatureLevel(8, new Phrase("records of config sync"));

    public static final FeatureLevel HOLD_OWNERS =
            new FeatureLevel(8, new Phrase("owners of holds"));

    /** A replicated registration names the kind and the path of its client. */
    public static final FeatureLevel CLIENT_INFO =
            new FeatureLevel(8, new Phrase("details of providers"));

    /** The level of this release. */
    public static final FeatureLevel CURRENT = LOGOUTS;
}
