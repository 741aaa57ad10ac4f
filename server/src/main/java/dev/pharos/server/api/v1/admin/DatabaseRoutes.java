package dev.pharos.server.api.v1.admin;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.shared.Results;
import dev.pharos.server.spi.DatabaseControl;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * {@code /v1/pharos/database}: decisions about a database that has lost configurations. Like
 * backups, they are for callers on this machine.
 *
 * @param database absent without MySQL storage
 */
record DatabaseRoutes(Optional<DatabaseControl> database) {
    /** Returns the routes. {@code root} ends in {@code /v1/pharos}. */
    List<Route> routes(String root) {
        return List.of(
                Route.blocking("POST", root + "/database/write-back", this::writeBack),
                Route.blocking("POST", root + "/database/accept-loss", this::acceptLoss));
    }

    private CompletionStage<HttpResponse> writeBack(HttpCall call) {
        int changes = control(call).writeBack();
        return CompletableFuture.completedStage(
                Results.object(json -> json.number("changes", changes)));
    }

    private CompletionStage<HttpResponse> acceptLoss(HttpCall call) {
        control(call).acceptLoss();
        return CompletableFuture.completedStage(Results.flag(true));
    }

    private DatabaseControl control(HttpCall call) {
        if (!BackupV1.isOfThisMachine(call)) {
            throw new FaultException(
                    new Fault.Denied(
                            "recover", "the database from elsewhere than this node's machine"));
        }
        return database.orElseThrow(
                () ->
                        new FaultException(
                                new Fault.FailedPrecondition(
                                        "database",
                                        "recovery",
                                        "this node keeps its configurations in its data folder")));
    }
}
