package dev.pharos.server.bootstrap.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.review.ChangePlanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SetAsideFolderTest {
    private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");

    @TempDir private Path path;

    @Test
    void writesAnExportFileForEachNamespace() throws IOException {
        Path folder = new SetAsideFolder(path).add(views("../dev"), NOW);
        try (ZipFile zip = new ZipFile(folder.resolve("..%2Fdev.zip").toFile())) {
            assertThat(zip.getInputStream(zip.getEntry("g/a.yaml"))).hasContent("a: 1");
            assertThat(zip.getEntry(".metadata.yml")).isNotNull();
        }
    }

    @Test
    void splitsWhatOneImportCouldNotHoldAndKeepsGrayReleasesOutOfZipFiles() throws IOException {
        Configuration any = views("dev").getFirst().formal().orElseThrow();
        List<ConfigView> views = new ArrayList<>();
        for (int i = 0; i <= ChangePlanner.CHANGES_MAX; i++) {
            ConfigKey key = new ConfigKey(any.key().namespace(), "g", "c" + i);
            views.add(
                    new ConfigView(
                            key,
                            Optional.of(
                                    new Configuration(
                                            key,
                                            i,
                                            any.content(),
                                            any.metadata(),
                                            any.created(),
                                            any.modified())),
                            List.of(),
                            1));
        }
        GrayRelease gray =
                new GrayRelease(
                        new GrayRelease.TagRule("blue"),
                        7,
                        any.content(),
                        "",
                        any.created(),
                        any.modified());
        views.add(new ConfigView(any.key(), Optional.empty(), List.of(gray), 1));

        Path folder = new SetAsideFolder(path).add(views, NOW);

        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("dev.zip", "dev+2.zip", "dev+3.zip", "gray");
        assertThat(folder.resolve("gray/7.txt")).hasContent("a: 1");
        assertThat(folder.resolve("gray/index.txt"))
                .hasContent("7.txt: gray release of dev/g/a.yaml for the tag blue");
    }

    @Test
    void namesThePercentageAndTheDataKeyOfAGrayRelease() throws IOException {
        Configuration any = views("dev").getFirst().formal().orElseThrow();
        GrayRelease gray =
                new GrayRelease(
                        new GrayRelease.AddressRule("10.0.0.7,30%"),
                        7,
                        ConfigContent.of("secret", "text", "key1"),
                        "",
                        any.created(),
                        any.modified());
        ConfigView view = new ConfigView(any.key(), Optional.empty(), List.of(gray), 1);

        Path folder = new SetAsideFolder(path).add(List.of(view), NOW);

        assertThat(folder.resolve("gray/index.txt"))
                .content()
                .contains("--address 10.0.0.7 --percent 30", "encryptedDataKey key1");
    }

    @Test
    void deletesFoldersAfterThirtyDays() throws IOException {
        SetAsideFolder aside = new SetAsideFolder(path);
        Path first = aside.add(views("dev"), NOW);
        Path second = aside.add(views("dev"), NOW.plus(Duration.ofDays(2)));
        Path ofOperator = Files.createDirectory(path.resolve("1 kept"));
        aside.add(views("dev"), NOW.plus(Duration.ofDays(31)));
        assertThat(first).doesNotExist();
        assertThat(second).exists();
        assertThat(ofOperator).exists();
    }

    private static List<ConfigView> views(String namespace) {
        ConfigKey key = new ConfigKey(new Namespace(namespace), "g", "a.yaml");
        Configuration.AuditStamp stamp = new Configuration.AuditStamp(new Author("ann", ""), 1);
        Configuration config =
                new Configuration(
                        key,
                        1,
                        ConfigContent.of("a: 1", "yaml", ""),
                        ConfigMetadata.NONE,
                        stamp,
                        stamp);
        return List.of(new ConfigView(key, Optional.of(config), List.of(), 1));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void keepsOtherUsersOut() throws IOException {
        Path setAside = path.resolve("set-aside");
        var _ = new SetAsideFolder(setAside).add(views("dev"), NOW);
        assertThat(Files.getPosixFilePermissions(setAside))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
}
