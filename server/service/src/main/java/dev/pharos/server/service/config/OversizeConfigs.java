package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.memory.MemoryGauge;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.List;

/**
 * Reports the stored configurations that are too large for a gRPC message. Pharos refuses to write
 * them, but they can come from SQL, from a backup or from an earlier release.
 */
public final class OversizeConfigs {
    private static final Phrase PLACE = new Phrase("configurations");

    private final ConfigValidator validator;
    private final ConfigStateMachine configs;
    private final Findings findings;
    private List<ConfigView> checked = List.of();

    public OversizeConfigs(
            ConfigValidator validator, ConfigStateMachine configs, Findings findings) {
        this.validator = validator;
        this.configs = configs;
        this.findings = findings;
    }

    /** Updates the finding, if a large configuration has changed since the last call. */
    public synchronized void check() {
        List<ConfigView> large = List.copyOf(configs.withLargeContents());
        if (large.equals(checked)) {
            return;
        }
        checked = large;
        List<ConfigKey> keys =
                large.stream()
                        .filter(view -> view.contents().stream().anyMatch(this::isOversize))
                        .map(ConfigView::key)
                        .toList();
        if (keys.isEmpty()) {
            findings.withdraw(FindingKind.CONFIG_TOO_LARGE, PLACE.english());
            return;
        }
        ConfigKey first = keys.getFirst();
        Findings.Finding hidden = finding(Findings.HIDDEN, keys.size());
        findings.report(finding(first, keys.size()).naming(List.of(Resource.of(first)), hidden));
    }

    private Findings.Finding finding(Object name, int count) {
        return FindingKind.CONFIG_TOO_LARGE
                .at(PLACE)
                .with("name", name)
                .with("limit", MemoryGauge.format(validator.messageMaxBytes()))
                .with("count", count);
    }

    private boolean isOversize(ConfigContent content) {
        return content.isReadable()
                && validator.message(content.text(), content.encryptedKey()).isPresent();
    }
}
