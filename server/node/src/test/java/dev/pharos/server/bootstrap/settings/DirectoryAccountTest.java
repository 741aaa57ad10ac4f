package dev.pharos.server.bootstrap.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessCommand.CreateUser;
import dev.pharos.core.config.Author;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.cluster.codec.Subjects;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.runtime.SystemRuntime;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.retention.RetentionJob;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DirectoryAccountTest {
    /** Earlier releases have taken such accounts over from the tables, with their password. */
    @Test
    void acceptsNoStoredPasswordWithLdapOff() throws Exception {
        String placeholder = new PasswordHasher().hash("nacos");
        try (SystemRuntime runtime = new SystemRuntime((_, _) -> {})) {
            ComponentSettings components = ComponentSettings.standard();
            PushDispatcher dispatcher =
                    new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
            StateMachines state =
                    new StateMachines(
                            new NamingStateMachine(runtime, StateSettings.STANDARD, dispatcher),
                            new ConfigStateMachine(
                                    runtime,
                                    StateSettings.STANDARD,
                                    dispatcher,
                                    new InMemoryHistoryStore()),
                            SubjectMachine.of(
                                    runtime, StateSettings.STANDARD, Subjects.STANDARD.all()));
            CommandLog log = new InMemoryCommandLog(runtime, state);
            LoginService logins =
                    AccountServices.of(
                                    runtime,
                                    log,
                                    state,
                                    components.auth().tokens(),
                                    new PasswordHasher(),
                                    RetentionJob.Retention.STANDARD.history())
                            .logins();
            for (String name : List.of("ann", "LDAP_ann")) {
                log.append(new CreateUser(name, placeholder, new Author("", ""), 0))
                        .toCompletableFuture()
                        .join();
            }

            assertThat(
                            logins.login(
                                    new LoginService.Origin("127.0.0.1", "127.0.0.1"),
                                    "ann",
                                    "nacos"))
                    .succeedsWithin(Duration.ofMinutes(1));
            assertThat(
                            logins.login(
                                    new LoginService.Origin("127.0.0.1", "127.0.0.1"),
                                    "LDAP_ann",
                                    "nacos"))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withMessageContaining("wrong password");
        }
    }
}
