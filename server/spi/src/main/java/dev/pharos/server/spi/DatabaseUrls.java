package dev.pharos.server.spi;

import java.util.regex.Pattern;

/** Prepares the JDBC URL of a database for messages. A URL can contain passwords. */
public final class DatabaseUrls {
    private static final String HOST = "(\\[[^\\]@]*]|[^:@/?,]*)(:\\d+)?";

    /**
     * Matches a URL with a login before the host. After {@code //hosts/}, an {@code @} belongs to
     * the name of the database or to a parameter, so it does not count.
     */
    private static final Pattern LOGIN =
            Pattern.compile("(?s)[^/]*//(?!" + HOST + "(," + HOST + ")*/(?![^?]*@[^?]*/)).*@.*");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^}@]*}");
    private static final Pattern UNSUPPORTED =
            Pattern.compile("jdbc:(?!(mysql|mariadb|postgresql):)");

    /** Matches a password parameter, unless its value is only the name of a variable. */
    private static final Pattern PASSWORD =
            Pattern.compile("(?i)((?:password\\d?|pwd)=)(?!\\$\\{\\w+}(&|$))[^&]*");

    private static final Pattern MISPLACED_PASSWORD =
            Pattern.compile("(?i)(^[^?]*|;\\s*\\w*)(password\\d?|pwd)=");

    private DatabaseUrls() {}

    /**
     * Returns whether the URL has a user or a password before the host, as in {@code
     * //user:password@host/nacos}.
     */
    public static boolean hasLogin(String url) {
        // A digit is valid both as a host and as a port, so it can stand for any placeholder.
        return LOGIN.matcher(PLACEHOLDER.matcher(url).replaceAll("0")).matches();
    }

    /**
     * Returns whether {@code password=} or {@code pwd=} stands before the {@code ?}, or after a
     * {@code ;}. The driver would treat the password as a part of the database name or of another
     * parameter. An error message could then show the password.
     */
    public static boolean hasMisplacedPassword(String url) {
        return MISPLACED_PASSWORD.matcher(url).find();
    }

    /** Returns only the scheme, such as {@code jdbc:oracle…}. */
    public static String scheme(String url) {
        return url.strip().replaceFirst("(?s)^((jdbc:)?\\w*).*", "$1…");
    }

    /**
     * Masks the passwords in a URL or in a part of a URL. Returns only the scheme if it is unclear
     * where a password begins and ends.
     */
    public static String masked(String url) {
        return hasLogin(url) || UNSUPPORTED.matcher(url).find()
                ? scheme(url)
                : PASSWORD.matcher(url).replaceAll("$1******");
    }

    /**
     * Returns the host, the port and the database of a URL that has no login. The data folder
     * stores this text, so its format must not change.
     */
    public static String place(String url) {
        return url.strip().replaceFirst("(?s)[?;&].*", "").replaceFirst("(?s)^.*(//|@)", "");
    }
}
