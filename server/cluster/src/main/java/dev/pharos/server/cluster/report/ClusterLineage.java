package dev.pharos.server.cluster.report;

import java.util.HexFormat;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Relates the ids of clusters. A recovery gives a cluster a new id of the form {@code
 * FIRST.NUMBER.RANDOM}. {@code FIRST} is the id from the founding, and {@code NUMBER} counts the
 * recoveries. So a lost member that returns can tell that the cluster has gone on without it.
 */
public final class ClusterLineage {
    private static final Pattern RECOVERED = Pattern.compile("([^.]+)\\.(\\d{1,9})\\.[^.]+");

    private ClusterLineage() {}

    /** Returns the id that the cluster gets in a recovery. */
    public static String next(String cluster, RandomGenerator random) {
        return first(cluster)
                + "."
                + (recoveries(cluster) + 1)
                + "."
                + HexFormat.of().toHexDigits(random.nextInt());
    }

    /** Returns whether recoveries have turned the cluster {@code old} into {@code cluster}. */
    public static boolean replaces(String cluster, String old) {
        return first(cluster).equals(first(old)) && recoveries(cluster) > recoveries(old);
    }

    private static String first(String cluster) {
        Matcher parts = RECOVERED.matcher(cluster);
        return parts.matches() ? parts.group(1) : cluster;
    }

    private static int recoveries(String cluster) {
        Matcher parts = RECOVERED.matcher(cluster);
        return parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
    }
}
