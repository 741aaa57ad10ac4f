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
    public static final FeatureLevel FIRST =
            new FeatureLevel(1, new Phrase("configurations or services"));
    public static final FeatureLevel ACCOUNTS = new FeatureLevel(2, new Phrase("accounts"));

    public static final FeatureLevel REVIEW =
            new FeatureLevel(
                    3,
                    new Phrase(
                            "change requests, changes of several configurations, percentages or"
                                    + " webhooks"));

    public static final FeatureLevel ENCRYPTION = new FeatureLevel(3, new Phrase("encryption"));
    public static final FeatureLevel LOCKS = new FeatureLevel(3, new Phrase("locks"));

    public static final FeatureLevel METADATA_CONDITIONS =
            new FeatureLevel(4, new Phrase("conditions on metadata"));
    public static final FeatureLevel SYNTAX_CHECKS =
            new FeatureLevel(4, new Phrase("syntax checks for namespaces"));
    public static final FeatureLevel LINKS = new FeatureLevel(4, new Phrase("links"));

    public static final FeatureLevel API_TOKENS = new FeatureLevel(4, new Phrase("API tokens"));

    public static final FeatureLevel DECISION_EVENTS =
            new FeatureLevel(4, new Phrase("webhook events for approvals and rejections"));

    /** Stored texts are codes, which can be translated. Lower levels store the English text. */
    public static final FeatureLevel CODED_TEXTS =
            new FeatureLevel(5, new Phrase("translations of stored texts"));

    /** Nodes tell each other about their silent clients. */
    public static final FeatureLevel SILENCE_REPORTS =
            new FeatureLevel(6, new Phrase("reports about silent clients"));

    /** An override records that it came through Nacos' API. At lower levels, it does not. */
    public static final FeatureLevel SHORT_LIVED_OVERRIDES =
            new FeatureLevel(6, new Phrase("the early expiry of disabled addresses"));

    /** Nodes tell each other their last revision while the database is down. */
    public static final FeatureLevel DATABASE_REVISIONS =
            new FeatureLevel(6, new Phrase("queries for the revision of the database"));

    /**
     * All files of a skill or a prompt can be encrypted. Lower levels would serve the cipher text.
     */
    public static final FeatureLevel CIPHER_ASSETS =
            new FeatureLevel(6, new Phrase("skills and prompts named cipher-*"));

    public static final FeatureLevel HOLDS =
            new FeatureLevel(7, new Phrase("holds on configurations"));

    public static final FeatureLevel LOGOUTS = new FeatureLevel(8, new Phrase("logouts"));

    public static final FeatureLevel GRAY_CONDITIONS =
            new FeatureLevel(8, new Phrase("conditions on gray releases"));

    public static final FeatureLevel SERVICE_CONDITIONS =
            new FeatureLevel(8, new Phrase("conditions on services"));
    public static final FeatureLevel SYNC_RECORDS =
            new FeatureLevel(8, new Phrase("records of config sync"));

    /** A replicated registration names the kind and the path of its client. */
    public static final FeatureLevel CLIENT_INFO =
            new FeatureLevel(8, new Phrase("details of providers"));

    /** The level of this release. */
    public static final FeatureLevel CURRENT = LOGOUTS;

    /** Returns {@link #CODED_TEXTS} if the text is a code, and otherwise this level. */
    public FeatureLevel storing(String text) {
        return Phrase.isCode(text) ? CODED_TEXTS : this;
    }
}
