package dev.pharos.server.cli.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The backups that {@code backup FILE --keep N} writes. For {@code prod.backup}, they have names
 * such as {@code prod-20270108T031500Z.backup}.
 */
record BackupSeries(Path file) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    Path at(Instant time) {
        return file.resolveSibling(stem() + "-" + TIME.format(time) + extension());
    }

    /**
     * Returns the complete backups of this series except {@code newest}, the latest first. A link
     * or a damaged file is left out, so it is neither deleted nor counted as a kept backup.
     */
    List<Path> before(Path newest) throws IOException {
        String names = Pattern.quote(stem()) + "-\\d{8}T\\d{6}Z" + Pattern.quote(extension());
        try (Stream<Path> all = Files.list(file.toAbsolutePath().resolveSibling(""))) {
            return all.map(Path::getFileName)
                    .filter(name -> name.toString().matches(names))
                    .map(file::resolveSibling)
                    .filter(one -> !one.equals(newest) && isComplete(one))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private static boolean isComplete(Path backup) {
        try {
            return Files.isRegularFile(backup, LinkOption.NOFOLLOW_LINKS)
                    && BackupSummary.of(backup).unreadable().isEmpty();
        } catch (IOException _) {
            return false;
        }
    }

    private String stem() {
        return String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\.[^.]*$", "");
    }

    private String extension() {
        return String.valueOf(file.getFileName()).substring(stem().length());
    }
}
