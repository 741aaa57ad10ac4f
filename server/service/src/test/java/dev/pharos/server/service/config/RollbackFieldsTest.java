package dev.pharos.server.service.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.service.config.edit.ConfigEdit.Patch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The fields that a rollback writes. */
final class RollbackFieldsTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "G", "a");
    private static final ConfigContent OLD = ConfigContent.of("old", "yaml", "data key");
    private static final ConfigContent NEW = ConfigContent.of("new", "json", "");
    private static final Patch NOTHING_GIVEN = given(Optional.empty(), ConfigMetadata.NONE);

    @Test
    void writesEachFieldThatDiffers() {
        Patch patch = rollback(metadata("old"), true, NEW, metadata("new")).complete(NOTHING_GIVEN);

        assertThat(List.of(patch.text(), patch.type(), patch.encryptedKey()))
                .containsExactly(Optional.of("old"), Optional.of("yaml"), Optional.of("data key"));
        assertThat(patch.metadata()).isEqualTo(shown("old", List.of("old"), "old"));
    }

    @Test
    void omitsTheFieldsThatAreEqual() {
        Patch patch = rollback(metadata("old"), true, OLD, metadata("old")).complete(NOTHING_GIVEN);

        assertThat(patch.text()).isEmpty();
        assertThat(patch.metadata()).isEqualTo(ConfigMetadata.NONE);
    }

    @Test
    void emptiesAFieldOnlyIfTheHistoryRecordsIt() {
        Patch recorded =
                rollback(ConfigMetadata.NONE, true, NEW, metadata("new")).complete(NOTHING_GIVEN);
        Patch unrecorded =
                rollback(ConfigMetadata.NONE, false, NEW, metadata("new")).complete(NOTHING_GIVEN);

        assertThat(recorded.metadata()).isEqualTo(shown("", List.of(), ""));
        assertThat(unrecorded.metadata()).isEqualTo(ConfigMetadata.NONE);
        assertThat(unrecorded.type()).isEmpty();
    }

    @Test
    void aGivenContentWinsAndGetsNoDataKey() {
        Patch given = given(Optional.of("mine"), metadata("mine"));

        Patch patch = rollback(metadata("old"), true, NEW, metadata("new")).complete(given);

        assertThat(patch.text()).contains("mine");
        assertThat(patch.encryptedKey()).isEmpty();
        assertThat(patch.metadata()).isEqualTo(metadata("mine"));
    }

    @Test
    void aDeletedConfigurationGetsAllFieldsBack() {
        var former = new HistoryRow.Body(KEY, OLD, metadata("old"), false);

        Patch patch = new Rollback(former, Optional.empty()).complete(NOTHING_GIVEN);

        assertThat(patch.type()).contains("yaml");
        assertThat(patch.metadata()).isEqualTo(metadata("old"));
    }

    private static Rollback rollback(
            ConfigMetadata former, boolean isRecorded, ConfigContent content, ConfigMetadata now) {
        var stamp = new Configuration.AuditStamp(new Author("ann", ""), 1);
        return new Rollback(
                new HistoryRow.Body(KEY, OLD, former, isRecorded),
                Optional.of(new Configuration(KEY, 1, content, now, stamp, stamp)));
    }

    private static Patch given(Optional<String> text, ConfigMetadata metadata) {
        return new Patch(KEY, text, Optional.empty(), Optional.empty(), metadata, Optional.empty());
    }

    private static ConfigMetadata metadata(String text) {
        Optional<String> value = Optional.of(text);
        return new ConfigMetadata(value, Optional.of(List.of(text)), value, value, value, value);
    }

    private static ConfigMetadata shown(String app, List<String> tags, String desc) {
        return ConfigMetadata.of(Optional.of(app), Optional.of(tags), Optional.of(desc));
    }
}
