package dev.pharos.server.service.asset;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Pattern;

/**
 * The version numbers of skills and prompts, such as {@code 1.2.3}, {@code 1.2.3-rc.1} or {@code
 * v2}.
 */
public final class VersionNumbers {
    private static final Pattern VALID =
            Pattern.compile(
                    "[vV]\\d{1,9}|[vV]?\\d{1,9}(\\.\\d{1,9}){2}(-\\p{Alnum}[\\p{Alnum}.]{0,57})?");
    private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");

    /**
     * Orders versions by their numbers, so that 1.10.0 comes after 1.9.0. A pre-release comes
     * before its release. Pre-releases are in alphabetical order, as in Nacos.
     */
    static final Comparator<String> ORDER =
            Comparator.comparing(VersionNumbers::parts, Arrays::compare)
                    .thenComparing(number -> !number.contains("-"))
                    .thenComparing(Comparator.naturalOrder());

    private VersionNumbers() {}

    public static boolean isValid(String number) {
        return VALID.matcher(number).matches();
    }

    /** Returns the number. Throws an {@code Invalid} fault if a new version may not have it. */
    public static String require(String number) {
        if (!isValid(number)) {
            throw FaultException.invalid(
                    "version", number, new Phrase("a version such as 1.2.3 or v2"));
        }
        return number;
    }

    /** Returns the highest version of an asset with its last number increased. */
    static String next(Asset asset) {
        return asset.versions().stream()
                .map(Asset.Version::version)
                .filter(VersionNumbers::isValid)
                .max(ORDER)
                .map(VersionNumbers::increased)
                .orElse("0.0.1");
    }

    private static String increased(String number) {
        long[] parts = parts(number);
        return release(number).replaceFirst("\\d+$", Long.toString(parts[parts.length - 1] + 1));
    }

    /** Returns a version without the suffix of a pre-release. */
    private static String release(String number) {
        int dash = number.indexOf('-');
        return dash < 0 ? number : number.substring(0, dash);
    }

    private static long[] parts(String number) {
        return DIGITS.matcher(release(number))
                .results()
                .mapToLong(one -> Long.parseLong(one.group()))
                .toArray();
    }
}
