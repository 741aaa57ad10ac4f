package dev.pharos.core.model;

/** The user names that Pharos gives to callers without an account. */
public final class BuiltInUsers {
    public static final String OPERATOR = "(operator)";
    public static final String SERVER = "(server)";

    /** The author of a change that a node has found in the tables without a history row. */
    public static final String DATABASE = "(database)";

    private static final String LINK = "link ";

    private BuiltInUsers() {}

    /** Returns whether a name stands for a link. */
    public static boolean isLink(String name) {
        return name.startsWith(LINK);
    }

    /** Returns a user name for a message. The name of an account is not translated. */
    public static Phrase describe(String name) {
        if (isLink(name)) {
            return new Phrase("link {name}").with("name", name.substring(LINK.length()));
        }
        return switch (name) {
            case OPERATOR -> new Phrase("(operator)").withEnglish(OPERATOR);
            case SERVER -> new Phrase("(server)").withEnglish(SERVER);
            case DATABASE -> new Phrase("(database)").withEnglish(DATABASE);
            default -> Phrase.of(name);
        };
    }
}
