package dev.pharos.server.cluster.agreement;

import dev.pharos.server.cluster.codec.ByteReader;
import dev.pharos.server.cluster.codec.ByteWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds and reads the question and the answer with which two members compare their settings. The
 * members never see each other's secrets, because each member hides them with its own {@link
 * BlindingKey}.
 *
 * <p>When member A asks member B:
 *
 * <ol>
 *   <li>A sends its secrets, hidden with A's key.
 *   <li>B applies B's key to them, and sends them back. B also sends its own secrets, hidden with
 *       B's key, and its other settings as plain text.
 *   <li>A applies A's key to B's secrets. Now all secrets are hidden with both keys, so A can
 *       compare them.
 * </ol>
 *
 * <p>The methods throw a {@code RuntimeException} if a message is invalid.
 */
final class SettingsExchange {
    /** The placeholder for another member's secret when it differs from this node's secret. */
    private static final String OTHER_SECRET = "(another secret)";

    private static final int VERSION = 1;

    private final List<SharedSetting> own;
    private final Map<String, BlindingKey> keys = new TreeMap<>();

    SettingsExchange(List<SharedSetting> own) {
        this.own = own;
    }

    /**
     * Returns whether the setting is sent in hidden form. A secret that is not set is sent as a
     * plain empty value instead.
     */
    private static boolean isBlinded(SharedSetting setting) {
        return setting.secrecy() == SharedSetting.Secrecy.SECRET && !setting.value().isEmpty();
    }

    private BlindingKey keyOf(SharedSetting setting) {
        return keys.computeIfAbsent(setting.name(), _ -> new BlindingKey());
    }

    private Map<String, String> blindedSecrets() {
        Map<String, String> points = new TreeMap<>();
        own.stream()
                .filter(SettingsExchange::isBlinded)
                .forEach(one -> points.put(one.name(), keyOf(one).blind(one.value())));
        return points;
    }

    byte[] question() {
        ByteWriter out = new ByteWriter();
        out.int32(VERSION);
        out.texts(blindedSecrets());
        return out.toBytes();
    }

    /** Returns the answer to the question of another member. */
    byte[] answer(byte[] question) {
        Map<String, String> asked = open(question).texts();
        Map<String, String> clear = new TreeMap<>();
        Map<String, String> blindedTwice = new TreeMap<>();
        for (SharedSetting setting : own) {
            String point = asked.get(setting.name());
            if (!isBlinded(setting)) {
                clear.put(setting.name(), setting.value());
            } else if (point != null) {
                blindedTwice.put(setting.name(), keyOf(setting).blindAgain(point));
            }
        }
        ByteWriter out = new ByteWriter();
        out.int32(VERSION);
        out.texts(clear);
        out.texts(blindedSecrets());
        out.texts(blindedTwice);
        return out.toBytes();
    }

    /**
     * Returns the other member's values that differ from this node's values, by setting name. A
     * setting is ignored if only one of the two members knows it, as happens when they run
     * different releases.
     */
    Map<String, String> differences(byte[] answer) {
        ByteReader in = open(answer);
        Map<String, String> clear = in.texts();
        Map<String, String> theirSecrets = in.texts();
        Map<String, String> ourSecrets = in.texts();
        Map<String, String> different = new TreeMap<>();
        for (SharedSetting setting : own) {
            String value = clear.get(setting.name());
            String point = theirSecrets.get(setting.name());
            if (value != null && !value.equals(setting.value())) {
                different.put(setting.name(), value);
            } else if (point != null
                    && !(isBlinded(setting)
                            && keyOf(setting)
                                    .blindAgain(point)
                                    .equals(ourSecrets.get(setting.name())))) {
                different.put(setting.name(), OTHER_SECRET);
            }
        }
        return different;
    }

    private static ByteReader open(byte[] message) {
        ByteReader in = new ByteReader(message);
        in.expectVersion("a settings message", VERSION);
        return in;
    }
}
