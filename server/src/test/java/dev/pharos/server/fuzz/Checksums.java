package dev.pharos.server.fuzz;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;

/** Corrects the checksums of changed files, as far as their structure can still be followed. */
public final class Checksums {
    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final int FRAME_BYTES = 2 * Integer.BYTES;

    private Checksums() {}

    /** Corrects a file of magic number, version, and parts that begin with length and CRC32C. */
    public static void ofParts(ByteBuffer file) {
        for (int at = HEADER_BYTES; has(file, at, FRAME_BYTES); ) {
            int length = file.getInt(at);
            if (!has(file, at + FRAME_BYTES, length)) {
                return;
            }
            file.putInt(at + Integer.BYTES, crc32c(file, at + FRAME_BYTES, length));
            at += FRAME_BYTES + length;
        }
    }

    /** Corrects records whose header begins with the CRC32C of the rest and the body's length. */
    public static void ofRecords(ByteBuffer file, int first, int headerBytes) {
        for (int at = first; has(file, at, headerBytes); ) {
            int length = file.getInt(at + Integer.BYTES);
            if (!has(file, at + headerBytes, length)) {
                return;
            }
            file.putInt(at, crc32c(file, at + Integer.BYTES, headerBytes - Integer.BYTES + length));
            at += headerBytes + length;
        }
    }

    /** Corrects the CRC32C that follows so many bytes at the beginning. */
    public static void ofHeader(ByteBuffer file, int length) {
        if (has(file, length, Integer.BYTES)) {
            file.putInt(length, crc32c(file, 0, length));
        }
    }

    /** Corrects the SHA-256 at the end of a file. */
    public static void ofWhole(ByteBuffer file) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            int end = file.limit() - digest.getDigestLength();
            if (end >= 0) {
                digest.update(file.slice(0, end));
                file.put(end, digest.digest());
            }
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean has(ByteBuffer file, int at, int length) {
        return length >= 0 && length <= file.limit() - at;
    }

    private static int crc32c(ByteBuffer file, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(file.slice(from, length));
        return (int) crc.getValue();
    }
}
