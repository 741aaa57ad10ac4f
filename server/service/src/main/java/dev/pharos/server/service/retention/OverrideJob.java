package dev.pharos.server.service.retention;

import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.HiddenRegistrations.Hidden;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.text.ShellWords;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Removes the expired overrides of instances that are gone, and reports new instances that an
 * earlier override hides.
 *
 * <p>Only the leader removes overrides. All nodes track how long the instances have been gone, so
 * that a new leader has the right times. The next run repeats a removal that has failed.
 */
public record OverrideJob(
        NodeRuntime runtime,
        NamingStateMachine naming,
        CommandLog log,
        InstanceOverride.Retention retention,
        Findings findings,
        BooleanSupplier leads) {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Phrase PLACE = new Phrase("services and instances");

    public void start() {
        runtime.every(INTERVAL, runtime.tasks(), this::run);
    }

    private void run() {
        var _ =
                naming.unusedOverrides(retention)
                        .thenAcceptAsync(
                                removals -> {
                                    if (leads.getAsBoolean()) {
                                        removals.forEach(log::append);
                                    }
                                },
                                runtime.tasks());
        var _ = naming.hiddenRegistrations().thenAccept(this::report);
    }

    private void report(List<Hidden> all) {
        if (all.isEmpty()) {
            findings.withdraw(FindingKind.INSTANCE_HIDDEN, PLACE.english());
            return;
        }
        Hidden first = all.getFirst();
        ServiceName service = first.service();
        String address = first.address().ip() + ":" + first.address().port();
        String arguments =
                "%s %s --group %s --namespace %s --cluster %s"
                        .formatted(
                                ShellWords.quoted(service.name()),
                                ShellWords.quoted(address),
                                ShellWords.quoted(service.group()),
                                ShellWords.quoted(service.namespace().id()),
                                ShellWords.quoted(first.address().cluster()));
        Findings.Finding forOthers =
                finding(Findings.HIDDEN, Findings.HIDDEN, "SERVICE IP:PORT", all.size());
        findings.report(
                finding(service.name(), address, arguments, all.size())
                        .naming(List.of(Resource.of(service)), forOthers));
    }

    private static Findings.Finding finding(
            Object service, Object address, String arguments, int count) {
        return FindingKind.INSTANCE_HIDDEN
                .at(PLACE)
                .with("service", service)
                .with("address", address)
                .with("arguments", arguments)
                .with("count", count);
    }
}
