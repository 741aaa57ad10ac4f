package dev.pharos.server.cluster.raft.storage;

import dev.pharos.server.cluster.codec.ChecksummedFile;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a segment file, which says which part of the log the file contains.
 *
 * <p>The file's header repeats the name. The header consists of a magic number (8 bytes), the
 * format version (4 bytes), the era (4 bytes), the first index (8 bytes), and a CRC32C of these
 * fields (4 bytes), all big-endian.
 *
 * @param era a counter that each {@link SegmentLog#reset} increments. Files of an earlier era are
 *     obsolete, so creating the first file of a new era discards the old log in one step.
 * @param firstIndex the index of the first record
 */
public record SegmentName(int era, long firstIndex) implements Comparable<SegmentName> {
    public static final int HEADER_BYTES = 28;
    private static final long MAGIC = 0x5048_4152_4f53_4c47L; // "PHAROSLG" in ASCII
    private static final int FORMAT = 1;
    private static final Pattern FILE = Pattern.compile("(\\d{9})-(\\d{18})\\.log");

    /** Parses a file name. The result is empty if it is not the name of a segment. */
    public static Optional<SegmentName> parse(String file) {
        Matcher matcher = FILE.matcher(file);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int era = Integer.parseInt(matcher.group(1));
        return Optional.of(new SegmentName(era, Long.parseLong(matcher.group(2))));
    }

    String file() {
        return "%09d-%018d.log".formatted(era, firstIndex);
    }

    ByteBuffer header() {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        header.putLong(MAGIC).putInt(FORMAT).putInt(era).putLong(firstIndex);
        return header.putInt(ChecksummedFile.checksum(header.duplicate().flip())).flip();
    }

    @Override
    public int compareTo(SegmentName other) {
        int byEra = Integer.compare(era, other.era);
        return byEra != 0 ? byEra : Long.compare(firstIndex, other.firstIndex);
    }
}
