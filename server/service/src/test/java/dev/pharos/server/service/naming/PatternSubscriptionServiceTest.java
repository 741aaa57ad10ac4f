package dev.pharos.server.service.naming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.access.AccessCommand.GrantPermission;
import dev.pharos.core.access.AccessCommand.GrantRole;
import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.Permission;
import dev.pharos.core.config.Author;
import dev.pharos.core.model.ClientId;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.NamePattern;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.naming.EphemeralCommand;
import dev.pharos.core.naming.Instance;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.naming.PatternSubscriptionService.Difference;
import dev.pharos.server.service.naming.PatternSubscriptionService.Limits;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.NameListener;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PatternSubscriptionServiceTest {
    private static final Caller ANYONE = new Caller("10.0.0.1", "", "", "");
    private static final Caller ANN = new Caller("10.0.0.1", "", "", "ann");
    private static final Author ROOT = new Author("nacos", "");
    private static final NamePattern ORDERS = new NamePattern(Namespace.PUBLIC, "g", "order*");
    private static final NamePattern ALL = new NamePattern(Namespace.PUBLIC, "*", "*");

    private final ManualRuntime runtime = new ManualRuntime();
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final NamingStateMachine naming =
            new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher);
    private final AccessState accounts = new AccessState();
    private final PatternSubscriptionService<ServiceName> patterns =
            PatternSubscriptionService.ofServices(
                    new AccessControl(accounts::view), dispatcher, naming, new Limits(2, 3));
    private final Client client = new Client();

    /** Client that records the names that it is notified of. */
    private static final class Client implements PushChannel, NameListener<ServiceName> {
        private final List<String> changed = new ArrayList<>();
        private boolean isEnded;

        @Override
        public boolean offer(ChangeEvent event) {
            return true;
        }

        @Override
        public Subscriber subscriber() {
            return new Subscriber("client", "127.0.0.1", 1, "test", "");
        }

        @Override
        public void changed(ServiceName name) {
            changed.add(name.name());
        }

        @Override
        public void ended() {
            isEnded = true;
        }
    }

    @Test
    void notifiesOfTheFirstAndTheLastInstanceOnly() {
        register("order1", "a");
        register("other", "a");
        assertThat(names(subscribe(ANYONE, ORDERS).added())).containsExactly("order1");
        register("order2", "a");
        register("order2", "b");
        register("other2", "a");
        assertThat(client.changed).containsExactly("order2");
        deregister("order2", "a");
        assertThat(client.changed).hasSize(1);
        deregister("order2", "b");
        assertThat(client.changed).containsExactly("order2", "order2");
        assertThat(patterns.exists(ANYONE, name("order1"))).isTrue();
        assertThat(patterns.exists(ANYONE, name("order2"))).isFalse();
    }

    @Test
    void returnsTheDifferenceToWhatAClientKnows() {
        register("order1", "a");
        register("order2", "a");
        Difference<ServiceName> difference =
                subscribe(ANYONE, ORDERS, Set.of(name("order2"), name("order3")));
        assertThat(names(difference.added())).containsExactly("order1");
        assertThat(names(difference.removed())).containsExactly("order3");
    }

    @Test
    void tellsNoMoreNamesThanTheLimit() {
        for (int i = 1; i <= 4; i++) {
            register("order" + i, "a");
        }
        Difference<ServiceName> difference = subscribe(ANYONE, ORDERS, Set.of(name("order4")));
        assertThat(difference.isComplete()).isFalse();
        assertThat(names(difference.added())).containsExactly("order1", "order2");
        register("order5", "a");
        assertThat(client.changed).isEmpty();
        deregister("order1", "a");
        deregister("order2", "a");
        deregister("order3", "a");
        client.changed.clear();
        register("order6", "a");
        assertThat(client.changed).containsExactly("order6");
        assertThat(subscribe(ANYONE, ORDERS).isComplete()).isTrue();
    }

    @Test
    void refusesFurtherPatternsUntilOneIsFree() {
        NamePattern third = new NamePattern(Namespace.PUBLIC, "g", "third");
        subscribe(ANYONE, ORDERS);
        subscribe(ANYONE, ALL);
        subscribe(ANYONE, ALL);
        assertThatThrownBy(() -> subscribe(ANYONE, third))
                .isInstanceOf(FaultException.class)
                .hasMessageContaining("patterns: 3 (expected: at most 2)");
        patterns.unsubscribe(ORDERS, client);
        subscribe(ANYONE, third);
    }

    @Test
    void endsWithTheConnection() {
        subscribe(ANYONE, ORDERS);
        dispatcher.removeChannel(client);
        assertThat(client.isEnded).isTrue();
        register("order1", "a");
        assertThat(client.changed).isEmpty();
    }

    @Test
    void tellsOnlyNamesThatTheCallerMayRead() {
        accounts.apply(new CreateUser("ann", "h", ROOT, 1));
        accounts.apply(new GrantRole("dev", "ann", ROOT, 1));
        Permission permission = new Permission("dev", "public:g:naming/order*", "r");
        accounts.apply(new GrantPermission(permission, ROOT, 1));
        register("order1", "a");
        register("secret1", "a");
        Difference<ServiceName> difference = subscribe(ANN, ALL, Set.of(name("secret1")));
        assertThat(names(difference.added())).containsExactly("order1");
        assertThat(names(difference.removed())).containsExactly("secret1");
        register("order2", "a");
        register("secret2", "a");
        assertThat(client.changed).containsExactly("order2");
        assertThat(patterns.exists(ANN, name("secret1"))).isFalse();
    }

    private Difference<ServiceName> subscribe(Caller caller, NamePattern pattern) {
        return subscribe(caller, pattern, Set.of());
    }

    private Difference<ServiceName> subscribe(
            Caller caller, NamePattern pattern, Set<ServiceName> known) {
        return patterns.subscribe(caller, pattern, known, client, client);
    }

    private void register(String service, String publisher) {
        ServiceName name = name(service);
        List<Instance> instances = List.of(Instance.at(name, "10.0.0.1", 80));
        var _ =
                naming.submit(
                        new EphemeralCommand.Register(
                                name, ClientId.connection(publisher), instances, false, 0));
    }

    private void deregister(String service, String publisher) {
        var _ =
                naming.submit(
                        new EphemeralCommand.Deregister(
                                name(service), ClientId.connection(publisher), List.of(), 0));
    }

    private static ServiceName name(String service) {
        return new ServiceName(Namespace.PUBLIC, "g", service);
    }

    private static List<String> names(List<ServiceName> services) {
        return services.stream().map(ServiceName::name).toList();
    }
}
