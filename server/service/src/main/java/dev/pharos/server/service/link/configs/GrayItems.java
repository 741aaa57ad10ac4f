package dev.pharos.server.service.link.configs;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.ConfigSide.Gray;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Lets a link treat the gray release by address of a configuration as a further configuration. Its
 * data id ends with {@code #gray}, which no client can request. So the link records, compares and
 * protects gray releases in the same way as contents.
 */
final class GrayItems {
    private static final String SUFFIX = "#gray";

    private GrayItems() {}

    static boolean includes(ConfigKey key) {
        return key.dataId().endsWith(SUFFIX);
    }

    static ConfigKey itemOf(ConfigKey config) {
        return new ConfigKey(config.namespace(), config.group(), config.dataId() + SUFFIX);
    }

    /** Returns the configuration of a gray item. Any other key is returned unchanged. */
    static ConfigKey configOf(ConfigKey key) {
        if (!includes(key)) {
            return key;
        }
        int length = key.dataId().length() - SUFFIX.length();
        return new ConfigKey(key.namespace(), key.group(), key.dataId().substring(0, length));
    }

    /** Reads a gray item. Blocks. */
    static Optional<Gray> read(ConfigSide side, ConfigKey item) throws IOException {
        return byAddress(side.grays(configOf(item)));
    }

    static Optional<Gray> byAddress(List<Gray> grays) {
        return grays.stream()
                .filter(one -> one.rule() instanceof GrayRelease.AddressRule)
                .findFirst();
    }

    /** Returns {@link Gray#md5}, or an empty string for no release. */
    static String md5(Optional<Gray> gray) {
        return gray.map(Gray::md5).orElse("");
    }

    /** Copies or ends a gray release. Returns false if either side has changed since the plan. */
    static boolean write(ConfigPlan.Step step, ConfigSide source, ConfigSide target)
            throws IOException {
        Optional<Gray> wanted = read(source, step.key());
        Optional<Gray> current = read(target, step.key());
        if (!md5(wanted).equals(step.sourceMd5()) || !md5(current).equals(step.targetMd5())) {
            return false;
        }
        Expected unchanged =
                current.map(one -> Expected.ofGray(one.content(), one.rule()))
                        .orElse(Expected.NOTHING);
        if (wanted.isPresent()) {
            target.startGray(configOf(step.key()), wanted.get(), unchanged);
        } else {
            target.stopGray(configOf(step.key()), unchanged);
        }
        return true;
    }
}
