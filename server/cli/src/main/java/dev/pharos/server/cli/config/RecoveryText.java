package dev.pharos.server.cli.config;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.cli.options.NodeCommand;
import dev.pharos.server.cli.output.Listing;
import dev.pharos.server.service.recovery.RecoveryPreview.CachedVersion;
import dev.pharos.server.service.recovery.RecoveryPreview.HeldConfig;
import dev.pharos.server.service.review.ChangePlanner;
import dev.pharos.server.spi.client.ClientDirectory;
import java.util.List;

/** Prints the preview of a recovery. It prints no contents, because they may be secret. */
record RecoveryText(NodeCommand command, ConfigRecoveryPlan plan) {
    void printRecovery() {
        if (!plan.ready().isEmpty()) {
            command.line(new Phrase("These configurations can return:"));
            names(plan.ready())
                    .column(
                            new Phrase("STORE"),
                            one ->
                                    one.storedMd5().isEmpty()
                                            ? new Phrase("missing")
                                            : new Phrase("has another content"))
                    .column(new Phrase("BYTES"), one -> ready(one).bytes().orElseThrow())
                    .column("MD5", one -> ready(one).md5())
                    .column(new Phrase("CLIENTS"), one -> clients(ready(one)))
                    .print();
            plan.ready()
                    .forEach(
                            one ->
                                    ready(one)
                                            .remark()
                                            .ifPresent(
                                                    remark ->
                                                            command.line(
                                                                    Phrase.of(one.key() + ": ")
                                                                            .plus(remark))));
            ConfigRecoveryPlan.byNamespace(plan.ready()).forEach(this::printNamespace);
            command.line("");
        }
        printVersions(
                new Phrase(
                        "These configurations need your choice. Read a version with"
                                + " --show MD5, and select it with --choose MD5:"),
                plan.undecided());
        printVersions(
                new Phrase("These configurations cannot return. Publish them from another source:"),
                plan.lost());
        printVersions(
                new Phrase(
                        "These configurations may still return, but their clients have"
                                + " not answered:"),
                plan.unanswered());
        command.line(
                new Phrase("{ready} can return, {undecided} need a choice, {lost} cannot return")
                        .with("ready", plan.ready().size())
                        .with("undecided", plan.undecided().size())
                        .with("lost", plan.lost().size()));
        if (!plan.preview().encrypts() && plan.ready().stream().anyMatch(HeldConfig::secret)) {
            command.note(
                    new Phrase(
                                    "pharos: warning: encryption is off, so the"
                                            + " configurations named cipher-* are stored"
                                            + " unencrypted. To encrypt them, run: {command}")
                            .with("command", command.suggest("encryption start")));
        }
    }

    void printDiscard() {
        names(plan.preview().configs())
                .column(
                        new Phrase("CLIENTS"),
                        one ->
                                one.versions().stream()
                                        .filter(version -> !version.md5().equals(one.storedMd5()))
                                        .mapToInt(CachedVersion::clientCount)
                                        .sum())
                .column(new Phrase("CAN RETURN"), RecoveryText::canReturn)
                .column(
                        new Phrase("EFFECT"),
                        one ->
                                one.storedMd5().isEmpty()
                                        ? new Phrase("the applications delete their copies")
                                        : new Phrase("the applications get the stored content"))
                .print();
    }

    private static Phrase canReturn(HeldConfig config) {
        if (ConfigRecoveryPlan.isUnanswered(config)) {
            return new Phrase("unknown");
        }
        return ConfigRecoveryPlan.canReturn(config) ? new Phrase("yes") : new Phrase("no");
    }

    private Listing<HeldConfig> names(List<HeldConfig> configs) {
        return command.listing(configs)
                .column(new Phrase("NAMESPACE"), one -> one.namespaceId().id())
                .column(new Phrase("GROUP"), HeldConfig::groupName)
                .column(new Phrase("DATA ID"), HeldConfig::dataId);
    }

    private CachedVersion ready(HeldConfig config) {
        return plan.version(config).orElseThrow();
    }

    private void printNamespace(Namespace namespace, List<HeldConfig> configs) {
        if (configs.getFirst().createsNamespace()) {
            command.line(
                    new Phrase("The recovery creates the namespace {id}.")
                            .with("id", namespace.id()));
        }
        if (configs.getFirst().needsApproval()) {
            command.line(
                    new Phrase(
                                    "The namespace {id} is protected, so a second user"
                                            + " has to approve its recovery.")
                            .with("id", namespace.id()));
        }
        long bytes = configs.stream().mapToLong(one -> ready(one).bytes().orElseThrow()).sum();
        if (configs.size() > ChangePlanner.CHANGES_MAX || bytes > ChangePlanner.BYTES_MAX) {
            command.line(
                    new Phrase(
                                    "The contents of {id} exceed the limits of one"
                                            + " change request, so they are published in several"
                                            + " requests.")
                            .with("id", namespace.id()));
        }
    }

    private void printVersions(Phrase heading, List<HeldConfig> configs) {
        if (configs.isEmpty()) {
            return;
        }
        command.line(heading);
        for (HeldConfig config : configs) {
            command.line("  " + config.key());
            for (CachedVersion version : config.versions()) {
                command.line(
                        Phrase.of("    " + version.md5() + "  ")
                                .plus(
                                        new Phrase("clients: {clients}")
                                                .with("clients", clients(version))));
                version.remark()
                        .ifPresent(remark -> command.line(Phrase.of("      ").plus(remark)));
            }
        }
        command.line("");
    }

    /** Returns the number of the clients, with the addresses and the applications of some. */
    private static String clients(CachedVersion version) {
        List<String> names =
                version.clients().stream()
                        .map(ClientDirectory.Program::of)
                        .map(one -> (one.ip() + " " + one.app()).strip())
                        .distinct()
                        .toList();
        String more = version.clientCount() > version.clients().size() ? ", ..." : "";
        return version.clientCount()
                + (names.isEmpty() ? "" : " (" + String.join(", ", names) + more + ")");
    }
}
