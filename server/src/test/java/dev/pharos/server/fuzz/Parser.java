package dev.pharos.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A parser under test. Its law: every input gives a value or the parser's own refusal, within time
 * and memory that grow no faster than the input.
 *
 * @param samples valid inputs, from which all others are derived
 * @param isRefusal tells the parser's own refusal from any other exception
 * @param repair corrects the checksums of a changed input, so that it reaches the code behind them
 * @param bytesMax memory that an input of a given length may allocate
 */
public record Parser(
        String name,
        List<byte[]> samples,
        Parse parse,
        Predicate<Exception> isRefusal,
        Consumer<ByteBuffer> repair,
        LongUnaryOperator bytesMax) {
    /** Processor time of the thread, which a busy machine does not stretch as it does wall time. */
    private static final Duration TIME_MAX = Duration.ofSeconds(2);

    private static final ThreadMXBean THREADS =
            ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    /** Parses an input, and may drop the value. */
    public interface Parse {
        void run(byte[] input) throws Exception;
    }

    /** Parses a text. */
    public interface ParseText {
        void run(String input) throws Exception;
    }

    /** Reads a file. */
    public interface Read {
        void run(Path file) throws Exception;
    }

    /** Describes a parser of bytes that refuses nothing, unless {@link #refusingWith} follows. */
    public static Parser of(String name, Parse parse, List<byte[]> samples) {
        return new Parser(name, samples, parse, _ -> false, _ -> {}, Parser::usualBytesMax);
    }

    /** Like {@link #of}, for a parser of text. */
    public static Parser ofText(String name, ParseText parse, String... samples) {
        return of(name, input -> parse.run(new String(input, UTF_8)), utf8(samples));
    }

    /**
     * Describes the reader of a file whose refusal is an {@code IOException} that names the file.
     */
    public static Parser ofFile(String name, Path file, Read read, List<byte[]> samples) {
        Parse parse = input -> read.run(Files.write(file, input));
        Predicate<Exception> namesFile =
                e ->
                        e instanceof IOException
                                && String.valueOf(e.getMessage()).startsWith(file + " ");
        return new Parser(name, samples, parse, namesFile, _ -> {}, Parser::usualBytesMax);
    }

    /** Like {@link #ofFile}, for a {@code ChecksummedFile} whose present content is the sample. */
    public static Parser ofChecksummedFile(String name, Path file, Read read) throws IOException {
        return ofFile(name, file, read, List.of(Files.readAllBytes(file)))
                .repairedBy(Checksums::ofParts);
    }

    /** Counts garbage too: the JDK takes kilobytes for each exception or pattern. */
    private static long usualBytesMax(long length) {
        return (1 << 20) + 10_000 * length;
    }

    public static List<byte[]> utf8(String... texts) {
        return Stream.of(texts).map(text -> text.getBytes(UTF_8)).toList();
    }

    /** Accepts one more type of exception as a refusal, if it has a message. */
    public Parser refusingWith(Class<? extends Exception> type) {
        Predicate<Exception> more = isRefusal.or(e -> type.isInstance(e) && e.getMessage() != null);
        return new Parser(name, samples, parse, more, repair, bytesMax);
    }

    public Parser repairedBy(Consumer<ByteBuffer> checksums) {
        return new Parser(name, samples, parse, isRefusal, checksums, bytesMax);
    }

    /** Replaces the bound of the memory, which follows from the input's length. */
    public Parser allocatingUpTo(LongUnaryOperator bytes) {
        return new Parser(name, samples, parse, isRefusal, repair, bytes);
    }

    /**
     * Checks the law for one input.
     *
     * @return whether the input gave a value
     */
    boolean check(byte[] changed) {
        byte[] input = changed.clone();
        repair.accept(ByteBuffer.wrap(input));
        // The first input that takes a path also pays for its classes, so a second run decides.
        Run run = run(input);
        run = isCheap(run, input) ? run : run(input);
        if (!isCheap(run, input)) {
            throw new AssertionError(
                    "%s took %d ms and %d bytes for an input of %d bytes"
                            .formatted(name, run.time().toMillis(), run.bytes(), input.length));
        }
        return run.isValue();
    }

    private record Run(boolean isValue, Duration time, long bytes) {}

    private boolean isCheap(Run run, byte[] input) {
        return run.time().compareTo(TIME_MAX) <= 0
                && run.bytes() <= bytesMax.applyAsLong(input.length);
    }

    private Run run(byte[] input) {
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        long nanos = THREADS.getCurrentThreadCpuTime();
        boolean isValue = accepts(input);
        Duration time = Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - nanos);
        return new Run(isValue, time, THREADS.getCurrentThreadAllocatedBytes() - bytes);
    }

    private boolean accepts(byte[] input) {
        try {
            parse.run(input);
            return true;
        } catch (Exception e) {
            if (isRefusal.test(e)) {
                return false;
            }
            throw new AssertionError(name + " failed with " + e, e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
