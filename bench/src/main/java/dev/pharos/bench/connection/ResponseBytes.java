package dev.pharos.bench.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.GZIPInputStream;

/** Finds text in responses without decoding them. */
public final class ResponseBytes {
    private static final int HEAD_BYTES = 80;

    private ResponseBytes() {}

    /** Returns whether the bytes contain this ASCII text. */
    public static boolean contains(byte[] bytes, String text) {
        return new String(bytes, ISO_8859_1).contains(text);
    }

    /** Returns how often the bytes contain this ASCII text. */
    public static int count(byte[] bytes, String text) {
        String all = new String(bytes, ISO_8859_1);
        int count = 0;
        for (int at = all.indexOf(text); at >= 0; at = all.indexOf(text, at + 1)) {
            count++;
        }
        return count;
    }

    /** Returns the text between a marker and the next quote; empty without the marker. */
    public static String quotedAfter(byte[] bytes, String marker) {
        String all = new String(bytes, ISO_8859_1);
        int from = all.indexOf(marker);
        int end = from < 0 ? -1 : all.indexOf('"', from + marker.length());
        return end < 0 ? "" : all.substring(from + marker.length(), end);
    }

    /** Returns the whole number that follows a marker; 0 without the marker. */
    public static long numberAfter(byte[] bytes, String marker) {
        int from = new String(bytes, ISO_8859_1).indexOf(marker);
        return from < 0 ? 0 : numberAt(bytes, from + marker.length());
    }

    /** Returns the largest whole number that follows a marker; 0 without the marker. */
    public static long largestAfter(byte[] bytes, String marker) {
        String all = new String(bytes, ISO_8859_1);
        long largest = 0;
        for (int at = all.indexOf(marker); at >= 0; at = all.indexOf(marker, at + 1)) {
            largest = Math.max(largest, numberAt(bytes, at + marker.length()));
        }
        return largest;
    }

    private static long numberAt(byte[] bytes, int from) {
        long number = 0;
        for (int at = from; at < bytes.length && Character.isDigit(bytes[at]); at++) {
            number = 10 * number + bytes[at] - '0';
        }
        return number;
    }

    /** Returns whether a gRPC message is of this type, which stands near its front. */
    public static boolean isType(byte[] message, String type) {
        return new String(message, 0, Math.min(message.length, HEAD_BYTES), ISO_8859_1)
                .contains(type);
    }

    /** Returns at most {@code maxBytes} of the content of a gzip stream. */
    public static byte[] inflate(byte[] gzip, int maxBytes) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip), gzip.length)) {
            byte[] content =
                    new byte
                            [Math.min(
                                    maxBytes,
                                    ByteBuffer.wrap(gzip)
                                            .order(ByteOrder.LITTLE_ENDIAN)
                                            .getInt(gzip.length - Integer.BYTES))];
            in.readNBytes(content, 0, content.length);
            return content;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
