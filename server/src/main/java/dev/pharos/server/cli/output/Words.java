package dev.pharos.server.cli.output;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.api.json.JsonObject;
import dev.pharos.server.files.Platform;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;

/** Wording that several commands share. */
public final class Words {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private Words() {}

    /** Returns a number with its noun, such as {@code 2 files}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Returns a time in the zone of this machine. */
    public static String time(long epochMillis) {
        return TIME.format(Instant.ofEpochMilli(epochMillis).atZone(ZoneId.systemDefault()));
    }

    /** Returns the name of a configuration within its namespace. */
    public static String name(ConfigKey key) {
        return key.group() + "/" + key.dataId();
    }

    /** Returns the name of the configuration in an answer. */
    public static String name(JsonObject item) {
        return item.text("groupName", "") + "/" + item.text("dataId", "");
    }

    /** Returns a word of a suggested command so that a shell takes it as it is. */
    public static String quoted(String word) {
        if (Platform.IS_WINDOWS) {
            return word.contains(" ") ? '"' + word + '"' : word;
        }
        return word.matches("[\\p{L}\\p{N}_./:@%+=,-]+")
                ? word
                : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns the words of the command {@code config gray} for a configuration. */
    public static String grayCommand(ConfigKey key) {
        return "config gray "
                + quoted(key.dataId())
                + " --group "
                + quoted(key.group())
                + " --namespace "
                + quoted(key.namespace().id());
    }
}
