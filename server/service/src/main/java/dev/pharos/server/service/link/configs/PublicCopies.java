package dev.pharos.server.service.link.configs;

import dev.pharos.core.link.LinkView;
import dev.pharos.core.link.LinkView.Synced;
import dev.pharos.core.link.LinkView.Synced.Phase;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.service.link.side.ConfigSide;
import dev.pharos.server.service.link.side.ConfigSide.Version;
import dev.pharos.server.service.link.side.Pace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the copy of a skill private when its original is no longer public, even if a conflict or a
 * damaged file holds back the rest of the skill. The methods block.
 *
 * <p>The link records each skill that is public on both sides, under a data id that no client can
 * use. A skill that was only ever public at the target stays public, because a user has chosen
 * that.
 */
record PublicCopies(LocalConfigs local, ConfigSide other, LinkView.Entry entry) {
    private static final String SUFFIX = "#public";

    static boolean isRecord(ConfigKey key) {
        return key.dataId().endsWith(SUFFIX);
    }

    /**
     * Checks one configuration that may hold a scope, and returns the records to store.
     *
     * @param wasEqual whether both sides had the same content in this poll
     */
    List<Synced> check(ConfigKey key, boolean wasEqual, Pace pace) throws IOException {
        Synced known = entry.synced(key);
        ConfigKey item = new ConfigKey(key.namespace(), key.group(), key.dataId() + SUFFIX);
        boolean isRecorded = !entry.synced(item).isBlank();
        Optional<Version> here =
                local.internal().find(key).map(one -> new Version(one.content(), one.metadata()));
        if (here.filter(one -> !one.content().isReadable()).isPresent()) {
            return List.of();
        }
        if (known.last().isEmpty()) {
            return isRecorded ? List.of(Synced.equal(item, "")) : List.of();
        }
        if (wasEqual && !fingerprint(key, here).equals(known.last())) {
            return List.of(); // the content has changed since the comparison
        }
        boolean imports = entry.link().configs().direction().imports();
        Optional<Version> there = wasEqual ? here : other.read(key);
        Optional<Version> source = imports ? there : here;
        Optional<Version> target = imports ? here : there;
        if (known.phase() == Phase.KEPT && source.isEmpty()) {
            return List.of(); // the link has kept this copy during a mass removal
        }
        Optional<Version> hidden = asPrivate(key, target);
        boolean isPublic = !hidden.equals(target);
        boolean areBothPublic = isPublic && !asPrivate(key, source).equals(source);
        boolean isUnchanged = known.allowsReplacing(fingerprint(key, target), imports);
        List<Synced> records = new ArrayList<>();
        if (isPublic && !areBothPublic && (isRecorded || isUnchanged)) {
            (imports ? local : other)
                    .writeAll(
                            List.of(new ConfigSide.Write(key, hidden, Version.md5Of(target))),
                            pace);
            if (isUnchanged) {
                records.add(
                        Synced.equal(key, fingerprint(key, hidden)).withReplaced(known.replaced()));
            }
        }
        if (areBothPublic != isRecorded) {
            records.add(Synced.equal(item, areBothPublic ? "public" : ""));
        }
        return records;
    }

    private Optional<Version> asPrivate(ConfigKey key, Optional<Version> version) {
        return local.copyOf(key, version, Optional.empty());
    }

    private String fingerprint(ConfigKey key, Optional<Version> version) {
        return local.here().fingerprint().apply(key, Version.md5Of(version));
    }
}
