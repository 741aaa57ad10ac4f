package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.server.service.link.configs.ConfigPlan.Step;
import dev.pharos.server.service.link.side.ConfigSide;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes a version that the link has replaced, and that is back because the database of the
 * target has gone back in time. The methods block.
 *
 * <p>The <i>mark</i> of a version is a hash of its content and of its time. If a user publishes an
 * old content again, that version has a new time, so the link keeps it.
 */
record ReplacedMarks(LocalConfigs local, ConfigSide other) {
    private static final int MARKS_MAX = 32;
    private static final int MARK_LENGTH = 8;

    /** Returns the mark of the version that a step replaces, or empty if its time is unknown. */
    Optional<String> of(Step step) throws IOException {
        if (GrayItems.includes(step.key()) || DubboEntries.includes(step.key())) {
            return Optional.empty();
        }
        String side = step.imports() ? "i" : "e";
        if (step.targetMd5().isEmpty()) {
            return Optional.of(side);
        }
        String fingerprint = local.here().fingerprint().apply(step.key(), step.targetMd5());
        return target(step)
                .modifiedSecond(step.key())
                .map(
                        second ->
                                ConfigContent.of(side + fingerprint + second, "", "")
                                        .md5()
                                        .substring(0, MARK_LENGTH));
    }

    /** Returns whether a user has removed a copy. Unlike a lost copy, such a copy has a history. */
    boolean isRemovedByUser(Step step) throws IOException {
        return step.targetMd5().isEmpty() && !target(step).lacksHistory(step.key());
    }

    private ConfigSide target(Step step) {
        return step.imports() ? local : other;
    }

    static List<String> plus(Optional<String> mark, List<String> earlier) {
        return Stream.concat(mark.stream(), earlier.stream()).distinct().limit(MARKS_MAX).toList();
    }
}
