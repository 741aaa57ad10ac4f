package dev.pharos.server.service.asset;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Configuration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One version of a skill, with the configurations that store its files. */
public final class SkillFiles {
    /** The file that every skill has. */
    public static final String MAIN = "SKILL.md";

    private final String version;
    private final Map<String, Configuration> configs;

    SkillFiles(String version, Map<String, Configuration> configs) {
        this.version = version;
        this.configs = configs;
    }

    public String version() {
        return version;
    }

    /** Returns the files, sorted by path. */
    public List<AssetFile> files() {
        return configs.entrySet().stream()
                .map(one -> new AssetFile(one.getKey(), one.getValue().content().text()))
                .toList();
    }

    /** Returns the content of {@value #MAIN}. */
    public byte[] main() {
        return Optional.ofNullable(configs.get(MAIN))
                .map(one -> new AssetFile(MAIN, one.content().text()).bytes())
                .orElse(new byte[0]);
    }

    /** Returns a checksum that is the same on all nodes, and changes with the version or a file. */
    public String md5() {
        StringBuilder all = new StringBuilder(version);
        configs.forEach((path, one) -> all.append('\n').append(one.content().md5()).append(path));
        return ConfigContent.of(all.toString(), "", "").md5();
    }
}
