package dev.pharos.server.api.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;
import dev.pharos.server.text.TextEncoding;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipEntry;

/**
 * Reads a zip file in memory, using its central directory. See sections 4.3 and 4.5 of PKWARE's
 * APPNOTE.TXT.
 *
 * <p>The JDK's readers are not suitable. {@code ZipFile} needs a file on disk. {@code
 * ZipInputStream} does not detect a truncated zip, and knows a file's size only after unpacking it.
 */
public final class ZipReader {
    private static final int END = 0x06054b50;
    private static final int END_LENGTH = 22;
    private static final int COUNT_IN_ZIP64 = 0xFFFF;
    private static final int ZIP64_LOCATOR_LENGTH = 20;
    private static final int HEADER = 0x02014b50;
    private static final int HEADER_LENGTH = 46;
    private static final int LOCAL_HEADER_LENGTH = 30;
    private static final long IN_ZIP64 = 0xFFFF_FFFFL;
    private static final int ZIP64_FIELD = 1;
    private static final int UNICODE_NAME_FIELD = 0x7075;
    private static final int ENCRYPTED_FLAG = 1;
    private static final int UTF8_FLAG = 1 << 11;

    private final ByteBuffer zip;
    private final List<Integer> headers = new ArrayList<>();

    /** A file in the zip. Any backslashes in its name have been replaced by slashes. */
    public record PackedFile(String name, int header) {}

    /**
     * Reads the central directory of the zip.
     *
     * <p>Fails with {@code Invalid} if the directory is damaged, and with {@code TooLarge} if the
     * zip exceeds the limit on the number of files or on the unpacked size.
     */
    public ZipReader(byte[] bytes, int filesMax, int unpackedMaxBytes) {
        zip = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        long unpacked = 0;
        try {
            int end = end();
            int at = directory(end);
            for (; zip.getInt(at) == HEADER; at += length(at)) {
                headers.add(at);
                unpacked = Math.addExact(unpacked, extent(at).size());
            }
            int count = u16(end + 10);
            if (count != COUNT_IN_ZIP64 && count != (headers.size() & 0xFFFF)) {
                throw damaged();
            }
        } catch (IndexOutOfBoundsException | ArithmeticException _) {
            throw damaged();
        }
        FaultException.requireAtMost(new Phrase("files in the archive"), headers.size(), filesMax);
        FaultException.requireAtMost(
                new Phrase("unpacked size of the archive in bytes"), unpacked, unpackedMaxBytes);
    }

    /** Returns whether the bytes begin like a zip file. */
    static boolean isZip(byte[] bytes) {
        return bytes.length > 1 && bytes[0] == 'P' && bytes[1] == 'K';
    }

    /** Returns the comment of a file, which ends its header. */
    String comment(PackedFile file) {
        int length = u16(file.header() + 32);
        return UTF_8.decode(zip.slice(file.header() + length(file.header()) - length, length))
                .toString();
    }

    /** Returns the number of files and folders. */
    int entryCount() {
        return headers.size();
    }

    /** Returns the files, without folders. Fails with {@code Invalid} if a name is not UTF-8. */
    public List<PackedFile> files() {
        List<PackedFile> files = new ArrayList<>();
        for (int header : headers) {
            String name = name(header).replace('\\', '/').replaceFirst("^(\\.?/)++", "");
            if (!name.isEmpty() && !name.endsWith("/")) {
                files.add(new PackedFile(name, header));
            }
        }
        return files;
    }

    /**
     * Returns the content of a file. Throws a {@link PhrasedException} with a message for users if
     * the file cannot be unpacked.
     */
    public byte[] unpack(PackedFile file, long maxBytes) throws PhrasedException {
        int header = file.header();
        int method = u16(header + 10);
        if ((u16(header + 8) & ENCRYPTED_FLAG) != 0) {
            throw new PhrasedException(
                    new Phrase("it is protected by a password; create the zip without a password"));
        }
        if (method != ZipEntry.STORED && method != ZipEntry.DEFLATED) {
            throw new PhrasedException(
                    new Phrase(
                                    "it uses the unsupported compression method {method}; create"
                                            + " the zip with Deflate")
                            .with("method", method));
        }
        Extent extent = extent(header);
        if (extent.size() > maxBytes) {
            throw new PhrasedException(
                    new Fault.TooLarge(new Phrase("its size in bytes"), extent.size(), maxBytes)
                            .phrase());
        }
        byte[] content = new byte[(int) extent.size()];
        try (Inflater inflater = new Inflater(true)) {
            int local = Math.toIntExact(extent.offset());
            int start = local + LOCAL_HEADER_LENGTH + u16(local + 26) + u16(local + 28);
            ByteBuffer packed = zip.slice(start, Math.toIntExact(extent.packedSize()));
            if (method == ZipEntry.STORED) {
                packed.get(0, content);
            } else {
                // Read at most about twice as many compressed bytes as the file has when unpacked.
                // Otherwise a malicious zip could waste CPU time with huge streams that unpack to
                // almost nothing.
                inflater.setInput(
                        packed.limit((int) Math.min(packed.limit(), 2L * content.length + 512)));
                inflater.inflate(content);
            }
        } catch (IndexOutOfBoundsException | ArithmeticException | DataFormatException _) {
            throw new PhrasedException(new Phrase("it is damaged"));
        }
        CRC32 checksum = new CRC32();
        checksum.update(content);
        if (checksum.getValue() != u32(header + 16)) {
            throw new PhrasedException(new Phrase("it is damaged"));
        }
        return content;
    }

    private int end() {
        int end = zip.limit() - END_LENGTH;
        while (zip.getInt(end) != END) {
            end--;
        }
        return end;
    }

    private int directory(int end) {
        long start = u32(end + 16);
        if (start == IN_ZIP64) {
            int zip64End = Math.toIntExact(zip.getLong(end - ZIP64_LOCATOR_LENGTH + 8));
            start = zip.getLong(zip64End + 48);
        }
        return Math.toIntExact(start);
    }

    private int length(int header) {
        return HEADER_LENGTH + u16(header + 28) + u16(header + 30) + u16(header + 32);
    }

    /** The unpacked size, the packed size and the offset of a file, in bytes. */
    private record Extent(long size, long packedSize, long offset) {}

    private Extent extent(int header) {
        long[] values = {u32(header + 24), u32(header + 20), u32(header + 42)};
        int next = 0;
        for (int i = 0; i < values.length; i++) {
            if (values[i] == IN_ZIP64) {
                values[i] =
                        field(header, ZIP64_FIELD).orElseThrow(ZipReader::damaged).getLong(next);
                next += Long.BYTES;
            }
            if (values[i] < 0) {
                throw damaged();
            }
        }
        return new Extent(values[0], values[1], values[2]);
    }

    private Optional<ByteBuffer> field(int header, int id) {
        int at = header + HEADER_LENGTH + u16(header + 28);
        int end = at + u16(header + 30);
        for (; at + 4 <= end && at + 4 + u16(at + 2) <= end; at += 4 + u16(at + 2)) {
            if (u16(at) == id) {
                return Optional.of(zip.slice(at + 4, u16(at + 2)).order(ByteOrder.LITTLE_ENDIAN));
            }
        }
        return Optional.empty();
    }

    private String name(int header) {
        ByteBuffer stored =
                unicodePath(header)
                        .orElseGet(() -> zip.slice(header + HEADER_LENGTH, u16(header + 28)));
        byte[] name = new byte[stored.remaining()];
        stored.get(name);
        return TextEncoding.utf8(name).orElseThrow(() -> notUtf8(name));
    }

    /**
     * Returns Info-ZIP's Unicode path field, which has the name in UTF-8 if the header has the name
     * in a code page.
     */
    private Optional<ByteBuffer> unicodePath(int header) {
        int start = 1 + Integer.BYTES; // The name follows a version byte and a checksum.
        return field(header, UNICODE_NAME_FIELD)
                .filter(field -> (u16(header + 8) & UTF8_FLAG) == 0 && field.limit() > start)
                .map(field -> field.position(start));
    }

    private int u16(int at) {
        return Short.toUnsignedInt(zip.getShort(at));
    }

    private long u32(int at) {
        return Integer.toUnsignedLong(zip.getInt(at));
    }

    private static FaultException notUtf8(byte[] name) {
        return FaultException.invalid(
                new Phrase("name of a file in the zip"),
                new String(name, UTF_8),
                new Phrase(
                        "a name in UTF-8; create the zip again with UTF-8 names, for example with"
                                + " 7z a -mcu=on"));
    }

    private static FaultException damaged() {
        return FaultException.invalid(
                "file", new Phrase("damaged or truncated"), new Phrase("a complete zip file"));
    }
}
