package dev.pharos.server.service.layout;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.JsonWord;
import java.util.Locale;
import java.util.Optional;

/**
 * The MCP server, agent, skill or prompt that a configuration stores. The console shows this name
 * instead of the data id, and leaves such configurations out of the overview's counts, its list and
 * comparisons.
 */
public record InternalConfig(Kind kind, String name) {

    /** The kind of object that an internal configuration stores. */
    @JsonTypeName("InternalKind")
    public enum Kind implements JsonWord {
        MCP,
        AGENT,
        SKILL,
        PROMPT
    }

    /**
     * Returns what a configuration stores, or empty for an ordinary configuration. For MCP servers
     * and agents the tag decides, because users may have their own group {@code agent}.
     */
    public static Optional<InternalConfig> of(ConfigKey key, ConfigMetadata metadata) {
        boolean isMcp = InternalTag.MCP.isIn(metadata);
        if (isMcp || InternalTag.AGENT.isIn(metadata) || InternalTag.AGENT_CARD.isIn(metadata)) {
            String name = metadata.app().filter(app -> !app.isEmpty()).orElse(key.dataId());
            return Optional.of(new InternalConfig(isMcp ? Kind.MCP : Kind.AGENT, name));
        }
        return AssetName.owning(key, metadata).map(InternalConfig::of);
    }

    static InternalConfig of(AssetName asset) {
        return new InternalConfig(Kind.valueOf(asset.kind().name()), asset.name());
    }

    public static Optional<InternalConfig> of(Configuration config) {
        return of(config.key(), config.metadata());
    }

    public static boolean is(Configuration config) {
        return of(config).isPresent();
    }

    /**
     * Returns whether a configuration belongs to an object named {@code cipher-*}, but cannot be
     * encrypted. Only the key marks a content as secret, and some keys do not contain the name.
     */
    public static boolean isExposedSecret(Configuration config) {
        return !config.key().isCipher()
                && of(config).filter(owner -> owner.name.startsWith(ConfigKey.CIPHER)).isPresent();
    }

    /** Returns the kind and the name for programs, such as {@code skill:pdf}. */
    public String qualifiedName() {
        return kind.name().toLowerCase(Locale.ROOT) + ":" + name;
    }

    /** Returns how to change or remove the whole object. */
    public Phrase remedy() {
        String path =
                switch (kind) {
                    case MCP -> "mcp";
                    case AGENT -> "a2a";
                    case SKILL -> "skills";
                    case PROMPT -> "prompt";
                };
        return new Phrase("use the console's page AI registry, or the API at {path}")
                .with("path", "/v3/admin/ai/" + path);
    }

    public Phrase existsWithAnotherId() {
        return new Phrase("{owner} exists already with another id. To delete it first, {remedy}")
                .with("owner", phrase())
                .with("remedy", remedy());
    }

    /** Returns the kind and the name, such as "skill pdf". */
    public Phrase phrase() {
        Phrase phrase =
                switch (kind) {
                    case MCP -> new Phrase("MCP server {name}");
                    case AGENT -> new Phrase("agent {name}");
                    case SKILL -> new Phrase("skill {name}");
                    case PROMPT -> new Phrase("prompt {name}");
                };
        return phrase.with("name", name);
    }
}
