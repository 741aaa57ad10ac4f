package dev.pharos.server.cluster.raft.storage;

/**
 * The settings of the segment files.
 *
 * @param segmentBytes the size at which a new segment is started. A batch is never split, so a
 *     larger batch gets its own segment.
 */
public record SegmentLogSettings(int segmentBytes) {
    public static final SegmentLogSettings STANDARD = new SegmentLogSettings(16 << 20);

    public SegmentLogSettings {
        if (segmentBytes < 1 << 10 || segmentBytes > 1 << 30) {
            throw new IllegalArgumentException(
                    "segmentBytes: " + segmentBytes + " (expected: 1 KiB to 1 GiB)");
        }
    }

    /** Returns how many bytes a {@link Segment} fills with zeros in advance. */
    int reservedBytes() {
        return Math.min(128 << 10, segmentBytes / 8);
    }
}
