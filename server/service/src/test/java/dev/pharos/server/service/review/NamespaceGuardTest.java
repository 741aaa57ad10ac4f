package dev.pharos.server.service.review;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.ServiceName;
import dev.pharos.core.review.ReviewState;
import dev.pharos.core.review.ReviewView;
import dev.pharos.core.review.Safeguard;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.store.SafeguardStore;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests a protection that only the database knows. */
final class NamespaceGuardTest {
    private static final Namespace PROD = new Namespace("prod");

    private record Database(Set<Safeguard> read) implements SafeguardStore {
        @Override
        public void add(Safeguard safeguard) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void remove(Safeguard safeguard) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void admitsNoEndpointsBeforeItHasReadTheDatabase() {
        var runtime = new ManualRuntime();
        @SuppressWarnings("unchecked")
        var machine =
                (SubjectMachine<?, ReviewView>)
                        SubjectMachine.of(
                                        runtime,
                                        StateSettings.STANDARD,
                                        List.of(ReviewState.SUBJECT))
                                .getFirst();
        var commands = new CommandWriter(null, new AccessControl(() -> null), null);
        var log = new ReviewLog(runtime, commands, machine, null);
        var database = new Database(Set.of(new Safeguard(Safeguard.Kind.PROTECTION, PROD)));
        var copy = new SafeguardCopy(log, Optional.of(database));
        var guard = new NamespaceGuard(log, copy, () -> true);

        assertThatThrownBy(() -> register(guard, PROD)).hasMessageContaining("has not yet read");

        copy.ready().toCompletableFuture().join();
        assertThatThrownBy(() -> register(guard, PROD)).hasMessageContaining("is protected");
        register(guard, Namespace.PUBLIC);
    }

    private static void register(NamespaceGuard guard, Namespace namespace) {
        guard.admitEndpoints(
                new Caller("127.0.0.1", "", "", ""),
                new ServiceName(namespace, "mcp-endpoints", "weather::1"));
    }
}
