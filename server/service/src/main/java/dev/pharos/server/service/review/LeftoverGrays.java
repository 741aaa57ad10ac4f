package dev.pharos.server.service.review;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.text.ShellWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds leftover gray releases, which clients still get although the configuration was removed or
 * the change request was closed.
 *
 * <p>A removal through Nacos' APIs leaves gray releases behind, and loading an old database dump
 * can bring them back. The class is thread-safe and never blocks.
 */
public record LeftoverGrays(ConfigStateMachine configs, RequestGray requests) {
    /**
     * The age at which a gray release counts as leftover if the history shows no main version of
     * its configuration. A younger gray release may belong to a new configuration that has not been
     * published for all clients yet.
     */
    private static final Duration LEFTOVER_AGE_MIN = Duration.ofDays(1);

    /**
     * Returns up to two warnings for the operator: one about removed configurations, and one about
     * closed change requests. Each warning gives the number of configurations with a leftover gray
     * release, and names the first of them.
     */
    public List<Findings.Finding> check() {
        if (configs.withGrays().isEmpty() || requests.log().stateMachine().isUnreadable()) {
            return List.of();
        }
        List<ConfigView> ofRemoved =
                configs.withGrays().stream()
                        .filter(view -> leftByRemoval(view).isPresent())
                        .toList();
        List<ConfigKey> ofClosed = requests.ofClosedRequests();
        List<Findings.Finding> found = new ArrayList<>();
        if (!ofRemoved.isEmpty()) {
            ConfigView first = ofRemoved.getFirst();
            String option =
                    leftByRemoval(first).map(GrayRelease::rule).orElse(null)
                                    instanceof GrayRelease.TagRule(String tag)
                            ? " --tag " + ShellWords.quoted(tag)
                            : "";
            FindingKind kind = FindingKind.GRAY_OF_REMOVED;
            Phrase place = new Phrase("configurations");
            found.add(finding(kind, place, ofRemoved.size(), first.key(), option));
        }
        if (!ofClosed.isEmpty()) {
            FindingKind kind = FindingKind.GRAY_OF_CLOSED_REQUEST;
            Phrase place = new Phrase("change requests");
            found.add(finding(kind, place, ofClosed.size(), ofClosed.getFirst(), ""));
        }
        return found;
    }

    /**
     * Returns a gray release that was left behind when the main version of its configuration was
     * removed.
     *
     * <p>A gray release that began after the removal does not count, because it starts a new
     * configuration. If the time of the removal is unknown, only gray releases older than {@link
     * #LEFTOVER_AGE_MIN} count.
     */
    private Optional<GrayRelease> leftByRemoval(ConfigView view) {
        if (view.formal().isPresent()) {
            return Optional.empty();
        }
        Optional<HistoryRow> last =
                configs.history(view.key()).stream()
                        .filter(row -> row.gray().isEmpty())
                        .findFirst();
        if (last.isEmpty()) {
            long before = requests.log().runtime().millis() - LEFTOVER_AGE_MIN.toMillis();
            return view.grays().stream()
                    .filter(gray -> gray.modified().atMillis() < before)
                    .filter(gray -> !hasHistory(view.key(), gray))
                    .findFirst();
        }
        boolean isRemoval = last.get().operation() == HistoryRow.Operation.DELETE;
        long lastMillis = last.get().changed().atMillis();
        return view.grays().stream()
                .filter(gray -> !isRemoval || gray.modified().atMillis() <= lastMillis)
                .findFirst();
    }

    private boolean hasHistory(ConfigKey key, GrayRelease gray) {
        return configs.history(key).stream()
                .flatMap(row -> row.gray().stream())
                .anyMatch(rule -> rule.name().equals(gray.rule().name()));
    }

    private static Findings.Finding finding(
            FindingKind kind, Phrase place, int count, ConfigKey key, String option) {
        String names =
                ShellWords.quoted(key.dataId())
                        + " --group "
                        + ShellWords.quoted(key.group())
                        + " --namespace "
                        + ShellWords.quoted(key.namespace().id());
        return kind.at(place)
                .with("name", key)
                .with("count", count)
                .with("arguments", names + option)
                .naming(
                        List.of(Resource.of(key)),
                        kind.at(place)
                                .with("name", Findings.HIDDEN)
                                .with("count", count)
                                .with("arguments", "DATA_ID"));
    }
}
