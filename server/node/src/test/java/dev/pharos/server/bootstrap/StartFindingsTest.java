package dev.pharos.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings.Finding;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StartFindingsTest {
    @TempDir private Path folder;

    @Test
    void blamesAFullDiskOnlyForALackOfSpace() {
        Optional<Finding> full = Optional.of(FindingKind.DISK_FULL.at(folder));
        IOException noSpace = new IOException("No space left on device");

        assertThat(StartFindings.ofFailure(noSpace, folder, full)).isEqualTo(full);
        assertThat(StartFindings.ofFailure(noSpace, folder, Optional.empty())).isEmpty();
        assertThat(StartFindings.ofFailure(new IOException("torn"), folder, full)).isEmpty();
    }

    @Test
    void blamesAnUnwritableFolderWhateverFailsInIt() throws IOException {
        Path data = Files.createFile(folder.resolve("data"));

        assertThat(
                        StartFindings.ofFailure(new IOException("no log folder"), data)
                                .map(Finding::name))
                .contains("folder-not-writable");
    }

    @Test
    void blamesTheFolderOnlyForItsOwnFiles() throws IOException {
        String own = folder.toRealPath().resolve("raft").toString();

        assertThat(
                        StartFindings.ofFailure(new AccessDeniedException(own), folder)
                                .map(Finding::name))
                .contains("folder-not-writable");
        assertThat(StartFindings.ofFailure(new AccessDeniedException("/logs"), folder)).isEmpty();
    }
}
