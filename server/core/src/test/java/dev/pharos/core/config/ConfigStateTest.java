package dev.pharos.core.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigCommand.CreateNamespace;
import dev.pharos.core.config.ConfigCommand.Expected;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigCommand.Remove;
import dev.pharos.core.config.ConfigCommand.RemoveGray;
import dev.pharos.core.config.HistoryRow.Operation;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Namespace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConfigStateTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "g", "app.yaml");
    private static final Author ANN = new Author("ann", "10.0.0.1");

    private final ConfigState state = new ConfigState();
    private long now;

    @Test
    void returnsPublishedContentWithItsMd5() {
        publish("hello");
        ConfigView.SelectedVersion selectedVersion =
                select(ConfigReader.at("10.0.0.9")).orElseThrow();
        assertThat(selectedVersion.content().text()).isEqualTo("hello");
        assertThat(selectedVersion.content().md5()).isEqualTo("5d41402abc4b2a76b9719d911017c592");
        assertThat(state.drainChanged()).containsExactly(KEY);
    }

    @Test
    void compareAndSetFailsWhenTheContentHasChanged() {
        publish("one");
        String one = ConfigContent.of("one", "text", "").md5();
        assertThat(publishIf("two", one)).isInstanceOf(ConfigOutcome.Done.class);
        assertThat(publishIf("three", one))
                .isInstanceOfSatisfying(
                        ConfigOutcome.Refused.class,
                        refused ->
                                assertThat(refused.fault())
                                        .isEqualTo(
                                                new Fault.Conflict(
                                                        KEY,
                                                        one,
                                                        ConfigContent.of("two", "text", "")
                                                                .md5())));
        assertThat(select(ConfigReader.at("")).orElseThrow().content().text()).isEqualTo("two");
    }

    @Test
    void compareAndSetOfAbsentConfigurationCreatesIt() {
        assertThat(publishIf("one", "0".repeat(32))).isInstanceOf(ConfigOutcome.Done.class);
    }

    @Test
    void strictCompareAndSetFailsForAbsentConfiguration() {
        Expected one = new Expected(ConfigContent.of("one", "text", "").md5(), true);
        assertThat(publishIf("two", one)).isInstanceOf(ConfigOutcome.Refused.class);
        assertThat(state.view(KEY)).isEmpty();
        assertThat(publishIf("one", Expected.NOTHING)).isInstanceOf(ConfigOutcome.Done.class);
        assertThat(publishIf("two", Expected.NOTHING)).isInstanceOf(ConfigOutcome.Refused.class);
        assertThat(publishIf("two", one)).isInstanceOf(ConfigOutcome.Done.class);
    }

    @Test
    void publishKeepsAppAndTagsAndClearsOtherAbsentMetadata() {
        ConfigMetadata all =
                new ConfigMetadata(
                        Optional.of("shop"),
                        Optional.of(List.of("a")),
                        Optional.of("d"),
                        Optional.of("u"),
                        Optional.of("e"),
                        Optional.of("s"));
        publish("one", all, Optional.empty());
        publish("two");
        ConfigMetadata now = view().formal().orElseThrow().metadata();
        assertThat(now.app()).contains("shop");
        assertThat(now.tags()).contains(List.of("a"));
        assertThat(now.desc().or(now::use).or(now::effect).or(now::schema)).isEmpty();
    }

    @Test
    void unknownTypeBecomesText() {
        assertThat(ConfigContent.of("x", "json", "").type()).isEqualTo("json");
        assertThat(ConfigContent.of("x", "JSON", "").type()).isEqualTo("text");
        assertThat(ConfigContent.of("x", "", "").type()).isEqualTo("text");
    }

    @Test
    void addressRuleWinsOverTagRuleAndTagRuleOverFormalVersion() {
        publish("formal");
        publish("tagged", ConfigMetadata.NONE, Optional.of(new GrayRelease.TagRule("t1")));
        publish(
                "beta",
                ConfigMetadata.NONE,
                Optional.of(new GrayRelease.AddressRule("10.0.0.1,10.0.0.2")));
        Optional<String> t1 = Optional.of("t1");
        assertThat(text(new ConfigReader("10.0.0.2", t1, false))).contains("beta");
        assertThat(text(new ConfigReader("10.0.0.3", t1, true))).contains("tagged");
        assertThat(text(new ConfigReader("10.0.0.3", Optional.of("t2"), false))).contains("formal");
        assertThat(text(new ConfigReader("10.0.0.3", Optional.of("t2"), true))).isEmpty();
        assertThat(text(ConfigReader.at("10.0.0.3"))).contains("formal");
    }

    @Test
    void removingTheFormalVersionKeepsGrayVersions() {
        publish("formal");
        publish("tagged", ConfigMetadata.NONE, Optional.of(new GrayRelease.TagRule("t1")));
        state.apply(new Remove(KEY, ANN, ++now));
        assertThat(text(ConfigReader.at(""))).isEmpty();
        assertThat(text(new ConfigReader("", Optional.of("t1"), true))).contains("tagged");
        state.apply(new RemoveGray(KEY, GrayRelease.TagRule.nameOf("t1"), ANN, ++now));
        assertThat(state.view(KEY)).isEmpty();
        assertThat(state.apply(new RemoveGray(KEY, "tag_t1", ANN, ++now)))
                .isInstanceOf(ConfigOutcome.Refused.class);
    }

    @Test
    void historyRecordsTheContentThatARollbackRestores() {
        publish("one");
        publish("two");
        publish("three");
        state.apply(new Remove(KEY, ANN, ++now));
        assertThat(state.history(KEY))
                .extracting(HistoryRow::operation)
                .containsExactly(
                        Operation.DELETE, Operation.UPDATE, Operation.UPDATE, Operation.INSERT);
        List<HistoryRow.RowWithBody> recorded = state.drainHistoryChange().added();
        assertThat(recorded)
                .extracting(withBody -> withBody.body().content().text())
                .containsExactly("one", "one", "two", "three");
        assertThat(state.history(KEY).reversed())
                .isEqualTo(recorded.stream().map(HistoryRow.RowWithBody::row).toList());
        assertThat(state.drainHistoryChange().isEmpty()).isTrue();
    }

    @Test
    void purgeRemovesOldRowsAndThoseBeyondTheMaximum() {
        for (int i = 0; i < 10; i++) {
            publish("v" + i);
        }
        state.apply(new PurgeHistory(4, 100, ++now));
        assertThat(state.history(KEY)).hasSize(7);
        state.apply(new PurgeHistory(0, 3, ++now));
        assertThat(state.history(KEY)).hasSize(3);
        state.apply(new PurgeHistory(1_000, 3, ++now));
        assertThat(state.history(KEY)).isEmpty();
        assertThat(text(ConfigReader.at(""))).contains("v9");
    }

    @Test
    void refusedCommandsDoNotRaiseTheRevision() {
        publish("one");
        long first = view().revision();
        publishIf("two", "not the md5");
        assertThat(view().revision()).isEqualTo(first);
        publish("two");
        assertThat(view().revision()).isEqualTo(first + 1);
    }

    @Test
    void refusesToCreateAnExistingNamespace() {
        Namespace dev = new Namespace("dev");
        assertThat(state.apply(new CreateNamespace(dev, "dev", "", 1)))
                .isInstanceOf(ConfigOutcome.Done.class);
        assertThat(state.apply(new CreateNamespace(dev, "dev", "", 2)))
                .isInstanceOf(ConfigOutcome.Refused.class);
        assertThat(state.namespaces())
                .extracting(NamespaceDefinition::namespace)
                .containsExactly(dev);
    }

    private void publish(String text) {
        publish(text, ConfigMetadata.NONE, Optional.empty());
    }

    private void publish(String text, ConfigMetadata metadata, Optional<GrayRelease.Rule> gray) {
        state.apply(
                new Publish(
                        KEY,
                        ConfigContent.of(text, "text", ""),
                        metadata,
                        gray,
                        Optional.empty(),
                        ANN,
                        ++now));
    }

    private ConfigOutcome publishIf(String text, String md5) {
        return publishIf(text, new Expected(md5, false));
    }

    private ConfigOutcome publishIf(String text, Expected expected) {
        return state.apply(
                new Publish(
                        KEY,
                        ConfigContent.of(text, "text", ""),
                        ConfigMetadata.NONE,
                        Optional.empty(),
                        Optional.of(expected),
                        ANN,
                        ++now));
    }

    private ConfigView view() {
        return state.view(KEY).orElseThrow();
    }

    private Optional<ConfigView.SelectedVersion> select(ConfigReader reader) {
        return state.view(KEY).flatMap(view -> view.select(reader));
    }

    private Optional<String> text(ConfigReader reader) {
        return select(reader).map(selectedVersion -> selectedVersion.content().text());
    }

    @Test
    void capacityUpdateKeepsAbsentFields() {
        Capacity.Scope group = new Capacity.Scope(Capacity.Kind.GROUP, "g");
        state.apply(new ConfigCommand.LimitCapacity(group, quota(5), 1));
        state.apply(
                new ConfigCommand.LimitCapacity(
                        group,
                        new Capacity.Update(
                                Optional.empty(),
                                Optional.of(7),
                                Optional.empty(),
                                Optional.empty()),
                        2));
        assertThat(state.capacities()).isEqualTo(Map.of(group, new Capacity(5, 7, 10_000, 1024)));
    }

    private static Capacity.Update quota(int quota) {
        return new Capacity.Update(
                Optional.of(quota), Optional.empty(), Optional.empty(), Optional.empty());
    }
}
