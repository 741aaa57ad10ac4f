package dev.pharos.server.service.config;

import dev.pharos.core.access.Action;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the formal versions of two namespaces.
 *
 * <p>Fails: as {@link ConfigService}. Thread: any but an event loop; reads both namespaces.
 */
public final class ConfigCompareService {
    private final ReadableNamespaces namespaces;
    private final ConfigStateMachine stateMachine;
    private final AccessControl access;

    /** Two namespaces, and parts of names as in {@link ConfigListService.Filter}. */
    public record Selection(Namespace source, Namespace target, String group, String dataId) {}

    public ConfigCompareService(
            NamespaceService namespaces, ConfigStateMachine stateMachine, AccessControl access) {
        this.namespaces = new ReadableNamespaces(namespaces, access);
        this.stateMachine = stateMachine;
        this.access = access;
    }

    /**
     * Returns the pairs by group and data id. The caller must have the right to read a name on both
     * sides, also where it does not exist: otherwise its state would tell of the hidden side.
     */
    public List<ConfigPair> compare(Caller caller, Selection selection) {
        Namespace source = selection.source();
        Namespace target = selection.target();
        namespaces.require(caller, source);
        namespaces.require(caller, target);
        if (source.equals(target)) {
            throw FaultException.invalid(
                    "targetNamespaceId", target.id(), "a namespace other than the source");
        }
        // A node that may lack changes must not call a configuration missing.
        var _ = stateMachine.findConclusively(Optional::empty);
        Predicate<String> groups = ConfigListService.containing(selection.group());
        Predicate<String> dataIds = ConfigListService.containing(selection.dataId());
        return Stream.of(source, target)
                .flatMap(namespace -> stateMachine.configs(namespace).stream())
                .map(view -> in(source, view.value().key()))
                .filter(key -> groups.test(key.group()) && dataIds.test(key.dataId()))
                .sorted()
                .distinct()
                .filter(key -> isReadable(caller, key) && isReadable(caller, in(target, key)))
                .map(
                        key ->
                                new ConfigPair(
                                        key.group(),
                                        key.dataId(),
                                        formal(key),
                                        formal(in(target, key))))
                .filter(pair -> pair.source().isPresent() || pair.target().isPresent())
                .toList();
    }

    private static ConfigKey in(Namespace namespace, ConfigKey key) {
        return new ConfigKey(namespace, key.group(), key.dataId());
    }

    private boolean isReadable(Caller caller, ConfigKey key) {
        return access.permits(caller, Action.READ, Resource.of(key));
    }

    private Optional<Configuration> formal(ConfigKey key) {
        return stateMachine.find(key).flatMap(view -> view.value().formal());
    }
}
