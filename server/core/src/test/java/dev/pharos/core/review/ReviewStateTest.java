package dev.pharos.core.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ReviewStateTest {

    private static final AuditStamp ANN = new AuditStamp(new Author("ann", "127.0.0.1"), 5);

    private final ReviewState state = new ReviewState();

    @Test
    void dropsClosedRequestsForNewOnesButNeverPendingOnes() {
        for (int i = 0; i < ReviewState.REQUESTS_MAX; i++) {
            state.apply(create("x"));
        }
        assertThat(state.apply(create("x")).refusal())
                .map(Fault::message)
                .get()
                .asString()
                .contains("withdraw some");

        state.apply(new ReviewCommand.Withdraw(7, ANN));
        assertThat(state.apply(create("x")))
                .isEqualTo(new ReviewOutcome(ReviewState.REQUESTS_MAX + 1, 0));
        assertThat(state.view().requests().get(7L)).isEmpty();
        assertThat(state.view().requests().size()).isEqualTo(ReviewState.REQUESTS_MAX);
    }

    @Test
    void refusesMoreBytesThanItsLimit() {
        String half = "x".repeat(ReviewState.BYTES_MAX / 2);

        assertThat(state.apply(create(half)).refusal()).isEmpty();
        assertThat(state.apply(create(half)).refusal())
                .map(Fault::message)
                .get()
                .asString()
                .contains("withdraw some");
    }

    @Test
    void dropsALargeRequestBeforeOlderSmallOnes() {
        String half = "x".repeat(ReviewState.BYTES_MAX / 2);
        state.apply(create("x"));
        state.apply(create(half));
        state.apply(new ReviewCommand.Withdraw(1, ANN));
        state.apply(new ReviewCommand.Withdraw(2, ANN));
        state.apply(create(half));

        assertThat(state.view().requests().values()).map(ChangeRequest::id).containsExactly(1L, 3L);
    }

    @Test
    void keepsALargeRequestOfTheLastDay() {
        String third = "x".repeat(ReviewState.BYTES_MAX / 3);
        AuditStamp later =
                new AuditStamp(ANN.author(), ANN.atMillis() + 2 * ReviewState.RECENT_MILLIS);
        state.apply(create(third.substring(third.length() * 3 / 4)));
        state.apply(create(third + third.substring(third.length() / 2)));
        state.apply(new ReviewCommand.Withdraw(1, ANN));
        state.apply(new ReviewCommand.Withdraw(2, later));
        ReviewCommand.Create next = create(third + third.substring(third.length() * 2 / 3));
        state.apply(new ReviewCommand.Create(next.namespace(), next.proposal(), 0, later));

        assertThat(state.view().requests().values()).map(ChangeRequest::id).containsExactly(2L, 3L);
    }

    @Test
    void publishesOneRequestAtATimeAndRecordsEachResultOnce() {
        state.apply(create("x"));
        long number =
                ((ReviewOutcome) state.apply(new ReviewCommand.BeginPublication(1, 1, false, ANN)))
                        .publication();
        ReviewView frozen = state.view();

        assertThat(state.apply(new ReviewCommand.CreateAndPublish(create("y"), false)).refusal())
                .containsInstanceOf(Fault.Busy.class);
        assertThat(state.apply(new ReviewCommand.Withdraw(1, ANN)).refusal()).isPresent();
        assertThat(state.view()).isEqualTo(frozen);

        state.apply(new ReviewCommand.EndPublication(number, Optional.of("interrupted"), ANN));
        state.apply(new ReviewCommand.BeginPublication(1, 1, false, ANN));
        state.apply(new ReviewCommand.EndPublication(number, Optional.of("late"), ANN));
        assertThat(state.view().requests().get(1L).map(ChangeRequest::status))
                .contains(ChangeRequest.Status.PUBLISHING);
    }

    @Test
    void neverAppliesACancelledPublicationOrCancelsAnAppliedOne() {
        ConfigState configs = new ConfigState();

        assertThat(configs.apply(new ConfigCommand.CancelPublication(1, 0)).refusal()).isEmpty();
        assertThat(configs.apply(changeSet(1)).refusal()).isPresent();
        assertThat(configs.apply(changeSet(2)).refusal()).isEmpty();
        assertThat(configs.apply(new ConfigCommand.CancelPublication(2, 0)).refusal()).isPresent();
        assertThat(configs.apply(changeSet(2)).refusal()).isPresent();
    }

    private static ConfigCommand changeSet(long publication) {
        return new ConfigCommand.ChangeSet(new TreeMap<>(), List.of(), publication, 0);
    }

    private static ReviewCommand.Create create(String content) {
        var after =
                new ConfigChange.Version(
                        new ConfigContent(content, "", "text", ""), ConfigMetadata.NONE);
        var change =
                new ConfigChange(
                        new ConfigKey(Namespace.PUBLIC, "G", "a"),
                        Optional.empty(),
                        Optional.of(after),
                        Optional.empty());
        return new ReviewCommand.Create(
                Namespace.PUBLIC, new ChangeRequest.Proposal("", List.of(change)), 0, ANN);
    }
}
