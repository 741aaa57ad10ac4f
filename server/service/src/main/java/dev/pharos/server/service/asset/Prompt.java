package dev.pharos.server.service.asset;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pharos.core.config.ConfigContent;
import java.util.List;
import java.util.Optional;

/**
 * One version of a prompt, as Nacos stores it and as clients get it.
 *
 * @param gmtModified milliseconds since 1970
 * @param md5 the checksum by which clients notice a change
 */
public record Prompt(
        String promptKey,
        String version,
        String template,
        List<Variable> variables,
        long gmtModified,
        String md5) {
    /** The only file of each version. */
    static final String FILE = "content.json";

    /** A placeholder of the template, which clients fill in. */
    @JsonTypeName("PromptVariable")
    public record Variable(
            String name, Optional<String> defaultValue, Optional<String> description) {}

    /** Returns whether a client that sends this md5 already has this prompt. */
    public boolean hasMd5(String sent) {
        return !sent.isEmpty() && sent.equals(md5);
    }

    /**
     * Returns this prompt with the md5 of its fields. The stored md5 is outdated after somebody has
     * edited the configuration.
     */
    Prompt summed(AssetFormat format) {
        return withMd5(ConfigContent.of(format.text(withMd5("")), "", "").md5());
    }

    private Prompt withMd5(String sum) {
        return new Prompt(promptKey, version, template, variables, gmtModified, sum);
    }

    /** Returns the file that stores this prompt with its md5. */
    AssetFile file(AssetFormat format) {
        return new AssetFile(FILE, format.text(summed(format)));
    }
}
