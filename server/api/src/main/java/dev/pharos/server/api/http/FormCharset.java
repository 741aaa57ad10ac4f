package dev.pharos.server.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Set;

/**
 * Determines the charset of a form.
 *
 * <p>The charset is UTF-8, unless the request declares a Chinese charset and the body is not valid
 * UTF-8. The body is checked because many clients declare a Chinese charset but send UTF-8.
 */
final class FormCharset {
    /** GB 18030 includes the older Chinese charsets, so it can decode all of them. */
    private static final Charset CHINESE = Charset.forName("GB18030");

    private static final Set<String> CHINESE_NAMES =
            Set.of("gbk", "gb2312", "gb18030", "cp936", "ms936", "windows-936", "x-gbk", "euc-cn");

    private FormCharset() {}

    static Charset of(String contentType, byte[] body) {
        String declared = RequestParameters.Multipart.attribute(contentType, "charset");
        return CHINESE_NAMES.contains(declared.toLowerCase(Locale.ROOT)) && !isUtf8(body)
                ? CHINESE
                : UTF_8;
    }

    /**
     * Returns whether the whole form is valid UTF-8. Checking each value separately would be
     * unreliable, because a short value in a Chinese charset may be valid UTF-8 by accident.
     */
    private static boolean isUtf8(byte[] form) {
        byte[] plain = new byte[form.length];
        int length = 0;
        for (int i = 0; i < form.length; i++) {
            int value = form[i] == '%' ? RequestParameters.escaped(form, i) : -1;
            plain[length++] = value < 0 ? form[i] : (byte) value;
            i += value < 0 ? 0 : 2;
        }
        return RequestParameters.text(plain, 0, length, UTF_8) != null;
    }
}
