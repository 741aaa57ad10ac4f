package dev.pharos.server.state;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.core.naming.PersistentCommand;
import dev.pharos.core.naming.ServiceView;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.StageAwait;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.spi.NodeRuntime;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The state machines of a node, without anything around them. */
public record StateFixture(PushDispatcher dispatcher, StateMachines stateMachines) {
    public static final int MAILBOX_MAX = 512;
    public static final Duration GRACE = Duration.ofMinutes(5);
    public static final Duration UNCONFIRMED_MAX = Duration.ofMinutes(5);

    public static StateFixture of(NodeRuntime runtime) {
        StateSettings settings =
                new StateSettings(
                        MAILBOX_MAX,
                        Duration.ofSeconds(1),
                        Duration.ofSeconds(60),
                        true,
                        GRACE,
                        UNCONFIRMED_MAX);
        PushDispatcher dispatcher =
                new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
        ConfigStateMachine configs =
                new ConfigStateMachine(runtime, settings, dispatcher, new InMemoryHistoryStore());
        return new StateFixture(
                dispatcher,
                new StateMachines(
                        new NamingStateMachine(runtime, settings, dispatcher), configs, List.of()));
    }

    /**
     * All that can be read of the state, except the timestamps of the views, which only have to
     * increase over a restart.
     */
    public record Shown(List<Object> configs, List<Service> services) {
        record Service(ServiceName name, List<Instance> instances) {
            Service(ServiceView view) {
                this(view.name(), view.instances());
            }
        }
    }

    public Shown shown() {
        return new Shown(
                Stream.<Object>concat(
                                stateMachines.configs().configs().stream()
                                        .map(view -> view.value()),
                                stateMachines.configs().namespaces().stream())
                        .toList(),
                stateMachines.naming().services().stream()
                        .map(view -> new Shown.Service(view.value()))
                        .toList());
    }

    public Optional<ServiceView> service(ServiceName name) {
        return stateMachines.naming().find(name).map(view -> view.value());
    }

    /** Returns the sorted ports of a service's instances. */
    public List<Integer> ports(ServiceName name) {
        return service(name).stream()
                .flatMap(view -> view.instances().stream())
                .map(Instance::port)
                .sorted()
                .toList();
    }

    public void publish(int key, int number) throws Exception {
        StageAwait.answer(stateMachines.committed(publication(key, number)));
    }

    /** Registers a persistent instance of a service. */
    public void persist(ServiceName name, int port) throws Exception {
        StageAwait.answer(
                stateMachines.committed(
                        new PersistentCommand.Persist(name, Instance.at(name, "10.0.0.1", port))));
    }

    /** Registers the instances that a client publishes for a service. */
    public Outcome register(ClientId client, ServiceName name, int port, long atMillis)
            throws Exception {
        return StageAwait.answer(
                stateMachines
                        .naming()
                        .submit(
                                new EphemeralCommand.Register(
                                        name,
                                        client,
                                        List.of(Instance.at(name, "10.0.0.2", port)),
                                        false,
                                        atMillis)));
    }

    public static ConfigCommand publication(int key, int number) {
        return publication(key(key), number);
    }

    /** Returns a command that publishes the number as content. */
    public static ConfigCommand publication(ConfigKey key, int number) {
        return new ConfigCommand.Publish(
                key,
                ConfigContent.of(Integer.toString(number), "text", ""),
                ConfigMetadata.NONE,
                Optional.empty(),
                Optional.empty(),
                new Author("", "10.0.0.1"),
                number);
    }

    public static ConfigKey key(int number) {
        return new ConfigKey(Namespace.PUBLIC, "g", "d" + number);
    }

    public static ServiceName name(int number) {
        return new ServiceName(Namespace.PUBLIC, "g", "s" + number);
    }
}
