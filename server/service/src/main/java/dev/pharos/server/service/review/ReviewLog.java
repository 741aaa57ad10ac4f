package dev.pharos.server.service.review;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.review.ChangeRequest;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.review.ReviewOutcome;
import dev.pharos.core.review.ReviewView;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.Deadline;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.SubjectMachine;
import java.util.stream.Stream;

/**
 * Gives access to change requests and protections in the replicated log. It appends their commands
 * and reads the resulting state.
 *
 * <p>Errors are thrown as a {@code FaultException}. The class is thread-safe.
 */
public record ReviewLog(
        NodeRuntime runtime,
        CommandWriter commands,
        SubjectMachine<?, ReviewView> stateMachine,
        ContentMapping decryption) {

    ReviewView view() {
        stateMachine.requireCaughtUp();
        return stateMachine.view();
    }

    /** Returns all requests with their contents decrypted, oldest first. */
    public Stream<ChangeRequest> requests() {
        return view().requests().values().stream().map(request -> request.map(decryption));
    }

    AccessControl access() {
        return commands.access();
    }

    /**
     * Returns the change request with this id. If the id is higher than all ids that this node
     * knows, the method first waits for the node to catch up.
     */
    ChangeRequest find(long id) {
        if (id > view().counters().request()) {
            catchUp();
        }

        return view().requests()
                .get(id)
                .orElseThrow(() -> FaultException.notFound(Fault.Topic.REQUEST, Long.toString(id)))
                .map(decryption);
    }

    /** Waits until this node has applied all commands that were acknowledged before the call. */
    void catchUp() {
        await(commands.log().barrier(Deadline.OPERATOR));
    }

    /** Appends a command and waits for its outcome. */
    ReviewOutcome append(Caller caller, ReviewCommand command) {
        return (ReviewOutcome) await(commands.append(caller, command));
    }

    AuditStamp stamp(Caller caller) {
        return new AuditStamp(caller.author(caller.user()), runtime.millis());
    }
}
