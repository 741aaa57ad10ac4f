package dev.pharos.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Random changes of valid inputs. */
final class Mutations {
    /** Long enough that quadratic time, or recursion for each byte, breaks the law. */
    private static final int LONG_BYTES = 128 << 10;

    private static final List<Integer> NUMBERS =
            List.of(
                    0,
                    1,
                    -1,
                    -2,
                    255,
                    65_535,
                    65_536,
                    1 << 24,
                    Integer.MAX_VALUE,
                    Integer.MAX_VALUE - 7,
                    Integer.MIN_VALUE);

    private static final List<String> PIECES =
            List.of(
                    "\0",
                    "\r\n",
                    "\n",
                    " ",
                    "\\",
                    "\\u",
                    "\\ud800",
                    "%",
                    "%f",
                    "%ff",
                    "\"",
                    "{",
                    "[",
                    "null",
                    "-",
                    "1e999",
                    "99999999999999999999",
                    "中",
                    "🚀",
                    "\ufeff");

    private final List<byte[]> samples;
    private final Random random;

    Mutations(List<byte[]> samples, Random random) {
        this.samples = samples;
        this.random = random;
    }

    /** Returns a sample with one change, or with a few. */
    byte[] next() {
        byte[] input = one(samples);
        do {
            input = changed(input);
        } while (random.nextBoolean());
        int width = random.nextBoolean() ? 1 : 1 + random.nextInt(24);
        return random.nextInt(25) == 0
                ? stretched(input, random.nextInt(input.length + 1), width, "")
                : input;
    }

    private byte[] changed(byte[] input) {
        int at = random.nextInt(input.length + 1);
        return switch (random.nextInt(10)) {
            case 0, 1 -> spliced(input, at, 1, new byte[] {(byte) random.nextInt()});
            case 2 -> spliced(input, at, 1, new byte[] {(byte) random.nextInt(16)});
            case 3, 4 -> spliced(input, at, Integer.BYTES, number());
            case 5 -> spliced(input, at, 0, one(PIECES).getBytes(UTF_8));
            case 6 -> spliced(input, at, 0, slice(one(samples), 64));
            case 7 -> overwritten(input, at, slice(one(samples), 16));
            case 8 -> spliced(input, at, 1 + random.nextInt(16), new byte[0]);
            default -> Arrays.copyOf(input, at);
        };
    }

    /** Repeats a few bytes in their place, and adds {@code end} behind them. */
    static byte[] stretched(byte[] input, int at, int wanted, String end) {
        int width = Math.min(input.length - at, wanted);
        byte[] run = new byte[width == 0 ? 0 : LONG_BYTES / width * width];
        for (int i = 0; i < run.length; i++) {
            run[i] = input[at + i % width];
        }
        return spliced(spliced(input, at, 0, end.getBytes(UTF_8)), at, 0, run);
    }

    private byte[] number() {
        ByteOrder order = random.nextInt(4) == 0 ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN;
        return ByteBuffer.allocate(Integer.BYTES).order(order).putInt(one(NUMBERS)).array();
    }

    private byte[] slice(byte[] sample, int lengthMax) {
        int from = random.nextInt(sample.length);
        return Arrays.copyOfRange(
                sample, from, Math.min(sample.length, from + 1 + random.nextInt(lengthMax)));
    }

    private static byte[] overwritten(byte[] input, int at, byte[] piece) {
        return spliced(input, at, piece.length, piece);
    }

    private static byte[] spliced(byte[] input, int at, int dropped, byte[] piece) {
        int rest = Math.max(0, input.length - at - dropped);
        return ByteBuffer.allocate(at + piece.length + rest)
                .put(input, 0, at)
                .put(piece)
                .put(input, input.length - rest, rest)
                .array();
    }

    private <T> T one(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
