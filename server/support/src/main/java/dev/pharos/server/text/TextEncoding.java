package dev.pharos.server.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Detects the encoding of text from its bytes. */
public final class TextEncoding {
    private static final int ASCII_END = 0x80;

    private static final int TRAIL_MIN = 0xA1;

    private static final char UNREADABLE = '\uFFFD';

    /**
     * Matches rare symbols, or three accented letters in a row. Both are unlikely in real
     * windows-1252 text.
     */
    private static final Pattern UNUSUAL_IN_WORDS =
            Pattern.compile(
                    "[\\x{80}-\\x{9F}¤¦¨¬¯±²³´¶¸¹¼½¾ƒˆ‰˜†‡]|[^\\x{00}-\\x{BF}€‘’“”„–—…]{3}");

    private TextEncoding() {}

    /** A byte-order mark, with its encoding and its length in bytes. */
    record ByteOrderMark(Charset encoding, int length) {}

    /** Returns the byte-order mark at the start of the bytes, if there is one. */
    static Optional<ByteOrderMark> mark(byte[] bytes) {
        for (Charset encoding : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            byte[] mark = "\uFEFF".getBytes(encoding);
            if (Arrays.equals(
                    bytes, 0, Math.min(bytes.length, mark.length), mark, 0, mark.length)) {
                return Optional.of(new ByteOrderMark(encoding, mark.length));
            }
        }
        return Optional.empty();
    }

    /**
     * Detects the most likely encoding. It checks for a byte-order mark, then for the zero bytes
     * that ASCII characters have in UTF-16, and then for valid UTF-8. If none of these apply, it
     * chooses GBK or windows-1252, whichever gives the more plausible characters.
     */
    public static Charset detect(byte[] bytes) {
        return mark(bytes)
                .map(ByteOrderMark::encoding)
                .or(() -> utf16(bytes))
                .or(() -> utf8(bytes).map(_ -> UTF_8))
                .or(() -> sparseUtf16(bytes))
                .orElseGet(() -> legacy(bytes));
    }

    /**
     * Returns the detected encoding, or empty if the decoded text looks implausible. For example,
     * text in Big5 or Shift_JIS can be decoded as GBK or windows-1252, but the result has many rare
     * characters.
     */
    public static Optional<Charset> recommend(byte[] bytes) {
        Charset likely = detect(bytes);
        String text = new String(bytes, likely);
        boolean isLikely =
                switch (likely.name()) {
                    case "GBK" ->
                            text.chars().filter(c -> isRare(c, likely)).count()
                                    <= text.length() / 20;
                    case "windows-1252" -> !UNUSUAL_IN_WORDS.matcher(text).find();
                    default -> true;
                };
        return isLikely && text.indexOf(UNREADABLE) < 0 ? Optional.of(likely) : Optional.empty();
    }

    /** Returns whether a character is outside the older standard GB 2312, which GBK extends. */
    private static boolean isRare(int character, Charset gbk) {
        byte[] bytes = Character.toString(character).getBytes(gbk);
        return bytes.length == 2 && Byte.toUnsignedInt(bytes[1]) < TRAIL_MIN;
    }

    /** Decodes UTF-8. Returns empty if the bytes are not valid UTF-8. */
    public static Optional<String> utf8(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        return Arrays.equals(text.getBytes(UTF_8), bytes) ? Optional.of(text) : Optional.empty();
    }

    /** Removes the byte-order mark that some editors put at the start of a text. */
    public static String withoutMark(String text) {
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /**
     * Detects UTF-16 that has no byte-order mark. This works only if at least half of the text is
     * ASCII.
     */
    private static Optional<Charset> utf16(byte[] bytes) {
        int[] zeros = zeros(bytes);
        int half = Math.max(1, bytes.length / 4);
        if (zeros[1] >= half && 4 * zeros[0] < zeros[1]) {
            return Optional.of(UTF_16LE);
        }
        return zeros[0] >= half && 4 * zeros[1] < zeros[0]
                ? Optional.of(UTF_16BE)
                : Optional.empty();
    }

    /**
     * Detects UTF-16 that has no byte-order mark and little ASCII, such as Chinese text.
     *
     * <p>Each ASCII character has one zero byte in UTF-16. So the text counts as UTF-16 if it has
     * zero bytes only at even offsets, or only at odd offsets.
     */
    private static Optional<Charset> sparseUtf16(byte[] bytes) {
        int[] zeros = zeros(bytes);
        if (bytes.length % 2 != 0 || (zeros[0] == 0) == (zeros[1] == 0)) {
            return Optional.empty();
        }
        return Optional.of(zeros[0] == 0 ? UTF_16LE : UTF_16BE);
    }

    /** Returns the number of zero bytes at even and at odd positions. */
    private static int[] zeros(byte[] bytes) {
        int[] zeros = new int[2];
        for (int i = 0; i < bytes.length; i++) {
            zeros[i % 2] += bytes[i] == 0 ? 1 : 0;
        }
        return zeros;
    }

    /** Chooses between GBK and windows-1252 for bytes that are not Unicode. */
    public static Charset legacy(byte[] bytes) {
        int frequent = 0;
        int others = 0;
        int next = 0;
        while (next < bytes.length) {
            int lead = Byte.toUnsignedInt(bytes[next++]);
            if (lead < ASCII_END) {
                continue;
            }
            if (next == bytes.length || Byte.toUnsignedInt(bytes[next]) < TRAIL_MIN) {
                others++;
                continue;
            }
            next++;
            frequent += isFrequent(lead) ? 1 : 0;
        }
        return Charset.forName(frequent > others ? "GBK" : "windows-1252");
    }

    /**
     * Returns whether a GBK lead byte begins punctuation, or one of the 3,755 most frequent Chinese
     * characters.
     */
    private static boolean isFrequent(int lead) {
        return (lead >= 0xA1 && lead <= 0xA3) || (lead >= 0xB0 && lead <= 0xD7);
    }
}
