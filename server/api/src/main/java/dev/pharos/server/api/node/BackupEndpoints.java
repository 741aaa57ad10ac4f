package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.ALWAYS_ADMIN;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.WrittenBody;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.BackupSource;
import dev.pharos.server.spi.store.DatabaseControl;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Takes backups, and handles the recovery after the database has lost configurations. Nacos has no
 * such endpoints.
 *
 * @param database the recovery operations for the database, or empty if the node has no database
 * @param onStored records that a caller has stored a backup, and may block
 * @param onWrittenBack runs after a write-back, and may block
 * @param tasks the executor for work that may block
 */
public record BackupEndpoints(
        BackupSource backups,
        Optional<DatabaseControl> database,
        Runnable onStored,
        Runnable onWrittenBack,
        Executor tasks)
        implements Endpoints {
    private static final Phrase LOST_FOR_GOOD =
            new Phrase(
                    "if the other nodes are permanently lost, run pharos cluster"
                            + " recover first. Or stop this node and run pharos backup again,"
                            + " which then reads the data folder");

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(
                                ALWAYS_ADMIN,
                                "Downloads a backup. The command pharos backup uses this endpoint")
                        .at("/v1/pharos/backup")
                        .async(this::backup),
                post(
                                ALWAYS_ADMIN,
                                "Records that a downloaded backup has been checked and stored."
                                        + " This sets the metric for the time of the last backup")
                        .at("/v1/pharos/backup/stored")
                        .blocking(_ -> stored()),
                post(
                                ALWAYS_ADMIN,
                                "Writes this node's copy of the configurations back to the"
                                        + " database. Use it after the database has lost"
                                        + " configurations")
                        .at("/v1/pharos/database/write-back")
                        .blocking(_ -> writeBack()),
                post(
                                ALWAYS_ADMIN,
                                "Accepts that the database has lost configurations. The node then"
                                        + " serves what the database contains now")
                        .at("/v1/pharos/database/accept-loss")
                        .blocking(_ -> acceptLoss()));
    }

    private CompletionStage<HttpResponse> backup(Request request) {
        return backups.take()
                .exceptionallyCompose(BackupEndpoints::refused)
                .thenApply(backup -> stream(backup, request.call()))
                .thenApply(body -> HttpResponse.of("application/octet-stream", body));
    }

    /**
     * Adds advice to the "no leader" error of a backup. A backup is refused while the cluster has
     * no leader, because this node cannot be sure that it has the newest data. The advice tells the
     * operator how to back up this node's data folder instead.
     */
    private static CompletionStage<BackupSource.Backup> refused(Throwable failure) {
        Throwable refusal = failure;
        if (StageFailures.fault(failure).orElse(null) instanceof Fault.NoLeader none) {
            Phrase remedy = Phrase.clauses(List.of(none.remedy(), LOST_FOR_GOOD));
            refusal = new FaultException(new Fault.NoLeader(none.cause(), remedy));
        }
        return CompletableFuture.failedStage(refusal);
    }

    private WrittenBody stream(BackupSource.Backup backup, HttpCall call) {
        return WrittenBody.start(
                call,
                tasks,
                out -> {
                    try (backup) {
                        backup.writeTo(out);
                    }
                });
    }

    private HttpResponse stored() {
        onStored.run();
        return Results.flag(true);
    }

    private HttpResponse writeBack() {
        DatabaseControl.WrittenBack result = control().writeBack();
        try {
            onWrittenBack.run();
        } catch (FaultException e) {
            throw FaultException.unavailable(
                    new Phrase(
                                    "the configurations were written back, but the history may"
                                            + " contain secrets in clear text: {reason}")
                            .with("reason", e.phrase()),
                    new Phrase(
                            "run `pharos encryption start` when the cluster has a leader. Also"
                                    + " check the items that the node's log names with"
                                    + " \"only the database had\""));
        }
        return Results.object(
                json ->
                        json.number("changes", result.changes())
                                .phrases("unexplained", result.unexplained()));
    }

    private HttpResponse acceptLoss() {
        control().acceptLoss();
        return Results.flag(true);
    }

    private DatabaseControl control() {
        Phrase reason =
                new Phrase(
                        "not possible, because this node stores its configurations in its data"
                                + " folder and has no database");
        return database.orElseThrow(
                () ->
                        FaultException.failedPrecondition(
                                new Phrase("database"), new Phrase("recovery"), reason));
    }
}
