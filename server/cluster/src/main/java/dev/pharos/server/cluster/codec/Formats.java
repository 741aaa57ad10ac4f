package dev.pharos.server.cluster.codec;

import java.time.Duration;

/**
 * The formats of simple values. They are not constants of {@link Format}, because the JVM's class
 * cache cannot store the lambdas of an interface that needs initialization.
 */
public final class Formats {
    public static final Format<String> TEXT = Format.of(ByteWriter::text, ByteReader::text);

    /** A text that is likely to repeat. See {@link ByteReader#word}. */
    public static final Format<String> WORD = Format.of(ByteWriter::text, ByteReader::word);

    public static final Format<Boolean> FLAG = Format.of(ByteWriter::flag, ByteReader::flag);
    public static final Format<Integer> INT32 = Format.of(ByteWriter::int32, ByteReader::int32);
    public static final Format<Long> INT64 = Format.of(ByteWriter::int64, ByteReader::int64);
    public static final Format<Double> FLOAT64 =
            Format.of(ByteWriter::float64, ByteReader::float64);
    public static final Format<Duration> MILLIS =
            INT64.convert(Duration::ofMillis, Duration::toMillis);

    private Formats() {}
}
