package dev.pharos.server.service.link.configs;

import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.config.edit.ConfigTypes;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the configurations that Dubbo providers write. Consumers need these entries to find a
 * provider, and providers on both sides write them. So a link copies them together with the
 * instances, and not in the direction of the other configurations.
 */
final class DubboEntries {
    private static final Pattern INTERFACE = Pattern.compile("[\\w$.]*\\.[A-Z][\\w$]*");
    private static final Pattern REVISION = Pattern.compile("[0-9a-f]{32}");

    private static final Pattern DEFINITION =
            Pattern.compile("[\\w$.]+:[^:]*:[^:]*:(provider|consumer):.+");

    private DubboEntries() {}

    /**
     * Returns whether a configuration is a mapping, the metadata of an application, or the
     * definition of an interface.
     */
    static boolean includes(ConfigKey key) {
        // Metadata has the application as its data id, and a revision hash as its group.
        boolean isMetadata =
                REVISION.matcher(key.group()).matches()
                        && ConfigTypes.ofName(key.dataId()).isEmpty();
        return !key.isCipher()
                && !GrayItems.includes(key)
                && (isMapping(key) || isMetadata || DEFINITION.matcher(key.dataId()).matches());
    }

    /** Returns whether a configuration lists the applications that provide an interface. */
    static boolean isMapping(ConfigKey key) {
        return key.group().equals("mapping") && INTERFACE.matcher(key.dataId()).matches();
    }

    /**
     * Returns whether two texts of an entry mean the same to a consumer. A mapping must list the
     * same applications. The other entries differ in details of the provider that has written them
     * last.
     */
    static boolean areEquivalent(ConfigKey key, String one, String other) {
        return includes(key) && (!isMapping(key) || merge(one, "").equals(merge(other, "")));
    }

    /**
     * Returns the applications of both mappings. They are sorted, so that both sides end with the
     * same text.
     */
    static String merge(String one, String other) {
        return Stream.of(one, other)
                .flatMap(text -> CommaList.parse(text).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
    }
}
