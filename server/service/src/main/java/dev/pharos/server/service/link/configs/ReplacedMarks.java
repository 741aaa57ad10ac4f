package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.service.link.configs.ConfigPlan.Step;
import dev.pharos.server.service.link.side.ConfigSide;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes a version that the link has replaced, and that is back because the database of the
 * target has gone back in time. The methods block.
 *
 * <p>The <i>mark</i> of a version names its side, a hash of its content, and its time. If a user
 * publishes an old content again, that version has a new time, so the link keeps it. The mark of a
 * missing configuration names only the side. The mark of a missing gray release also names the last
 * gray release in the history.
 */
record ReplacedMarks(LocalConfigs local, ConfigSide other) {
    private static final int MARKS_MAX = 32;
    private static final int MARK_LENGTH = 8;

    /** Returns the mark of the version that a step replaces, or empty if its time is unknown. */
    Optional<String> of(Step step) throws IOException {
        if (DubboEntries.includes(step.key())) {
            return Optional.empty();
        }
        boolean isGray = GrayItems.includes(step.key());
        if (step.targetMd5().isEmpty()) {
            return isGray ? ofMissingGray(step) : Optional.of(side(step));
        }
        String fingerprint = local.here().fingerprint().apply(step.key(), step.targetMd5());
        Optional<Long> modified =
                isGray
                        ? GrayItems.read(target(step), step.key())
                                .map(ConfigSide.Gray::modifiedSecond)
                        : target(step).modifiedSecond(step.key());
        return modified.filter(second -> second > 0)
                .map(second -> side(step) + hash(fingerprint) + "@" + second);
    }

    private Optional<String> ofMissingGray(Step step) {
        try {
            return target(step)
                    .lastGrayChange(GrayItems.configOf(step.key()))
                    .map(id -> side(step) + (id.isEmpty() ? "" : hash(id)));
        } catch (IOException _) {
            return Optional.empty(); // an unreadable history must not stop the copy
        }
    }

    /**
     * Returns false if a step has started a gray release without a new history entry. On that side,
     * a lost release would look like a release that a user has stopped.
     */
    boolean isReliable(Step done, String mark) {
        return !GrayItems.includes(done.key())
                || !done.targetMd5().isEmpty()
                || !ofMissingGray(done).orElse(mark).equals(mark);
    }

    /** Returns whether the version that a step would replace has been replaced before. */
    boolean isBack(Step step, List<String> marks) throws IOException {
        if (marks.isEmpty() || of(step).filter(mark -> covers(marks, mark)).isEmpty()) {
            return false;
        }
        // Unlike a lost copy, a copy that a user has removed has a history.
        return !step.targetMd5().isEmpty()
                || GrayItems.includes(step.key())
                || target(step).lacksHistory(step.key());
    }

    /**
     * Returns the marks to keep. A user's removal must still count when its history has expired.
     */
    static List<String> afterUserChange(Step step, List<String> marks) {
        return marks.stream()
                .filter(mark -> !step.targetMd5().isEmpty() || !mark.equals(side(step)))
                .toList();
    }

    /**
     * Returns whether the list contains the mark, or contains {@value #MARKS_MAX} newer marks of
     * the same side.
     */
    static boolean covers(List<String> marks, String mark) {
        long second = secondOf(mark);
        long newer =
                marks.stream()
                        .filter(one -> one.charAt(0) == mark.charAt(0) && secondOf(one) > second)
                        .count();
        return marks.contains(mark) || (second > 0 && newer >= MARKS_MAX);
    }

    /** Adds a mark, and keeps the newest marks with a time and the newest marks without a time. */
    static List<String> plus(Optional<String> mark, List<String> earlier) {
        List<String> all =
                Stream.concat(mark.stream(), earlier.stream())
                        .distinct()
                        .sorted(Comparator.comparingLong(ReplacedMarks::secondOf).reversed())
                        .toList();
        return Stream.concat(
                        all.stream().filter(one -> secondOf(one) > 0).limit(MARKS_MAX),
                        all.stream().filter(one -> secondOf(one) == 0).limit(MARKS_MAX))
                .toList();
    }

    private static long secondOf(String mark) {
        int at = mark.indexOf('@');
        return at < 0 ? 0 : Long.parseLong(mark.substring(at + 1));
    }

    private static String hash(String text) {
        return ConfigContent.of(text, "", "").md5().substring(0, MARK_LENGTH);
    }

    private static String side(Step step) {
        return step.imports() ? "i" : "e";
    }

    private ConfigSide target(Step step) {
        return step.imports() ? local : other;
    }
}
