package dev.pharos.server.api.node;

import static dev.pharos.server.api.endpoint.Access.LOCAL_ADMIN;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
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
 * Backups, and decisions about a database that has lost configurations. Nacos has neither. Scripts
 * without a login take backups; only an administrator gets the accounts with one.
 *
 * @param database absent without MySQL storage
 * @param tasks runs work that may block
 */
public record BackupEndpoints(
        BackupSource backups, Optional<DatabaseControl> database, Executor tasks)
        implements Endpoints {
    private static final String LOST_FOR_GOOD =
            "or, if they are lost for good, stop this node and run pharos backup again: it then"
                    + " reads the data folder";

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(LOCAL_ADMIN, "Returns a backup, for pharos backup")
                        .at("/v1/pharos/backup")
                        .async(this::backup),
                post(LOCAL_ADMIN, "Writes the configurations of this node back to the database")
                        .at("/v1/pharos/database/write-back")
                        .blocking(_ -> writeBack()),
                post(LOCAL_ADMIN, "Accepts that the database has lost configurations")
                        .at("/v1/pharos/database/accept-loss")
                        .blocking(_ -> acceptLoss()));
    }

    private CompletionStage<HttpResponse> backup(Request request) {
        return backups.take()
                .exceptionallyCompose(BackupEndpoints::refused)
                .thenApply(
                        backup ->
                                HttpResponse.of(
                                        "application/octet-stream",
                                        stream(backup, request.call())));
    }

    /**
     * Adds a remedy to the refusal: without a majority no node knows the newest state, but the data
     * of this node can still be saved.
     */
    private static CompletionStage<BackupSource.Backup> refused(Throwable failure) {
        Throwable refusal = failure;
        if (StageFailures.fault(failure).orElse(null) instanceof Fault.NoLeader none) {
            String remedy = none.remedy() + "; " + LOST_FOR_GOOD;
            refusal = new FaultException(new Fault.NoLeader(none.cause(), remedy));
        }
        return CompletableFuture.failedStage(refusal);
    }

    private WrittenBody stream(BackupSource.Backup backup, HttpCall call) {
        boolean hasAccounts = !call.user().isEmpty();
        return WrittenBody.start(
                call,
                tasks,
                out -> {
                    try (backup) {
                        if (hasAccounts) {
                            backup.writeTo(out);
                        } else {
                            backup.writeWithoutAccountsTo(out);
                        }
                    }
                });
    }

    private HttpResponse writeBack() {
        int changes = control().writeBack();
        return Results.object(json -> json.number("changes", changes));
    }

    private HttpResponse acceptLoss() {
        control().acceptLoss();
        return Results.flag(true);
    }

    private DatabaseControl control() {
        String reason = "this node keeps its configurations in its data folder";
        return database.orElseThrow(
                () -> FaultException.failedPrecondition("database", "recovery", reason));
    }
}
