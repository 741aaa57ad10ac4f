package dev.pharos.server.service.config;

import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.EncodedValue;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds configurations that have gray releases, also those that have no formal version.
 *
 * <p>Fails: while the node catches up. Thread: any; reads all configurations of a namespace.
 */
public record GrayListService(ConfigStateMachine stateMachine, AccessControl access) {
    /** Returns the configurations whose names match the search, and which the caller may read. */
    public List<ConfigView> find(Caller caller, ConfigSearch search) {
        stateMachine.requireCaughtUp();
        Predicate<ConfigKey> names = search.nameMatcher();
        List<ConfigView> found =
                stateMachine.configs(search.namespace()).stream()
                        .map(EncodedValue::value)
                        .filter(view -> !view.grays().isEmpty() && names.test(view.key()))
                        .toList();
        return access.readable(
                caller,
                Resource.configs(search.namespace()),
                found,
                view -> Resource.of(view.key()));
    }
}
