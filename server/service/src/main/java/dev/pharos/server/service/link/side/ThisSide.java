package dev.pharos.server.service.link.side;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.link.Link;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.service.naming.InstanceService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The parts of this node that links read and write.
 *
 * @param id the id of this cluster, by which a link recognizes that its address leads back here
 * @param fingerprint turns the md5 of a configuration into a value that may be stored in the
 *     replicated log
 */
public record ThisSide(
        NodeRuntime runtime,
        OtherSide.Connector connector,
        LinkLog log,
        Supplier<String> id,
        NamingStateMachine naming,
        InstanceService instances,
        ConfigStateMachine configState,
        ConfigService configs,
        NamespaceService namespaces,
        BiFunction<ConfigKey, String, String> fingerprint,
        Supplier<AccessView> accounts,
        Logins logins,
        boolean hasDatabase) {
    /**
     * Whether this cluster requires its clients to log in, and whether it uses an LDAP directory.
     */
    public record Logins(boolean isRequired, boolean usesDirectory) {}

    public ServiceView viewOf(ServiceName service) {
        return naming.view(service).orElseGet(() -> ServiceView.empty(service));
    }

    public List<Instance> instancesOf(ServiceName service) {
        return viewOf(service).instances();
    }

    /** Returns the names of the services that have instances. */
    public Stream<ServiceName> services() {
        return naming.services().stream()
                .map(EncodedValue::value)
                .filter(view -> !view.instances().isEmpty())
                .map(ServiceView::name);
    }

    /** Returns the caller that the log file and the history show for the writes of a link. */
    public static Caller caller(Link link, String user) {
        return new Caller(
                Caller.NODE.ip(),
                "Pharos-Link",
                "link " + link.name(),
                user.isEmpty() ? Caller.SERVER : user);
    }

    /** Waits for a request to this cluster, and turns a fault into a refusal. */
    public static <T> T await(Supplier<CompletionStage<T>> request) throws RefusedException {
        try {
            return StageFailures.await(request.get());
        } catch (FaultException e) {
            throw new RefusedException(e.fault().phrase());
        }
    }
}
