package dev.pharos.server.api.dns;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Messages as bytes, for what {@code dig} cannot send. */
final class Messages {
    static final String OPT = "00 0029 1000 00000000 0000";

    private Messages() {}

    /** Returns a query for the A records of a name, with additional records in hex digits. */
    static byte[] query(int id, String name, String... records) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(hex("%04x 0100 0001 0000 0000 %04x".formatted(id, records.length)));
        for (String label : name.split("\\.", -1)) {
            out.write(label.length());
            out.writeBytes(label.getBytes(US_ASCII));
        }
        out.writeBytes(hex("00 0001 0001" + String.join("", records)));
        return out.toByteArray();
    }

    static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    static int id(byte[] message) {
        return ByteBuffer.wrap(message).getChar(0);
    }

    static int code(byte[] message) {
        return message[3] & 0xf;
    }

    static int answers(byte[] message) {
        return ByteBuffer.wrap(message).getChar(6);
    }
}
