package dev.pharos.server.service.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.command.Command;
import dev.pharos.core.config.Author;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.review.ChangeRequest.Proposal;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.review.ReviewState;
import dev.pharos.core.webhook.HistoryCursor;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookCommand;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.core.webhook.WebhookState;
import dev.pharos.core.webhook.WebhookView;
import dev.pharos.server.fixtures.InMemoryCommandLog;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.fixtures.ManualRuntime;
import dev.pharos.server.metrics.PushMeter;
import dev.pharos.server.push.PushDispatcher;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.state.NamingStateMachine;
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.StateSettings;
import dev.pharos.server.state.SubjectMachine;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each check uses a new {@link RequestEvents}, as a new leader would. */
final class RequestEventsTest {
    private static final Proposal PROPOSAL = new Proposal("s3cret", List.of());
    private static final AuditStamp ANN = new AuditStamp(new Author("ann", ""), 1);
    private static final AuditStamp BOB = new AuditStamp(new Author("bob", ""), 1);

    private final ManualRuntime runtime = new ManualRuntime();
    private final StateSettings settings = StateSettings.STANDARD;
    private final PushDispatcher dispatcher =
            new PushDispatcher(runtime, PushSettings.STANDARD, PushMeter.fresh());
    private final StateMachines state =
            new StateMachines(
                    new NamingStateMachine(runtime, settings, dispatcher),
                    new ConfigStateMachine(
                            runtime, settings, dispatcher, new InMemoryHistoryStore()),
                    SubjectMachine.of(
                            runtime,
                            settings,
                            List.of(
                                    AccessState.SUBJECT,
                                    ReviewState.SUBJECT,
                                    WebhookState.SUBJECT)));
    private final CommandLog commands = new InMemoryCommandLog(runtime, state);
    private final WebhookLog log =
            new WebhookLog(runtime, state.of(WebhookState.SUBJECT), commands);

    @Test
    void sendsEachDecisionOnceEvenIfTheRequestHasMovedOn() {
        addWebhook();
        create();
        assertThat(check()).containsExactly("REQUEST_WAITING 1/1 ann");

        approve(1, 1);
        append(new ReviewCommand.Reject(1, "s3cret", BOB));
        append(new ReviewCommand.Revise(1, 1, PROPOSAL, ANN));
        approve(1, 2);
        append(new ReviewCommand.BeginPublication(1, 2, false, ANN));
        long number = state.of(ReviewState.SUBJECT).view().counters().publication();
        append(new ReviewCommand.EndPublication(number, Optional.empty(), ANN));

        assertThat(check())
                .containsExactly(
                        "REQUEST_APPROVED 1/1 bob",
                        "REQUEST_REJECTED 1/1 bob",
                        "REQUEST_APPROVED 1/2 bob");
        assertThat(check()).isEmpty();
        assertThat(check()).isEmpty();
        assertThat(new Conditions(log, "decisions").held()).hasSize(1);
    }

    @Test
    void sendsNoEarlierDecisionsToANewWebhook() {
        create();
        approve(1, 1);
        append(new ReviewCommand.Revise(1, 1, PROPOSAL, ANN));
        approve(1, 2);
        addWebhook();
        assertThat(check()).isEmpty();
        assertThat(check()).isEmpty();

        append(new ReviewCommand.Reject(1, "s3cret", BOB));
        assertThat(check()).containsExactly("REQUEST_REJECTED 1/2 bob");
    }

    /** Runs one check, and returns the events that it has queued. */
    private List<String> check() {
        long before = log.view().lastNumber();
        new RequestEvents(log, state.of(ReviewState.SUBJECT)::view).check();
        assertThat(log.view().waiting("w").toString()).doesNotContain("s3cret");
        return log.view().waiting("w").stream()
                .filter(one -> one.number() > before)
                .map(WebhookView.Queued::event)
                .map(
                        one ->
                                "%s %s/%s %s"
                                        .formatted(
                                                one.type(),
                                                one.detail("request"),
                                                one.detail("revision"),
                                                one.detail("user")))
                .toList();
    }

    private void addWebhook() {
        var kinds = List.of(WebhookEvent.Kind.REQUEST);
        var webhook =
                new Webhook(
                        "w", "", Webhook.Format.JSON, "", kinds, List.of(), Webhook.Language.EN);
        append(new WebhookCommand.Save(webhook, true, HistoryCursor.NONE));
    }

    private void create() {
        append(new ReviewCommand.Create(Namespace.PUBLIC, PROPOSAL, 0, ANN));
    }

    private void approve(long id, int revision) {
        append(new ReviewCommand.Approve(id, revision, "s3cret", BOB));
    }

    private void append(Command<?> command) {
        assertThat(commands.append(command).toCompletableFuture().join().refusal()).isEmpty();
    }
}
