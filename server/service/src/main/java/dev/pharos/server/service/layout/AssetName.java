package dev.pharos.server.service.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.files.Sha256;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a skill or a prompt. It derives the keys of the configurations in the same way as
 * Nacos 3.2 and 3.3.
 */
public record AssetName(Kind kind, Namespace namespace, String name) {
    private static final String SKILLS = "skill_";
    private static final String PROMPTS = "prompt__";
    private static final String PROMPT_GROUP = "nacos-ai-prompt";
    private static final String SKILL_INDEX = "skill_index.json";
    private static final String SKILL_STATE = "pharos_state.json";
    private static final String PROMPT_STATE = ".state";
    private static final String ENCODED = "enc.";
    private static final String HASHED = "sha256.";
    private static final int GROUP_MAX = 128;
    private static final int DATA_ID_MAX = 255;
    private static final Pattern PLAIN = Pattern.compile("(?!enc\\.)[\\w.:-]+");
    private static final Pattern HEX = Pattern.compile("enc\\.((?:[0-9a-f]{2})++)");
    private static final Pattern FILE_GROUP =
            Pattern.compile("(?:skill_|prompt__)(enc\\.[0-9a-f]+)__(enc\\.[0-9a-f]+)");
    private static final Pattern PROMPT_ID = Pattern.compile("(.+)\\.(json|state)");

    /** Whether an asset is a skill or a prompt. */
    public enum Kind {
        SKILL,
        PROMPT
    }

    /**
     * Returns the asset that a configuration belongs to. A hashed group does not reveal the name,
     * so the name is then taken from the application name that Pharos stores.
     */
    public static Optional<AssetName> owning(ConfigKey key, ConfigMetadata metadata) {
        String group = key.group();
        Optional<String> name;
        if (group.equals(PROMPT_GROUP)) {
            name = part(PROMPT_ID, key.dataId(), 1);
        } else if (!group.startsWith(SKILLS) && !group.startsWith(PROMPTS)) {
            name = Optional.empty();
        } else if (isHashed(group)) {
            name = metadata.app().filter(app -> !app.isEmpty());
        } else if (group.startsWith(SKILLS)
                && List.of(SKILL_INDEX, SKILL_STATE).contains(key.dataId())
                && versionAt(key).isEmpty()) {
            name = Optional.of(decoded(group.substring(SKILLS.length())));
        } else {
            name = part(FILE_GROUP, group, 1).map(AssetName::decoded);
        }
        Kind kind = group.startsWith(SKILLS) ? Kind.SKILL : Kind.PROMPT;
        return name.map(one -> new AssetName(kind, key.namespace(), one));
    }

    /** Returns whether a key belongs to any skill or prompt. */
    public static boolean isPart(ConfigKey key) {
        return isHashed(key.group()) || owning(key, ConfigMetadata.NONE).isPresent();
    }

    /** Returns whether a key belongs to a file of any skill or prompt. */
    public static boolean isFile(ConfigKey key) {
        return isHashed(key.group())
                ? !List.of(SKILL_INDEX, SKILL_STATE).contains(key.dataId())
                : isPart(key) && versionAt(key).isPresent();
    }

    /** Returns whether a key is the {@link #state} of any skill or prompt. */
    public static boolean isState(ConfigKey key) {
        return isPart(key)
                && !isFile(key)
                && (key.group().equals(PROMPT_GROUP)
                        ? key.dataId().endsWith(PROMPT_STATE)
                        : key.dataId().equals(SKILL_STATE));
    }

    private static boolean isHashed(String group) {
        return group.startsWith(SKILLS + HASHED) || group.startsWith(PROMPTS + HASHED);
    }

    /** Returns the version whose file is stored at a key, unless the group is hashed. */
    public static Optional<String> versionAt(ConfigKey key) {
        return part(FILE_GROUP, key.group(), 2).map(AssetName::decoded);
    }

    /** Returns the path of the file that is stored at a key. A hashed path stays hashed. */
    public static String pathAt(ConfigKey key) {
        return decoded(key.dataId());
    }

    /** Returns the key of a skill's index, or of the copy of a prompt's latest version. */
    public ConfigKey published() {
        return head(SKILL_INDEX, ".json");
    }

    /** Returns the key of the state that Nacos keeps in its own tables, such as the draft. */
    public ConfigKey state() {
        return head(SKILL_STATE, PROMPT_STATE);
    }

    /** Returns the key of one file of a version. */
    public ConfigKey file(String version, String path) {
        String prefix = kind == Kind.SKILL ? SKILLS : PROMPTS;
        String group = prefix + encoded(name) + "__" + encoded(version);
        String dataId = PLAIN.matcher(path).matches() ? path : encoded(path);
        return new ConfigKey(
                namespace, fitted(group, GROUP_MAX, prefix), fitted(dataId, DATA_ID_MAX, ""));
    }

    private ConfigKey head(String ofSkill, String suffixOfPrompt) {
        boolean isPlain = PLAIN.matcher(name).matches() && !name.contains("__");
        String group = fitted(SKILLS + (isPlain ? name : encoded(name)), GROUP_MAX, SKILLS);
        return kind == Kind.SKILL
                ? new ConfigKey(namespace, group, ofSkill)
                : new ConfigKey(namespace, PROMPT_GROUP, name + suffixOfPrompt);
    }

    /** Returns the kind and the name, such as "skill pdf". */
    public Phrase phrase() {
        return InternalConfig.of(this).phrase();
    }

    private static Optional<String> part(Pattern pattern, String text, int group) {
        return Optional.of(pattern.matcher(text)).filter(Matcher::matches).map(m -> m.group(group));
    }

    private static String encoded(String text) {
        return ENCODED + HexFormat.of().formatHex(text.getBytes(UTF_8));
    }

    private static String decoded(String text) {
        return part(HEX, text, 1)
                .map(hex -> new String(HexFormat.of().parseHex(hex), UTF_8))
                .orElse(text);
    }

    private static String fitted(String text, int lengthMax, String prefix) {
        return text.length() <= lengthMax
                ? text
                : prefix + HASHED + Sha256.hex(text.getBytes(UTF_8));
    }
}
