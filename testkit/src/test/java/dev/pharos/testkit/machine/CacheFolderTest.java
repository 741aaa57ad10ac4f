package dev.pharos.testkit.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CacheFolderTest {
    @TempDir private Path folder;

    @Test
    void repeatsTheWorkOnlyForAnotherKey() throws IOException {
        assertThat(update("a", "first")).hasContent("first");
        assertThat(update("a", "second")).hasContent("first");
        assertThat(update("b", "third")).hasContent("third");
    }

    @Test
    void repeatsWorkThatHasFailed() throws IOException {
        assertThatIOException()
                .isThrownBy(
                        () ->
                                CacheFolder.update(
                                        folder,
                                        "a",
                                        () -> Files.delete(folder.resolve("missing"))));
        assertThat(update("a", "second")).hasContent("second");
    }

    private Path update(String key, String content) throws IOException {
        Path file = folder.resolve("result");
        CacheFolder.update(folder, key, () -> Files.writeString(file, content));
        return file;
    }
}
