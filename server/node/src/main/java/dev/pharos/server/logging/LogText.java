package dev.pharos.server.logging;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;

/**
 * Escapes untrusted text for log files and terminals.
 *
 * <p>Without escaping, line breaks could forge log lines, escape sequences could control the
 * terminal, and direction marks could reorder the displayed text.
 */
public final class LogText {
    private static final String CAUSE = "Caused by: ";

    private LogText() {}

    /**
     * Replaces control characters, format characters and line breaks with escapes such as {@code
     * \n}.
     */
    public static String escape(String text) {
        return escape(text, false);
    }

    /**
     * Escapes text. If {@code isTrace} is true, it keeps the tabs and line breaks that belong to a
     * stack trace.
     */
    private static String escape(String text, boolean isTrace) {
        int plain = 0;
        while (plain < text.length() && isPlain(text.charAt(plain))) {
            plain++;
        }
        if (plain == text.length()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder(text.length() + 16).append(text, 0, plain);
        int i = plain;
        while (i < text.length()) {
            int c = text.codePointAt(i);
            int next = i + Character.charCount(c);
            if (isTrace && (c == '\t' || (c == '\n' && isOfTrace(text, next)))) {
                escaped.append((char) c);
            } else if (isHarmless(c)) {
                escaped.appendCodePoint(c);
            } else {
                escaped.append(escapeOf(c));
            }
            i = next;
        }
        return escaped.toString();
    }

    private static boolean isPlain(char c) {
        return c >= ' ' && c < 0x7f;
    }

    private static boolean isHarmless(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE ->
                    false;
            default -> true;
        };
    }

    private static String escapeOf(int c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u%04x".formatted(c);
        };
    }

    /**
     * Returns whether a line looks like part of a stack trace. The line break before such a line is
     * kept.
     *
     * <p>A client could fake such a line in an exception message, but it cannot fake a log entry
     * that way, because the line does not start with a timestamp.
     */
    private static boolean isOfTrace(String text, int lineStart) {
        return lineStart == text.length()
                || text.charAt(lineStart) == '\t'
                || text.startsWith(CAUSE, lineStart);
    }

    /** Escapes the message of a log line. The class is public because Logback calls it. */
    public static final class Message extends ClassicConverter {
        @Override
        public String convert(ILoggingEvent event) {
            return escape(String.valueOf(event.getFormattedMessage()));
        }
    }

    /** Escapes the stack trace of a log line. The class is public because Logback calls it. */
    public static final class Trace extends ThrowableProxyConverter {
        @Override
        public String convert(ILoggingEvent event) {
            return escape(super.convert(event), true);
        }
    }
}
