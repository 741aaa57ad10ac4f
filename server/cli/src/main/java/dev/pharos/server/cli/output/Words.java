package dev.pharos.server.cli.output;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.ServiceName;
import dev.pharos.server.files.Platform;
import dev.pharos.server.spi.client.RegisteredServices;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Formats the names, numbers and times that several commands print. */
public final class Words {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    /** Matches a time only if it stands alone, so that a name that contains a time is kept. */
    private static final Pattern ISO_TIME =
            Pattern.compile("(?<![\\w./:-])[\\d-]{10}T[\\d:.]+(Z|[+-][\\d:]{5})(?![\\w/-]|\\.\\w)");

    private Words() {}

    /**
     * Translates a word of a node's answer, such as a state. A word that the list lacks stays as it
     * is, because a newer node may know more words.
     */
    public static Phrase translated(String word, List<Phrase> known) {
        return known.stream()
                .filter(one -> one.english().equals(word))
                .findFirst()
                .orElse(Phrase.of(word));
    }

    /** Formats a time in the time zone of this machine. */
    public static String time(long epochMillis) {
        return TIME.format(Instant.ofEpochMilli(epochMillis).atZone(ZoneId.systemDefault()));
    }

    /** Replaces the ISO 8601 times in a node's text with times in the zone of this machine. */
    public static String withLocalTimes(String text) {
        return ISO_TIME.matcher(text).replaceAll(found -> localTime(found.group()));
    }

    private static String localTime(String iso) {
        try {
            return time(OffsetDateTime.parse(iso).toInstant().toEpochMilli());
        } catch (DateTimeParseException _) {
            return iso;
        }
    }

    /** Returns the name of a configuration within its namespace. */
    public static String name(ConfigKey key) {
        return key.group() + "/" + key.dataId();
    }

    /** Quotes an argument of a suggested command, so that a shell does not change it. */
    public static String quoted(String word) {
        if (Platform.IS_WINDOWS) {
            return word.contains(" ") ? '"' + word + '"' : word;
        }
        return word.matches("[\\p{L}\\p{N}_./:@%+=,-]+")
                ? word
                : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the command {@code config gray} with the arguments that select a configuration. */
    public static String grayCommand(ConfigKey key) {
        return "config gray "
                + quoted(key.dataId())
                + " --group "
                + quoted(key.group())
                + " --namespace "
                + quoted(key.namespace().id());
    }

    /** Returns the English texts, for the output of {@code --json}. */
    public static List<String> english(List<Phrase> texts) {
        return texts.stream().map(Phrase::english).toList();
    }

    /** Names the services at a client's address. The result is empty if there are none. */
    public static Phrase services(Optional<RegisteredServices> registered) {
        if (registered.isEmpty()) {
            return Phrase.EMPTY;
        }
        List<ServiceName> named = registered.get().services();
        Phrase names = Phrase.list(named.stream().map(ServiceName::name).toList());
        int others = registered.get().count() - named.size();
        return others == 0
                ? names
                : new Phrase("{named} and {others} more")
                        .with("named", names)
                        .with("others", others);
    }
}
