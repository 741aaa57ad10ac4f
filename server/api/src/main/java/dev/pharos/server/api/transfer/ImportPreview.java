package dev.pharos.server.api.transfer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.api.transfer.TransferOutcome.Refusal;
import dev.pharos.server.service.config.edit.ProposedEdit;
import dev.pharos.server.service.config.transfer.ConfigImportService.Plan;
import dev.pharos.server.service.config.transfer.ImportStep;
import dev.pharos.server.service.config.transfer.ImportStep.Action;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the import of an archive would do. If the whole file would be refused, the code of the
 * response is not 0, and its message gives the reason.
 *
 * @param counts the number of items with each action
 * @param digest send this value as expectedDigest. The import then writes exactly this preview, or
 *     fails if anything has changed.
 * @param refusal why the whole file would be refused
 */
public record ImportPreview(
        EnumMap<Action, Long> counts,
        List<ImportStep> items,
        Optional<String> digest,
        @JsonIgnore Supplier<Map<ConfigKey, ExpectedVersion>> seen,
        @JsonIgnore Optional<Refusal> cause,
        Optional<Phrase> refusal,
        @JsonUnwrapped ImportRemarks remarks) {
    static ImportPreview of(Optional<Refusal> refusal, Plan plan, List<FileRemark> remarks) {
        List<ImportStep> steps = plan.steps();
        EnumMap<Action, Long> counts = new EnumMap<>(Action.class);
        for (Action action : Action.values()) {
            counts.put(action, steps.stream().filter(one -> one.action() == action).count());
        }

        return new ImportPreview(
                counts,
                steps,
                Optional.of(plan.digest()),
                plan::seen,
                refusal,
                refusal.map(Refusal::phrase),
                ImportRemarks.of(remarks));
    }

    static ImportPreview refused(Refusal refusal, List<FileRemark> remarks) {
        return of(Optional.of(refusal), Plan.EMPTY, remarks);
    }

    public long count(Action action) {
        return counts.getOrDefault(action, 0L);
    }

    /**
     * Returns one edit for each configuration that the import would create or overwrite.
     *
     * <p>Throws {@code FailedPrecondition} if the import would refuse the archive, refuse any
     * configuration, or abort.
     */
    public List<ProposedEdit> edits() {
        if (refusal.isPresent()) {
            throw refused(new Phrase("import"), new Phrase("of the file"), refusal.get());
        }
        for (ImportStep step : items) {
            if (step.action() == Action.REFUSE || step.action() == Action.STOP) {
                throw refused(
                        new Phrase("import of"),
                        step.name().toString(),
                        step.reason().orElseThrow());
            }
        }
        return items.stream().<ProposedEdit>flatMap(step -> step.edit().stream()).toList();
    }

    private static FaultException refused(Phrase kind, Object name, Phrase reason) {
        return FaultException.failedPrecondition(Fault.Topic.REQUEST, kind, name, reason);
    }

    /**
     * Returns the preview as an HTTP response. If the archive is refused, the response has status
     * 200 and an error code, as in a real import.
     */
    public HttpResponse response() {
        ResultCode code = cause.map(Refusal::code).orElse(ResultCode.SUCCESS);
        String message = refusal.map(Phrase::english).orElse(code.message());
        return Results.of(200, code, message, json -> json.message("data", this));
    }
}
