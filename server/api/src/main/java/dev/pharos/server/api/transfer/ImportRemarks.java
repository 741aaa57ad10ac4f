package dev.pharos.server.api.transfer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.pharos.server.api.transfer.FileRemark.Kind;
import java.util.List;

/**
 * The files of an archive that are not imported as they are. Empty lists are left out.
 *
 * @param unrecognizedData the files that cannot be imported
 * @param ignoredData the files that an operating system or an editor has added
 * @param convertedData the files that are accepted with a change, such as another encoding
 */
public record ImportRemarks(
        @JsonInclude(Include.NON_DEFAULT) int unrecognizedCount,
        @JsonInclude(Include.NON_EMPTY) List<FileRemark> unrecognizedData,
        @JsonInclude(Include.NON_EMPTY) List<FileRemark> ignoredData,
        @JsonInclude(Include.NON_EMPTY) List<FileRemark> convertedData) {
    static ImportRemarks of(List<FileRemark> all) {
        List<FileRemark> unrecognized = of(all, Kind.UNRECOGNIZED);
        return new ImportRemarks(
                unrecognized.size(), unrecognized, of(all, Kind.IGNORED), of(all, Kind.CONVERTED));
    }

    private static List<FileRemark> of(List<FileRemark> all, Kind kind) {
        return all.stream().filter(remark -> remark.kind() == kind).toList();
    }
}
