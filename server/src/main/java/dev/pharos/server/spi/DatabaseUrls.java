package dev.pharos.server.spi;

import java.util.regex.Pattern;

/** Prepares the JDBC URL of a database for messages. A URL can contain passwords. */
public final class DatabaseUrls {
    private static final String HOST = "(\\[[^\\]@]*]|[^:@/?,]*)(:\\d+)?";

    /**
     * Matches a URL that has an at sign, and in which "//" is not followed by hosts and a slash.
     */
    private static final Pattern LOGIN =
            Pattern.compile("(?s)[^/]*//(?!" + HOST + "(," + HOST + ")*/).*@.*");

    private static final Pattern SUPPORTED = Pattern.compile("jdbc:(mysql|mariadb|postgresql):");
    private static final Pattern PASSWORD = Pattern.compile("(?i)(password\\d?=)[^&]*");

    private DatabaseUrls() {}

    /** Returns whether a login stands before the host, as in {@code //user:password@host/nacos}. */
    public static boolean hasLogin(String url) {
        return LOGIN.matcher(url).matches();
    }

    /** Returns only the scheme, such as {@code jdbc:oracle…}. */
    public static String scheme(String url) {
        return url.strip().replaceFirst("(?s)^((jdbc:)?\\w*).*", "$1…");
    }

    /**
     * Returns the URL with its passwords masked. Returns only the scheme if it is unclear where a
     * password begins and ends.
     */
    public static String masked(String url) {
        return hasLogin(url) || !SUPPORTED.matcher(url.strip()).lookingAt()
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
