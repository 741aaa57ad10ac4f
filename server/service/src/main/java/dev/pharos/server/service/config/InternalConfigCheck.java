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
 * Nacos' API for configurations can cause such damage. Also reports the secret objects that cannot
 * be encrypted.
 */
public final class InternalConfigCheck {
    private static final Phrase PLACE = new Phrase("configurations");

    /** A scan reads all configurations, so it runs only on every tenth call. */
    private static final int CALLS_PER_SCAN = 10;

    private static final int NAMED_MAX = 5;

    private final InternalConfigs internal;
    private final Findings findings;
    private long calls;
    private long scannedRevision = -1;

    private record Problem(InternalConfig owner, ConfigKey part) {}

    public InternalConfigCheck(InternalConfigs internal, Findings findings) {
        this.internal = internal;
        this.findings = findings;
    }

    /** Updates the findings, if a scan is due and a configuration has changed. */
    public synchronized void check() {
        long revision = internal.stored().revision();
        if (++calls % CALLS_PER_SCAN != 0 || revision == scannedRevision) {
            return;
        }
        List<Problem> damaged = new ArrayList<>();
        List<Problem> exposed = new ArrayList<>();
        for (Namespace namespace : new TreeSet<>(internal.stored().namespacesInUse())) {
            for (var object : internal.in(namespace).entrySet()) {
                internal.damaged(object.getValue()).stream()
                        .findFirst()
                        .ifPresent(part -> damaged.add(new Problem(object.getKey(), part)));
                object.getValue().stream()
                        .filter(InternalConfig::isExposedSecret)
                        .findFirst()
                        .ifPresent(part -> exposed.add(new Problem(object.getKey(), part.key())));
            }
        }
        // A scan can see half of a concurrent change, so damage is always checked again.
        scannedRevision = damaged.isEmpty() ? revision : -1;
        update(FindingKind.AI_ENTRY_DAMAGED, damaged);
        update(FindingKind.AI_ENTRY_IN_CLEAR, exposed);
    }

    private void update(FindingKind kind, List<Problem> found) {
        if (found.isEmpty()) {
            findings.withdraw(kind, PLACE.english());
            return;
        }
        List<Problem> named = found.stream().limit(NAMED_MAX).toList();
        List<Phrase> names =
                named.stream()
                        .map(one -> one.owner().phrase().plus(" (" + one.part() + ")"))
                        .toList();
        Findings.Finding counted = kind.at(PLACE).with("count", found.size());
        findings.report(
                counted.with("names", Phrase.list(names))
                        .naming(
                                named.stream().map(one -> Resource.of(one.part())).toList(),
                                counted.with("names", Findings.HIDDEN)));
    }
}
