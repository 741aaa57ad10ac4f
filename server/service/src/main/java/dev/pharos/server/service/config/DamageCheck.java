package dev.pharos.server.service.config;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.config.edit.InternalConfigs;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Reports the skills, prompts, MCP servers and agents that lack a valid configuration. SQL and
 * Nacos' API for configurations can cause such damage.
 */
public final class DamageCheck {
    private static final Phrase PLACE = new Phrase("configurations");

    /** A scan reads all configurations, so it runs only on every tenth call. */
    private static final int CALLS_PER_SCAN = 10;

    private final InternalConfigs internal;
    private final Findings findings;
    private long calls;
    private long scannedRevision = -1;

    private record Damage(InternalConfig owner, ConfigKey part) {}

    public DamageCheck(InternalConfigs internal, Findings findings) {
        this.internal = internal;
        this.findings = findings;
    }

    /** Updates the finding, if a scan is due and a configuration has changed. */
    public synchronized void check() {
        long revision = internal.stored().revision();
        if (++calls % CALLS_PER_SCAN != 0 || revision == scannedRevision) {
            return;
        }
        List<Damage> found = scan();
        // A scan can see half of a concurrent change, so damage is always checked again.
        scannedRevision = found.isEmpty() ? revision : -1;
        if (found.isEmpty()) {
            findings.withdraw(FindingKind.AI_ENTRY_DAMAGED, PLACE.english());
            return;
        }
        Damage first = found.getFirst();
        findings.report(
                finding(first.owner().phrase(), first.part(), found.size())
                        .naming(
                                List.of(Resource.of(first.part())),
                                finding(Findings.HIDDEN, Findings.HIDDEN, found.size())));
    }

    private List<Damage> scan() {
        List<Damage> found = new ArrayList<>();
        for (Namespace namespace : new TreeSet<>(internal.stored().namespacesInUse())) {
            internal.in(namespace)
                    .forEach(
                            (owner, parts) ->
                                    internal.damaged(parts).stream()
                                            .findFirst()
                                            .ifPresent(part -> found.add(new Damage(owner, part))));
        }
        return found;
    }

    private static Findings.Finding finding(Object owner, Object part, int count) {
        return FindingKind.AI_ENTRY_DAMAGED
                .at(PLACE)
                .with("name", owner)
                .with("key", part)
                .with("count", count);
    }
}
