package dev.pharos.core.command;

/**
 * A number that says which commands a Pharos release can read. A release that adds commands
 * introduces the next level, and can still read the commands of all lower levels. Nodes report
 * their level to each other.
 *
 * @param features the names of the features that this level adds, for use in error messages
 */
public record FeatureLevel(int number, String features) {
    public static final FeatureLevel FIRST = new FeatureLevel(1, "configurations or services");
    public static final FeatureLevel ACCOUNTS = new FeatureLevel(2, "accounts");

    public static final FeatureLevel REVIEW =
            new FeatureLevel(
                    3,
                    "change requests, changes of several configurations, percentages or webhooks");

    public static final FeatureLevel ENCRYPTION = new FeatureLevel(3, "encryption");
    public static final FeatureLevel LOCKS = new FeatureLevel(3, "locks");

    public static final FeatureLevel METADATA_CONDITIONS =
            new FeatureLevel(4, "conditions on metadata");
    public static final FeatureLevel SYNTAX_CHECKS =
            new FeatureLevel(4, "syntax checks for namespaces");
    public static final FeatureLevel LINKS = new FeatureLevel(4, "links");

    public static final FeatureLevel API_TOKENS = new FeatureLevel(4, "API tokens");

    /** The level of this release. */
    public static final FeatureLevel CURRENT = METADATA_CONDITIONS;
}
