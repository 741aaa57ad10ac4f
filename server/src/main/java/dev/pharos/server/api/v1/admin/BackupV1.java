package dev.pharos.server.api.v1.admin;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpCall;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.http.Router.Section;
import dev.pharos.server.api.http.WrittenBody;
import dev.pharos.server.spi.BackupSource;
import dev.pharos.server.spi.DatabaseControl;
import dev.pharos.server.spi.StageFailures;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * {@code /v1/pharos/backup}, which Nacos does not have. Scripts without a login take backups, so
 * only callers on this machine get one, and not those for whom a proxy on it calls. Only an
 * administrator gets the accounts with it.
 */
public final class BackupV1 {
    private static final String BYTES = "application/octet-stream";
    private static final List<String> OF_PROXIES =
            List.of("Forwarded", "X-Forwarded-For", "X-Real-IP", "Via");

    private static final String LOST_FOR_GOOD =
            "or, if they are lost for good, stop this node and run pharos backup again: it then"
                    + " reads the data folder";

    private final BackupSource backups;
    private final Executor tasks;

    private BackupV1(BackupSource backups, Executor tasks) {
        this.backups = backups;
        this.tasks = tasks;
    }

    /**
     * Returns the routes below {@code /v1/pharos}.
     *
     * @param database absent without MySQL storage
     * @param tasks runs work that may block
     * @param context path before {@code /v1}
     */
    public static Section section(
            BackupSource backups,
            Optional<DatabaseControl> database,
            Executor tasks,
            ErrorResponder errors,
            String context) {
        String base = context + "/v1/pharos";
        List<Route> routes = new ArrayList<>(new DatabaseRoutes(database).routes(base));
        routes.add(Route.prompt("POST", base + "/backup", new BackupV1(backups, tasks)::backup));
        return new Section(base, routes, errors);
    }

    private CompletionStage<HttpResponse> backup(HttpCall call) {
        if (!isOfThisMachine(call)) {
            throw new FaultException(
                    new Fault.Denied("back up", "this node from elsewhere than its own machine"));
        }
        return backups.take()
                .exceptionallyCompose(BackupV1::refused)
                .thenApply(backup -> HttpResponse.of(BYTES, stream(backup, call)));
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

    static boolean isOfThisMachine(HttpCall call) {
        return isOfThisMachine(call.remote().getAddress())
                && OF_PROXIES.stream().allMatch(name -> call.header(name).isEmpty());
    }

    /** A caller that connects to an address of its own machine has that address itself. */
    private static boolean isOfThisMachine(InetAddress caller) {
        try {
            return caller.isLoopbackAddress() || NetworkInterface.getByInetAddress(caller) != null;
        } catch (SocketException _) {
            return false;
        }
    }
}
