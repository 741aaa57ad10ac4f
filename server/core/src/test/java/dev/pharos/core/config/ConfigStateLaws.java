package dev.pharos.core.config;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.PurgeHistory;
import dev.pharos.core.config.ConfigCommand.Remove;
import dev.pharos.core.config.ConfigCommand.RemoveGray;
import dev.pharos.core.config.ConfigCommand.TrimHistory;
import dev.pharos.core.law.Seeds;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Properties of {@link ConfigState} under random commands; {@code -Dseed=} repeats a failure. */
final class ConfigStateLaws {
    private static final int COMMANDS = 50;
    private static final Author AUTHOR = new Author("", "10.0.0.1");

    @Test
    void applyIsDeterministic() {
        Seeds.each(
                random -> {
                    List<ConfigCommand> commands = commands(random);
                    assertThat(state(run(commands))).isEqualTo(state(run(commands)));
                });
    }

    @Test
    void onlyOneOfSeveralWritersWithTheSameExpectedMd5Succeeds() {
        Seeds.each(
                random -> {
                    ConfigState configState = run(commands(random));
                    ConfigKey key = key(random.nextInt(2));
                    configState.apply(publish(key, "base", Optional.empty(), Optional.empty()));
                    Optional<String> read =
                            Optional.of(
                                    configState
                                            .view(key)
                                            .orElseThrow()
                                            .select(ConfigReader.at(""))
                                            .map(selected -> selected.content().md5())
                                            .orElse(ConfigContent.NO_MD5));
                    int succeeded = 0;
                    for (int writer = 0; writer < 5; writer++) {
                        ConfigOutcome outcome =
                                configState.apply(
                                        publish(key, "w" + writer, Optional.empty(), read));
                        succeeded += outcome instanceof ConfigOutcome.Done ? 1 : 0;
                    }
                    assertThat(succeeded).isEqualTo(1);
                });
    }

    @Test
    void historyIsSortedByNumberNewestFirst() {
        Seeds.each(
                random -> {
                    ConfigState configState = run(commands(random));
                    for (int i = 0; i < 2; i++) {
                        List<Long> numbers =
                                configState.history(key(i)).stream()
                                        .map(HistoryRow::number)
                                        .toList();
                        assertThat(numbers).isSortedAccordingTo((a, b) -> Long.compare(b, a));
                        assertThat(numbers).doesNotHaveDuplicates();
                    }
                });
    }

    @Test
    void removedConfigurationsTakeNoMemory() {
        Seeds.each(
                random -> {
                    ConfigState configState = run(commands(random));
                    for (int i = 0; i < 2; i++) {
                        configState.apply(new Remove(key(i), AUTHOR, 0));
                        configState.apply(new RemoveGray(key(i), "tag_t", AUTHOR, 0));
                    }
                    assertThat(configState.bytes()).isZero();
                    assertThat(configState.historyBytes()).isPositive();
                    configState.apply(new PurgeHistory(Long.MAX_VALUE, 0, 0));
                    assertThat(configState.historyBytes()).isZero();
                    assertThat(configState.historySize()).isZero();
                });
    }

    @Test
    void trimmingRemovesTheOldestHistoryRowsOfAllConfigurations() {
        Seeds.each(
                random -> {
                    ConfigState configState = run(commands(random));
                    NavigableSet<Long> before = numbers(configState);
                    long kept = random.nextLong(configState.historyBytes() + 1);
                    long keptSize = random.nextLong(configState.historySize() + 1);
                    configState.apply(new TrimHistory(kept, keptSize, 0));
                    NavigableSet<Long> after = numbers(configState);
                    assertThat(configState.historyBytes()).isLessThanOrEqualTo(kept);
                    assertThat(configState.historySize()).isLessThanOrEqualTo(keptSize);
                    assertThat(after)
                            .isEqualTo(
                                    after.isEmpty() ? after : before.tailSet(after.first(), true));
                });
    }

    @Test
    void historySizeIsTheSumOfItsRows() {
        Seeds.each(
                random -> {
                    ConfigState configState = run(commands(random));
                    long sum = 0;
                    long size = 0;
                    for (int i = 0; i < 2; i++) {
                        sum +=
                                configState.history(key(i)).stream()
                                        .mapToLong(HistoryRow::bytes)
                                        .sum();
                        size +=
                                configState.history(key(i)).stream()
                                        .mapToLong(HistoryRow::size)
                                        .sum();
                    }
                    assertThat(configState.historyBytes()).isEqualTo(sum);
                    assertThat(configState.historySize()).isEqualTo(size);
                });
    }

    /** A store that keeps bodies from recorded to forgotten has exactly the bodies of all rows. */
    @Test
    void reportsEachHistoryBodyOnceAndItsRemoval() {
        Seeds.each(
                random -> {
                    ConfigState configState = new ConfigState();
                    SortedMap<Long, HistoryRow.Body> kept = new TreeMap<>();
                    for (ConfigCommand command : commands(random)) {
                        configState.apply(command);
                        if (random.nextBoolean()) {
                            keep(configState.drainHistoryChange(), kept);
                        }
                    }
                    keep(configState.drainHistoryChange(), kept);
                    assertThat(kept.keySet()).isEqualTo(numbers(configState));
                    for (int i = 0; i < 2; i++) {
                        for (HistoryRow row : configState.history(key(i))) {
                            HistoryRow.Body body = requireNonNull(kept.get(row.number()));
                            assertThat(body.key()).isEqualTo(row.key());
                            assertThat(body.content().md5()).isEqualTo(row.md5());
                            assertThat(body.size()).isEqualTo(row.size());
                        }
                    }
                });
    }

    private static void keep(
            ConfigState.HistoryChange change, SortedMap<Long, HistoryRow.Body> kept) {
        change.added()
                .forEach(
                        withBody ->
                                assertThat(kept.put(withBody.row().number(), withBody.body()))
                                        .isNull());
        change.removed().forEach(row -> assertThat(kept.remove(row.number())).isNotNull());
    }

    private static NavigableSet<Long> numbers(ConfigState configState) {
        NavigableSet<Long> numbers = new TreeSet<>();
        for (int i = 0; i < 2; i++) {
            configState.history(key(i)).forEach(row -> numbers.add(row.number()));
        }
        return numbers;
    }

    private static ConfigState run(List<ConfigCommand> commands) {
        ConfigState configState = new ConfigState();
        commands.forEach(configState::apply);
        return configState;
    }

    private static List<Object> state(ConfigState configState) {
        List<Object> state = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            state.add(configState.view(key(i)));
            state.add(configState.history(key(i)));
        }
        return state;
    }

    private static List<ConfigCommand> commands(Random random) {
        List<ConfigCommand> commands = new ArrayList<>();
        for (int i = 0; i < COMMANDS; i++) {
            commands.add(command(random, i));
        }
        return commands;
    }

    private static ConfigCommand command(Random random, long at) {
        ConfigKey key = key(random.nextInt(2));
        String text = "v" + random.nextInt(3);
        return switch (random.nextInt(6)) {
            case 0, 1 -> publish(key, text, Optional.empty(), Optional.empty());
            case 2 ->
                    publish(
                            key,
                            text,
                            Optional.empty(),
                            Optional.of(ConfigContent.of("v0", "text", "").md5()));
            case 3 ->
                    publish(key, text, Optional.of(new GrayRelease.TagRule("t")), Optional.empty());
            case 4 ->
                    random.nextBoolean()
                            ? new Remove(key, AUTHOR, at)
                            : new RemoveGray(key, "tag_t", AUTHOR, at);
            default ->
                    random.nextBoolean()
                            ? new PurgeHistory(at - 20, 5, at)
                            : new TrimHistory(random.nextInt(9000), random.nextInt(5000), at);
        };
    }

    private static Publish publish(
            ConfigKey key,
            String text,
            Optional<GrayRelease.Rule> gray,
            Optional<String> expected) {
        return new Publish(
                key,
                ConfigContent.of(text, "text", ""),
                ConfigMetadata.NONE,
                gray,
                expected.map(md5 -> new ConfigCommand.Expected(md5, false)),
                AUTHOR,
                0);
    }

    private static ConfigKey key(int i) {
        return new ConfigKey(Namespace.PUBLIC, "g", "k" + i);
    }
}
