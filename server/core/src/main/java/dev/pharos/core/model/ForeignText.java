package dev.pharos.core.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Translates a message that arrives in English only. Such messages come from the operating system,
 * a library, a database, or an older release of Pharos.
 *
 * <p>Common causes are named in the language of the reader. All other words appear as a marked
 * quotation, so that an operator can search for them. The English text is never changed. For names
 * and for the texts of users, use {@link Phrase#of} instead.
 */
public final class ForeignText {
    /** The first cause that matches is used, so specific causes come before general causes. */
    private static final List<Cause> CAUSES =
            List.of(
                    cause(new Phrase("the connection was refused"), "connection refused"),
                    cause(
                            new Phrase("the connection was reset"),
                            "connection reset by peer|connection reset"),
                    cause(
                            new Phrase("the connection was closed"),
                            "broken pipe|premature eof|unexpected end of stream|connection is"
                                    + " closed|connection has been closed|connection closed|socket"
                                    + " closed|socket is closed|the connection was"
                                    + " lost|ClosedChannelException"),
                    cause(
                            new Phrase("the connection has timed out"),
                            "connect timed out|connection timed out"),
                    cause(
                            new Phrase("the answer has timed out"),
                            "read timed out|request timed out|SocketTimeoutException"),
                    cause(
                            new Phrase("the host name cannot be resolved"),
                            "UnknownHostException|unknown host|name or service not known|failure in"
                                    + " name resolution|nodename nor servname|no such host is"
                                    + " known|no address associated with hostname|unable to resolve"
                                    + " host|UnresolvedAddressException"),
                    cause(
                            new Phrase("the host is unreachable"),
                            "no route to host|host is unreachable"),
                    cause(new Phrase("the network is unreachable"), "network is unreachable"),
                    cause(new Phrase("the address is in use"), "address already in use"),
                    cause(
                            new Phrase("the certificate has expired"),
                            "CertificateExpiredException|certificate_expired|NotAfter:"),
                    cause(
                            new Phrase("the certificate is not trusted"),
                            "unable to find valid certification path|does not chain with any of the"
                                    + " trust anchors|unknown_ca"),
                    cause(
                            new Phrase("the certificate is for another host"),
                            "no subject alternative|no name matching|hostname verification failed"),
                    cause(
                            new Phrase(
                                    "the user or the password is wrong, or the account lacks"
                                            + " access"),
                            "access denied for user"),
                    cause(
                            new Phrase("the user or the password is wrong"),
                            "password authentication failed|invalid credentials"),
                    cause(
                            new Phrase("the account lacks a privilege"),
                            "command denied to user|permission denied for"),
                    cause(
                            new Phrase("the database does not exist"),
                            "unknown database|database \"…\" does not exist"),
                    cause(
                            new Phrase("a table does not exist"),
                            "table '…' doesn't exist|relation \"…\" does not exist"),
                    cause(
                            new Phrase("the database has too many connections"),
                            "too many connections|too many clients|max_user_connections"),
                    cause(
                            new Phrase("the database is read-only"),
                            "read-only option|read only transaction|read-only transaction"),
                    cause(
                            new Phrase("the database is shutting down"),
                            "shutdown in progress|system is shutting down"),
                    cause(new Phrase("the database is starting"), "system is starting up"),
                    cause(
                            new Phrase("the database has ended the connection"),
                            "connection was killed|terminating connection due to"),
                    cause(
                            new Phrase("the wait for a lock has timed out"),
                            "lock wait timeout|due to lock timeout"),
                    cause(
                            new Phrase("the database has found a deadlock"),
                            "deadlock found|deadlock detected"),
                    cause(
                            new Phrase("a value is too long for its column"),
                            "data too long for column|value too long for type"),
                    cause(
                            new Phrase("the disk is full"),
                            "no space left on device|not enough space on the disk"),
                    cause(new Phrase("the disk quota is used up"), "disk quota exceeded"),
                    cause(new Phrase("the file system is read-only"), "read-only file system"),
                    cause(
                            new Phrase("permission was denied"),
                            "permission denied|operation not permitted|AccessDeniedException"),
                    cause(
                            new Phrase("the file or folder does not exist"),
                            "no such file or directory|NoSuchFileException"),
                    cause(
                            new Phrase("the path is not a folder"),
                            "not a directory|NotDirectoryException"),
                    cause(new Phrase("the path is a folder"), "is a directory"),
                    cause(new Phrase("too many files are open"), "too many open files"),
                    cause(new Phrase("the disk has failed"), "input/output error"));

    /** A cause, and the lower-case texts that identify it. An ellipsis stands for any text. */
    private record Cause(Phrase name, List<String> signs) {
        boolean isMentionedIn(String lowerCase) {
            return signs.stream().anyMatch(sign -> gaps("…" + sign + "…", lowerCase).isPresent());
        }
    }

    private ForeignText() {}

    private static Cause cause(Phrase name, String signs) {
        return new Cause(name, List.of(signs.toLowerCase(Locale.ROOT).split("\\|")));
    }

    /** Returns the message as a phrase. */
    public static Phrase of(String message) {
        return explain(message, message).withEnglish(message);
    }

    /**
     * Returns a message that describes an exception. The type of the exception and its causes help
     * to name the cause, because some messages consist only of a file name or a host name.
     */
    public static Phrase of(String message, Throwable failure) {
        StringBuilder evidence = new StringBuilder(message);
        Throwable one = failure;
        for (int depth = 0; one != null && depth < 10; depth++) {
            if (one instanceof Phrase.Source own
                    && (message.equals(one.getMessage()) || message.equals(one.toString()))) {
                return own.phrase().withEnglish(message);
            }
            evidence.append('\n').append(one);
            one = one.getCause();
        }
        boolean isMissing = failure.getMessage() == null && message.equals("null");
        String quoted = isMissing ? failure.getClass().getSimpleName() : message;
        return explain(quoted, evidence.toString()).withEnglish(message);
    }

    /** Reads a stored failure. Older releases have stored its English text instead of its code. */
    public static Phrase ofStored(String stored) {
        return Phrase.isCode(stored) ? Phrase.decode(stored) : of(stored);
    }

    /**
     * Translates a parser's message with the first template whose English text fits the whole
     * message, or otherwise with {@link #of(String)}. Each placeholder may occur only once in the
     * English text. An ellipsis in the English text stands for words that the translation leaves
     * out.
     */
    public static Phrase of(String message, List<Phrase> templates) {
        for (Phrase template : templates) {
            Optional<List<String>> values = gaps(template.english(), message);
            if (values.isPresent()) {
                Phrase filled = template;
                for (int i = 0; i < values.get().size(); i++) {
                    filled = filled.with(template.placeholders().get(i), values.get().get(i));
                }
                return filled.withEnglish(message);
            }
        }
        return of(message);
    }

    /**
     * Compares a whole text with a template, and returns the values of the template's placeholders.
     * A placeholder or an ellipsis takes the shortest text that fits. The comparison never
     * backtracks, so it stays quick for the long texts that a parser may quote.
     */
    private static Optional<List<String>> gaps(String template, String text) {
        int gap = nextGap(template, 0);
        if (!text.regionMatches(0, template, 0, gap)) {
            return Optional.empty();
        }
        List<String> values = new ArrayList<>();
        int position = gap;
        while (gap < template.length()) {
            boolean isPlaceholder = template.charAt(gap) == '{';
            int start = isPlaceholder ? template.indexOf('}', gap) + 1 : gap + 1;
            gap = nextGap(template, start);
            String words = template.substring(start, gap);
            boolean isLast = gap == template.length();
            int found = isLast ? text.length() - words.length() : text.indexOf(words, position);
            if (found < position || !text.startsWith(words, found)) {
                return Optional.empty();
            }
            if (isPlaceholder) {
                values.add(text.substring(position, found));
            }
            position = found + words.length();
        }
        return position == text.length() ? Optional.of(values) : Optional.empty();
    }

    /** Returns the index of the next placeholder or ellipsis, or the length of the template. */
    private static int nextGap(String template, int from) {
        for (int i = from; i < template.length(); i++) {
            boolean isPlaceholder =
                    template.charAt(i) == '{'
                            && i + 1 < template.length()
                            && Character.isLetter(template.charAt(i + 1));
            if (isPlaceholder || template.charAt(i) == '…') {
                return i;
            }
        }
        return template.length();
    }

    /**
     * Returns the name of the common cause that a message mentions. The name is a fixed text, so it
     * reveals nothing that the message quotes.
     */
    public static Optional<Phrase> causeIn(String message) {
        return find(message).map(Cause::name);
    }

    private static Optional<Cause> find(CharSequence text) {
        String lowerCase = text.toString().toLowerCase(Locale.ROOT);
        return CAUSES.stream().filter(one -> one.isMentionedIn(lowerCase)).findFirst();
    }

    /** Returns the cause and the quoted message. It searches only when a translation is needed. */
    private static Phrase explain(String message, String evidence) {
        return message.isBlank()
                ? Phrase.of(message)
                : Phrase.computed(language -> language.text(explanation(message, evidence)));
    }

    private static Phrase explanation(String message, String evidence) {
        Phrase quotation = new Phrase("original message: \"{message}\"").with("message", message);
        Optional<Cause> cause = find(message).or(() -> find(evidence));
        if (cause.isEmpty()) {
            return quotation;
        }
        Phrase name = cause.get().name();
        return cause.get().signs().contains(message.toLowerCase(Locale.ROOT))
                ? name
                : name.plus(new Phrase(" ({quotation})").with("quotation", quotation));
    }
}
