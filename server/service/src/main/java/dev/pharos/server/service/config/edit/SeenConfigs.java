package dev.pharos.server.service.config.edit;

import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.server.service.config.edit.ConfigEdit.Keep;
import dev.pharos.server.service.config.edit.ConfigEdit.Patch;
import dev.pharos.server.service.config.edit.ConfigEdit.Remove;
import dev.pharos.server.service.config.edit.ConfigEdit.Replace;
import dev.pharos.server.service.config.edit.ConfigEdit.StopGray;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares configurations with the versions that an author has seen, and turns those versions into
 * compare-and-set conditions. The conditions catch a write that arrives after the comparison.
 */
final class SeenConfigs {
    private final Map<ConfigKey, Optional<ConfigView>> views = new LinkedHashMap<>();
    private final boolean checksGrayRules;

    private SeenConfigs(boolean checksGrayRules) {
        this.checksGrayRules = checksGrayRules;
    }

    /**
     * Returns the edits with their conditions. Throws if a configuration has changed.
     *
     * @param checksGrayRules whether all members support conditions on the rule of a gray release
     */
    static List<ConfigEdit> conditional(
            List<ConfigEdit> edits,
            ExpectedVersion expected,
            ConfigStateMachine stateMachine,
            boolean checksGrayRules) {
        SeenConfigs seen = new SeenConfigs(checksGrayRules);
        edits.forEach(edit -> seen.views.computeIfAbsent(edit.key(), stateMachine::view));
        expected.require(
                seen.views.values().stream()
                        .map(ConfigView::digestOf)
                        .collect(Collectors.joining(",")),
                ConfigKey.briefPhrase(List.copyOf(seen.views.keySet())));
        return edits.stream().flatMap(seen::withConditions).toList();
    }

    /** A gray release also depends on the main version, which its promotion will replace. */
    private Stream<ConfigEdit> withConditions(ConfigEdit edit) {
        if (edit instanceof Replace replace && replace.gray().isPresent()) {
            Expected main = new Expected(sameMain(edit.key()).md5(), true);
            return Stream.of(conditional(edit), new Keep(edit.key(), Optional.of(main)));
        }
        return Stream.of(conditional(edit));
    }

    private ConfigEdit conditional(ConfigEdit edit) {
        if (edit.expected().isPresent()) {
            return edit;
        }
        return switch (edit) {
            case Replace(var key, var text, var type, var dataKey, var metadata, var gray, _) -> {
                Expected same = gray.map(rule -> sameGray(key, rule.name())).orElse(sameMain(key));
                yield new Replace(key, text, type, dataKey, metadata, gray, Optional.of(same));
            }
            case Patch(var key, var text, var type, var dataKey, var metadata, _) ->
                    new Patch(key, text, type, dataKey, metadata, Optional.of(sameMain(key)));
            case Remove(var key, _, var keepsGrays) ->
                    new Remove(
                            key, Optional.of(new Expected(sameMain(key).md5(), true)), keepsGrays);
            case StopGray(var key, var name, _) ->
                    new StopGray(
                            key,
                            name,
                            Optional.of(sameGray(key, name)).filter(_ -> checksGrayRules));
            case Keep keep -> keep;
        };
    }

    private Expected sameMain(ConfigKey key) {
        return views.getOrDefault(key, Optional.empty())
                .flatMap(ConfigView::formal)
                .map(
                        one ->
                                new Expected(one.content().md5(), true)
                                        .andMetadata(one.content().type(), one.metadata()))
                .orElse(Expected.NOTHING);
    }

    private Expected sameGray(ConfigKey key, String name) {
        return views.getOrDefault(key, Optional.empty())
                .flatMap(view -> view.gray(name))
                .map(
                        one ->
                                checksGrayRules
                                        ? Expected.ofGray(one.content(), one.rule())
                                        : new Expected(one.content().md5(), true))
                .orElse(Expected.NOTHING);
    }
}
