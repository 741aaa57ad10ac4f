package dev.pharos.server.cli.change;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Command line options that identify a configuration. */
public final class ConfigOptions {
    @Parameters(
            index = "0",
            paramLabel = "DATA_ID",
            description = "The data ID of the configuration.")
    private String dataId = "";

    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "The group of the configuration (default: DEFAULT_GROUP).")
    private String group = "DEFAULT_GROUP";

    @Option(
            names = "--namespace",
            paramLabel = "ID",
            description = "The namespace of the configuration (default: public).")
    private String namespace = "";

    public String dataId() {
        return dataId;
    }

    public ConfigKey key() {
        return new ConfigKey(Namespace.of(namespace), group, dataId);
    }

    /** Returns the given request parameters plus the data ID, group and namespace. */
    public Map<String, String> toParameters(Map<String, String> others) {
        Map<String, String> all = new TreeMap<>(others);
        all.put("dataId", dataId);
        all.put("group", group);
        all.put("tenant", namespace);
        return all;
    }

    @Override
    public String toString() {
        return (namespace.isEmpty() ? "public" : namespace) + "/" + group + "/" + dataId;
    }
}
