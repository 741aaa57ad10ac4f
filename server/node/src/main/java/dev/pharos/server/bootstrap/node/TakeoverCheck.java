package dev.pharos.server.bootstrap.node;

import dev.pharos.server.settings.GivenSetting;
import dev.pharos.server.settings.LoadedSettings;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.StoreChoice;
import dev.pharos.server.spi.finding.FindingException;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the settings and files of a Nacos with which this node would silently behave differently.
 *
 * @param folder the data folder
 */
public record TakeoverCheck(LoadedSettings loaded, Path folder) {
    /** Nacos 3 always needs these settings, so they do not show whether it required logins. */
    private static final List<String> SECRETS =
            List.of(SettingKeys.IDENTITY_KEY.name(), SettingKeys.TOKEN_KEY.name());

    /** Returns the problems. Changes nothing. */
    public List<Finding> findings() {
        return Stream.concat(
                        derby().stream(), logins(loaded.nameOfNacos33().or(this::secret)).stream())
                .toList();
    }

    /**
     * Fails if the node must not start for the first time. The secrets alone do not stop it,
     * because all manifests for Nacos 3 set them.
     */
    void requireForFirstStart() throws IOException {
        Optional<Finding> problem = derby().or(() -> logins(loaded.nameOfNacos33()));
        if (problem.isPresent()) {
            throw FindingException.atFirstStart(problem.get());
        }
    }

    private Optional<Finding> derby() {
        Path derby = folder.resolve("derby-data");
        return loaded.store() instanceof StoreChoice.DataFolder && Files.isDirectory(derby)
                ? Optional.of(FindingKind.DERBY_UNREAD.at(derby))
                : Optional.empty();
    }

    private Optional<Finding> logins(Optional<String> sign) {
        return sign.filter(_ -> loaded.isOpenByDefault()).map(FindingKind.LOGINS_UNDECIDED::at);
    }

    private Optional<String> secret() {
        return loaded.effectiveSettings().stream()
                .filter(one -> !one.value().isEmpty() && SECRETS.contains(one.key()))
                .map(GivenSetting::name)
                .findFirst();
    }
}
