package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpCall.Upload;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parameters from one part of a request, either its query or its body. */
sealed interface RequestParameters {
    /**
     * The maximum number of parameters in a query or a body. A request with more parameters is
     * refused.
     */
    int COUNT_MAX = 10_000;

    /** The character that Java puts in place of malformed bytes. */
    char REPLACEMENT = 0xfffd;

    /** Appends all values of a parameter to the list, in the order in which they were sent. */
    void all(String name, List<String> into);

    /** Adds the names of all parameters to the set. Skips names that cannot be decoded. */
    void names(Set<String> into);

    /** Returns an empty set of parameters. */
    static RequestParameters none() {
        return Form.EMPTY;
    }

    /** Describes valid percent-encoding, for error messages. */
    Phrase ENCODED = new Phrase("two hexadecimal digits after each %; write a literal % as %25");

    Phrase IN_UTF_8 = new Phrase("text in UTF-8");

    /**
     * Decodes percent-encoded UTF-8. Malformed bytes are refused. If they were accepted, the server
     * would store replacement characters instead of the client's text.
     *
     * @return the text, or null if the percent-encoding or the UTF-8 is invalid
     */
    static @Nullable String decode(byte[] raw, int from, int to, boolean plusIsSpace) {
        return decode(raw, from, to, plusIsSpace, UTF_8, false);
    }

    /**
     * Decodes percent-encoded text. If {@code anyBytes} is true, malformed bytes are replaced
     * instead of refused.
     */
    private static @Nullable String decode(
            byte[] raw, int from, int to, boolean plusIsSpace, Charset charset, boolean anyBytes) {
        int i = from;
        while (i < to && raw[i] > 0 && raw[i] != '%' && !(raw[i] == '+' && plusIsSpace)) {
            i++;
        }
        if (i == to) {
            return new String(raw, from, to - from, ISO_8859_1);
        }
        byte[] plain = new byte[to - from - 2 * signs(raw, i, to)];
        int length = i - from;
        System.arraycopy(raw, from, plain, 0, length);
        while (i < to) {
            byte b = raw[i++];
            if (b == '%') {
                int value = i + 2 <= to ? escaped(raw, i - 1) : -1;
                if (value < 0) {
                    return null;
                }
                b = (byte) value;
                i += 2;
            } else if (b == '+' && plusIsSpace) {
                b = ' ';
            }
            plain[length++] = b;
        }
        return anyBytes ? new String(plain, 0, length, charset) : text(plain, 0, length, charset);
    }

    /** Decodes the bytes. Returns null if they are not valid in the charset. */
    static @Nullable String text(byte[] bytes, int from, int to, Charset charset) {
        String text = new String(bytes, from, to - from, charset);
        if (text.indexOf(REPLACEMENT) < 0) {
            return text;
        }
        try {
            charset.newDecoder().decode(ByteBuffer.wrap(bytes, from, to - from));
            // The bytes are valid, so the U+FFFD in the text is not a decoding error. The client
            // has really sent that character.
            return text;
        } catch (CharacterCodingException _) {
            return null;
        }
    }

    /**
     * Returns the byte that an escape such as {@code %2F} encodes. Returns a negative number if the
     * percent sign is not followed by two hexadecimal digits.
     */
    static int escaped(byte[] raw, int percent) {
        return percent + 2 < raw.length ? hex(raw[percent + 1]) << 4 | hex(raw[percent + 2]) : -1;
    }

    private static boolean isEncoded(byte[] raw, int from, int to) {
        for (int i = from; i < to; i++) {
            if (raw[i] == '%' && (i + 2 >= to || (hex(raw[i + 1]) | hex(raw[i + 2])) < 0)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Counts the escapes such as {@code %2F}. Each escape has three characters and decodes to one
     * byte.
     */
    private static int signs(byte[] raw, int from, int to) {
        int count = 0;
        for (int i = from; i < to - 2; i++) {
            if (raw[i] == '%') {
                count++;
                i += 2;
            }
        }
        return count;
    }

    private static int hex(byte digit) {
        return Character.digit((char) (digit & 0xff), 16);
    }

    /** Returns the error for a request with too many parameters. */
    static FaultException tooMany() {
        return FaultException.tooLarge(
                new Phrase("number of parameters"), COUNT_MAX + 1, COUNT_MAX);
    }

    /**
     * The parameters of a query string or a form body.
     *
     * <p>The constructor only finds the position of each parameter. A value is decoded when it is
     * read. A parameter without a name is skipped, and a name without {@code =} has an empty value.
     */
    final class Form implements RequestParameters {
        private static final Form EMPTY = new Form(new byte[0], UTF_8, false);
        private static final int STRIDE = 4;
        private static final int NAME = 0;
        private static final int NAME_END = 1;
        private static final int VALUE = 2;
        private static final int VALUE_END = 3;

        private final byte[] raw;
        private final Charset charset;
        private final boolean anyBytes;
        private int[] places = new int[8 * STRIDE];
        private int used;

        /**
         * Finds the parameters in the raw bytes.
         *
         * @param anyBytes whether to replace malformed bytes instead of refusing them. Replacing is
         *     safe for read-only requests, because they store nothing.
         */
        Form(byte[] raw, Charset charset, boolean anyBytes) {
            this.raw = raw;
            this.charset = charset;
            this.anyBytes = anyBytes;
            int start = 0;
            while (start < raw.length) {
                int end = indexOf('&', start, raw.length);
                add(start, end);
                start = end + 1;
            }
        }

        @Override
        public void all(String name, List<String> into) {
            for (int i = 0; i < used; i += STRIDE) {
                if (isNamed(i, name)) {
                    into.add(value(i, name));
                }
            }
        }

        @Override
        public void names(Set<String> into) {
            for (int i = 0; i < used; i += STRIDE) {
                String name = decode(raw, places[i + NAME], places[i + NAME_END], true);
                if (name != null) {
                    into.add(name);
                }
            }
        }

        private void add(int start, int end) {
            int equals = indexOf('=', start, end);
            if (equals == start) {
                return;
            }
            if (used == COUNT_MAX * STRIDE) {
                throw tooMany();
            }
            if (used == places.length) {
                places = Arrays.copyOf(places, used * 2);
            }
            places[used + NAME] = start;
            places[used + NAME_END] = equals;
            places[used + VALUE] = Math.min(equals + 1, end);
            places[used + VALUE_END] = end;
            used += STRIDE;
        }

        private int indexOf(char wanted, int from, int to) {
            int i = from;
            while (i < to && raw[i] != wanted) {
                i++;
            }
            return i;
        }

        private boolean isNamed(int place, String name) {
            int from = places[place + NAME];
            int to = places[place + NAME_END];
            boolean same = to - from == name.length();
            for (int i = from; i < to; i++) {
                byte b = raw[i];
                if (b == '%' || b == '+' || b < 0) {
                    return name.equals(decode(raw, from, to, true));
                }
                same = same && b == name.charAt(i - from);
            }
            return same;
        }

        private String value(int place, String name) {
            int from = places[place + VALUE];
            int to = places[place + VALUE_END];
            String value = decode(raw, from, to, true, charset, anyBytes);
            if (value == null) {
                String sent = new String(raw, from, to - from, ISO_8859_1);
                throw FaultException.invalid(
                        name, sent, isEncoded(raw, from, to) ? IN_UTF_8 : ENCODED);
            }
            return value;
        }
    }

    /**
     * A {@code multipart/form-data} body. Parts with a file name are files, and all other parts are
     * parameters.
     */
    final class Multipart implements RequestParameters {
        private static final byte[] LINE = {'\r', '\n'};
        private static final byte[] BLANK = {'\r', '\n', '\r', '\n'};
        private static final int HEAD_MAX_BYTES = 8 << 10;

        private record Field(String name, String value) {}

        private final byte[] body;
        private final Charset charset;
        private final List<Field> fields = new ArrayList<>();
        private final Map<String, Upload> files = new LinkedHashMap<>();
        private final Set<String> repeatedFiles = new HashSet<>();

        Multipart(String contentType, byte[] body) {
            this.body = body;
            this.charset = FormCharset.of(contentType, body);
            String boundary = attribute(contentType, "boundary");
            if (boundary.isEmpty()) {
                throw broken(contentType, new Phrase("a Content-Type with a boundary"));
            }
            read(
                    ("--" + boundary).getBytes(ISO_8859_1),
                    ("\r\n--" + boundary).getBytes(ISO_8859_1));
        }

        @Override
        public void all(String name, List<String> into) {
            fields.stream().filter(f -> f.name().equals(name)).map(Field::value).forEach(into::add);
        }

        @Override
        public void names(Set<String> into) {
            fields.forEach(f -> into.add(f.name()));
        }

        Optional<Upload> file(String name) {
            if (repeatedFiles.contains(name)) {
                throw HttpCall.conflictingValues(name);
            }
            return Optional.ofNullable(files.get(name));
        }

        private void read(byte[] opening, byte[] delimiter) {
            int at = startsWith(opening, 0) ? 0 : find(delimiter, 0, body.length) + LINE.length;
            at += opening.length;
            while (!startsWith(new byte[] {'-', '-'}, at)) {
                int head = find(LINE, at, Math.min(body.length, at + HEAD_MAX_BYTES)) + LINE.length;
                int headEnd =
                        startsWith(LINE, head)
                                ? head
                                : find(BLANK, head, Math.min(body.length, head + HEAD_MAX_BYTES))
                                        + 2;
                int content = headEnd + LINE.length;
                // Start the search at the line break before the content. If the part is empty, that
                // line break is already the start of the next delimiter.
                int end = find(delimiter, content - LINE.length, body.length);
                add(new String(body, head, headEnd - head, UTF_8), content, Math.max(content, end));
                at = end + delimiter.length;
            }
        }

        private void add(String head, int from, int to) {
            if (fields.size() + files.size() == COUNT_MAX) {
                throw tooMany();
            }
            String disposition = "";
            for (String line : head.split("\r\n", -1)) {
                int colon = line.indexOf(':');
                String name = colon < 0 ? "" : line.substring(0, colon).toLowerCase(Locale.ROOT);
                if (name.equals("content-disposition")) {
                    disposition = line.substring(colon + 1).strip();
                }
            }
            String name = attribute(disposition, "name");
            if (name.isEmpty()) {
                return;
            }
            if (disposition.toLowerCase(Locale.ROOT).contains("filename=")) {
                byte[] content = Arrays.copyOfRange(body, from, to);
                if (files.put(name, new Upload(content)) != null) {
                    repeatedFiles.add(name);
                }
            } else {
                fields.add(new Field(name, plain(name, from, to)));
            }
        }

        private String plain(String name, int from, int to) {
            String value = text(body, from, to, charset);
            if (value == null) {
                String sent = new String(body, from, to - from, ISO_8859_1);
                throw FaultException.invalid(name, sent, IN_UTF_8);
            }
            return value;
        }

        private boolean startsWith(byte[] wanted, int at) {
            return at + wanted.length <= body.length
                    && Arrays.equals(body, at, at + wanted.length, wanted, 0, wanted.length);
        }

        private int find(byte[] wanted, int from, int to) {
            for (int i = from; i + wanted.length <= to; i++) {
                if (body[i] == wanted[0] && startsWith(wanted, i)) {
                    return i;
                }
            }
            throw broken(
                    new Phrase("{length} bytes").with("length", body.length),
                    new Phrase("a boundary after each part"));
        }

        /**
         * Returns an attribute of a header, such as the charset in {@code ; charset=UTF-8}. Quotes
         * are removed. Returns an empty string if the attribute is missing.
         */
        static String attribute(String header, String name) {
            for (int at = header.indexOf(';'); at >= 0; at = header.indexOf(';', at)) {
                at++;
                while (at < header.length() && header.charAt(at) == ' ') {
                    at++;
                }
                if (header.regionMatches(true, at, name + "=", 0, name.length() + 1)) {
                    return attributeValue(header, at + name.length() + 1);
                }
            }
            return "";
        }

        private static String attributeValue(String header, int from) {
            if (from == header.length() || header.charAt(from) != '"') {
                int end = header.indexOf(';', from);
                return header.substring(from, end < 0 ? header.length() : end).strip();
            }
            StringBuilder value = new StringBuilder();
            for (int i = from + 1; i < header.length() && header.charAt(i) != '"'; i++) {
                boolean escaped = header.startsWith("\\\"", i) || header.startsWith("\\\\", i);
                i += escaped ? 1 : 0;
                value.append(header.charAt(i));
            }
            return value.toString();
        }

        private static FaultException broken(Object found, Phrase expected) {
            return FaultException.invalid(new Phrase("multipart body"), found, expected);
        }
    }
}
