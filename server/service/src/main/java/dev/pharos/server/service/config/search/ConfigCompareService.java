package dev.pharos.server.service.config.search;

import dev.pharos.core.access.Action;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.layout.InternalConfig;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the main (non-gray) versions of the configurations in two namespaces.
 *
 * <p>Errors are reported as in {@link ConfigService}. The class is thread-safe. Do not call it on
 * an event loop, because it scans both namespaces.
 */
public record ConfigCompareService(
        NamespaceService namespaces, ConfigStateMachine stateMachine, AccessControl access) {

    /**
     * The two namespaces to compare. {@code group} and {@code dataId} filter the names, as in
     * {@link ConfigListService.Filter}.
     */
    public record Selection(Namespace source, Namespace target, String group, String dataId) {}

    /**
     * Returns the configurations of the two namespaces in pairs, sorted by group and data id.
     *
     * <p>A pair is included only if the caller may read that group and data id in both namespaces.
     * Otherwise the result could reveal whether a forbidden configuration exists.
     */
    public List<ConfigPair> compare(Caller caller, Selection selection) {
        Namespace source = selection.source();
        Namespace target = selection.target();
        namespaces.requireReadable(caller, source);
        namespaces.requireReadable(caller, target);
        if (source.equals(target)) {
            throw FaultException.invalid(
                    "targetNamespaceId",
                    target.id(),
                    new Phrase("a namespace other than the source"));
        }
        // Fail if this node may be out of date, so that no configuration is wrongly reported as
        // missing.
        var _ = stateMachine.findConclusively(Optional::empty);
        Predicate<String> groups = ConfigListService.containing(selection.group());
        Predicate<String> dataIds = ConfigListService.containing(selection.dataId());
        return Stream.of(source, target)
                .flatMap(namespace -> stateMachine.configs(namespace).stream())
                .map(view -> in(source, view.value().key()))
                .filter(key -> groups.test(key.group()) && dataIds.test(key.dataId()))
                .sorted()
                .distinct()
                .filter(key -> !isInternal(key) && !isInternal(in(target, key)))
                .filter(key -> isReadable(caller, key) && isReadable(caller, in(target, key)))
                .map(key -> pair(key, in(target, key)))
                .filter(
                        pair ->
                                pair.source().isPresent()
                                        || pair.target().isPresent()
                                        || pair.hasGray())
                .toList();
    }

    private static ConfigKey in(Namespace namespace, ConfigKey key) {
        return new ConfigKey(namespace, key.group(), key.dataId());
    }

    /**
     * Returns whether the key is internal. Comparisons hide such keys, because copying only one of
     * them would damage its MCP server or skill.
     */
    private boolean isInternal(ConfigKey key) {
        return stateMachine.formal(key).filter(InternalConfig::is).isPresent();
    }

    private boolean isReadable(Caller caller, ConfigKey key) {
        return access.permits(caller, Action.READ, Resource.of(key));
    }

    private ConfigPair pair(ConfigKey source, ConfigKey target) {
        return ConfigPair.of(source, stateMachine.view(source), stateMachine.view(target));
    }
}
