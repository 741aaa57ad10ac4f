package dev.pharos.server.service.asset;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Pattern;

/** The version numbers of skills and prompts, such as {@code 1.2.3} or {@code v2}. */
public final class VersionNumbers {
    private static final Pattern VALID = Pattern.compile("(\\d{1,9}\\.\\d{1,9}\\.|v)\\d{1,9}");
    private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");

    /** Orders versions by their numbers, so that 1.10.0 comes after 1.9.0. */
    static final Comparator<String> ORDER =
            Comparator.comparing(VersionNumbers::parts, Arrays::compare);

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
        return number.replaceFirst("\\d+$", Long.toString(parts[parts.length - 1] + 1));
    }

    private static long[] parts(String number) {
        return DIGITS.matcher(number)
                .results()
                .mapToLong(one -> Long.parseLong(one.group()))
                .toArray();
    }
}
