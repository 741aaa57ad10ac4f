package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.VersionDigests.EXPECTED;
import static dev.pharos.server.api.transfer.TransferEndpoints.ARCHIVE;
import static dev.pharos.server.api.transfer.TransferEndpoints.TARGET;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoint.Form;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.response.ApiErrors;
import dev.pharos.server.api.transfer.ConfigTransfers;
import dev.pharos.server.api.transfer.ImportPreview;
import dev.pharos.server.service.config.transfer.ConfigImportService.Target;
import dev.pharos.server.spi.Caller;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Previews the import of an archive, or imports the archive and streams the progress. */
public final class ImportEndpoint implements Endpoints {
    private static final Logger LOG = LoggerFactory.getLogger(ImportEndpoint.class);
    private final ConfigTransfers transfers;
    private final Executor tasks;

    /** Allows only one import at a time, because each import keeps its archive in memory. */
    private final Semaphore importing = new Semaphore(1);

    /**
     * Creates the endpoint.
     *
     * @param tasks the executor for work that may block
     */
    public ImportEndpoint(ConfigTransfers transfers, Executor tasks) {
        this.transfers = transfers;
        this.tasks = tasks;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                post(USER, "Imports a zip file, and streams the progress as server-sent events")
                        .at("/v3/console/ops/config/import")
                        .takes(TARGET, ARCHIVE, EXPECTED)
                        .returns(Form.EVENTS, ImportEvent.class)
                        .immediate(this::start),
                post(USER, "Previews the import of a zip file, without changing anything")
                        .atOps("/config/import/preview")
                        .takes(TARGET, ARCHIVE)
                        .returns(Form.ONE, ImportPreview.class)
                        .blocking(this::preview));
    }

    private HttpResponse preview(Request r) {
        return transfers.preview(r.get(ARCHIVE), r.caller(), r.get(TARGET)).response();
    }

    private HttpResponse start(Request request) {
        Caller caller = request.caller();
        if (!importing.tryAcquire()) {
            throw FaultException.unavailable(
                    new Phrase("another import is in progress on this node"),
                    new Phrase("try again when that import has finished"));
        }
        ImportStream stream = new ImportStream();
        tasks.execute(
                () -> {
                    HttpResponse result = run(request, caller, stream);
                    importing.release();
                    stream.finish(new String(result.body(), UTF_8));
                });
        return ChangeStreams.response(stream);
    }

    private HttpResponse run(Request request, Caller caller, ImportStream stream) {
        Target target = request.get(TARGET);
        try {
            return transfers
                    .importArchive(request.get(ARCHIVE), caller, target, stream)
                    .response(true);
        } catch (FaultException e) {
            return ApiErrors.ENVELOPE.response(request.call(), e);
        } catch (RuntimeException e) {
            LOG.error("import failed namespace={}", target.namespace(), e);
            return ApiErrors.ENVELOPE.response(request.call(), e);
        }
    }
}
