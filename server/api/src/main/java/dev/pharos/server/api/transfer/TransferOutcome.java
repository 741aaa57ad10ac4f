package dev.pharos.server.api.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.json.Messages;
import dev.pharos.server.api.json.ResultCode;
import dev.pharos.server.api.response.ConfigResponses;
import dev.pharos.server.api.response.Results;
import dev.pharos.server.service.config.transfer.ConfigImportService.NotStored;
import dev.pharos.server.service.config.transfer.ConfigImportService.Report;
import java.util.List;
import java.util.Optional;

/**
 * The result of importing or cloning configurations. The field {@code data} of the response has the
 * same format in all APIs.
 */
public record TransferOutcome(Optional<Refusal> refusal, ImportResult data) {
    /**
     * The counts and the reasons of an import. Empty lists are left out.
     *
     * @param succCount the number of stored configurations. Absent if the request has no file.
     * @param skipCount absent if the whole file was refused
     * @param grayData the gray releases that were left out
     */
    public record ImportResult(
            Optional<Integer> succCount,
            Optional<Integer> skipCount,
            @JsonInclude(Include.NON_EMPTY) List<NotStored> failData,
            @JsonInclude(Include.NON_EMPTY) List<NotStored> skipData,
            @JsonUnwrapped ImportRemarks remarks,
            @JsonInclude(Include.NON_EMPTY) List<NotStored> grayData) {}

    /** The reason why a whole import or clone was refused. */
    public enum Refusal {
        NAMESPACE_UNKNOWN(
                ResultCode.NAMESPACE_NOT_FOUND,
                100_001,
                new Phrase("the target namespace does not exist")),
        NO_FILE(ResultCode.IMPORT_EMPTY, 100_005, new Phrase("the request has no file")),
        NO_ZIP(ResultCode.IMPORT_EMPTY, 100_005, new Phrase("the file is not a zip file")),
        EMPTY(ResultCode.IMPORT_EMPTY, 100_005, new Phrase("no configuration was found")),
        NOTHING_SELECTED(
                ResultCode.NOTHING_SELECTED, 100_006, new Phrase("no configuration is selected"));

        private final ResultCode code;
        private final int codeV1;

        @SuppressWarnings("ImmutableEnumChecker") // A Phrase is immutable.
        private final Phrase message;

        Refusal(ResultCode code, int codeV1, Phrase message) {
            this.code = code;
            this.codeV1 = codeV1;
            this.message = message;
        }

        ResultCode code() {
            return code;
        }

        Phrase phrase() {
            return message;
        }
    }

    static TransferOutcome of(
            Optional<Refusal> refusal,
            Report report,
            List<FileRemark> remarks,
            List<GrayName> leftOut) {
        boolean hasFile = !refusal.equals(Optional.of(Refusal.NO_FILE));
        return new TransferOutcome(
                refusal,
                new ImportResult(
                        Optional.of(report.stored()).filter(_ -> hasFile),
                        Optional.of(report.skipped().size()).filter(_ -> refusal.isEmpty()),
                        report.failed(),
                        report.skipped(),
                        ImportRemarks.of(remarks),
                        leftOut.stream().map(TransferOutcome::notStored).toList()));
    }

    /** Returns the outcome of a refused import or clone, with remarks about its files or ids. */
    static TransferOutcome refused(Refusal refusal, List<FileRemark> remarks) {
        return of(Optional.of(refusal), Report.EMPTY, remarks, List.of());
    }

    private static NotStored notStored(GrayName gray) {
        Phrase reason =
                new Phrase("its gray release {name} was left out").with("name", gray.name());
        return new NotStored(gray.dataId(), gray.group(), reason);
    }

    /**
     * Returns {@code success} if everything was stored. Otherwise, returns a message that says how
     * many configurations were stored.
     */
    private String message(String success) {
        int others =
                data.failData().size()
                        + data.skipData().size()
                        + data.remarks().unrecognizedCount();
        return others == 0
                ? success
                : data.succCount().orElse(0)
                        + " stored, "
                        + others
                        + " not stored; the response lists the reasons in its field 'data'";
    }

    /** Returns the response for API v3. A refusal also has status 200, as in Nacos. */
    public HttpResponse response(boolean withChinese) {
        ResultCode code = refusal.map(one -> one.code).orElse(ResultCode.SUCCESS);
        String message = refusal.isPresent() ? code.message() : message(code.message());
        Object shown = withChinese ? data : inEnglish();
        return Results.of(200, code, message, json -> json.message("data", shown));
    }

    /**
     * Returns the response for API v1. Consoles choose the message that they show by the field
     * {@code code} of this response.
     */
    HttpResponse responseV1(String success) {
        int code = refusal.map(one -> one.codeV1).orElse(200);
        String message =
                refusal.map(one -> one.message.english()).orElseGet(() -> message(success));
        return ConfigResponses.result(
                200, code, message, json -> json.message("data", inEnglish()));
    }

    /** Returns the data without its translations, which Nacos' routes send only on request. */
    private JsonNode inEnglish() {
        JsonNode tree = Messages.mapper().valueToTree(data);
        List<String> fields =
                Language.translations().stream().map(one -> one.field("reason")).toList();
        tree.findParents("reason").forEach(one -> ((ObjectNode) one).remove(fields));
        return tree;
    }
}
