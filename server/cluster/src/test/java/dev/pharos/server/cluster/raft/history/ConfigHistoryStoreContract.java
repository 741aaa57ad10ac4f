package dev.pharos.server.cluster.raft.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigState.HistoryChange;
import dev.pharos.core.config.Configuration.AuditStamp;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.server.fixtures.InMemoryHistoryStore;
import dev.pharos.server.spi.store.ConfigHistoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Contract test of {@code spi.ConfigHistoryStore}; {@link Kind} lists the implementations. */
@ParameterizedClass
@EnumSource(ConfigHistoryStoreContract.Kind.class)
final class ConfigHistoryStoreContract {
    private static final int MANY = 2_000;

    enum Kind {
        MEMORY,
        FILES;

        ConfigHistoryStore open(Path folder) throws IOException {
            return switch (this) {
                case MEMORY -> new InMemoryHistoryStore();
                case FILES -> HistoryFiles.open(folder.resolve("history"), 1 << 15);
            };
        }
    }

    private final Kind kind;
    private ConfigHistoryStore history;

    ConfigHistoryStoreContract(Kind kind) {
        this.kind = kind;
    }

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        history = kind.open(folder);
    }

    @AfterEach
    void close() {
        history.close();
    }

    @Test
    void loadsWhatWasSaved() {
        ConfigMetadata received =
                new ConfigMetadata(
                        Optional.of("app"),
                        Optional.of(List.of("t1", "t2")),
                        Optional.of("desc"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of("s".repeat(30_000)));
        List<HistoryRow.RowWithBody> rows =
                List.of(
                        rowWithBody(1, "", ConfigMetadata.NONE),
                        rowWithBody(2, "zwölf Boxkämpfer \uD83E\uDD8A", received),
                        rowWithBody(3, "x".repeat(3 << 20), ConfigMetadata.NONE),
                        rowWithBody(4, "after the large one", ConfigMetadata.NONE));
        history.save(new HistoryChange(rows, List.of()));
        for (HistoryRow.RowWithBody row : rows) {
            assertThat(history.load(row.row().number())).contains(row.body());
        }
    }

    @Test
    void returnsNothingForUnknownEntries() {
        assertThat(history.load(1)).isEmpty();
        history.save(new HistoryChange(List.of(rowWithBody(5)), List.of()));
        assertThat(history.load(4)).isEmpty();
        assertThat(history.load(6)).isEmpty();
        assertThat(history.load(-1)).isEmpty();
        assertThat(history.load(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void removesOnlyForgottenEntries() {
        for (long number = 1; number <= MANY; number++) {
            List<HistoryRow> old = number > 10 && number % 7 != 0 ? row(number - 10) : List.of();
            history.save(new HistoryChange(List.of(rowWithBody(number)), old));
        }
        for (long number = 1; number <= MANY; number++) {
            boolean kept = number > MANY - 10 || (number + 10) % 7 == 0;
            if (kept) {
                assertThat(history.load(number))
                        .as("%s", number)
                        .contains(rowWithBody(number).body());
            }
        }
    }

    @Test
    void savesAndForgetsAnEntryInOneChange() {
        history.save(new HistoryChange(List.of(rowWithBody(1), rowWithBody(2)), row(1)));
        assertThat(history.load(2)).contains(rowWithBody(2).body());
        history.save(new HistoryChange(List.of(), row(2)));
        history.save(new HistoryChange(List.of(rowWithBody(3)), List.of()));
        assertThat(history.load(3)).contains(rowWithBody(3).body());
    }

    @Test
    void showsReadersWholeBodiesOnly() throws Exception {
        AtomicBoolean done = new AtomicBoolean();
        List<CompletableFuture<Void>> readers =
                LongStream.range(0, 3)
                        .mapToObj(i -> CompletableFuture.runAsync(() -> readUntil(done)))
                        .toList();
        try {
            for (long number = 1; number <= MANY; number++) {
                List<HistoryRow> old = number > 3 ? row(number - 3) : List.of();
                history.save(new HistoryChange(List.of(rowWithBody(number)), old));
                assertThat(history.load(number)).contains(rowWithBody(number).body());
            }
        } finally {
            done.set(true);
        }
        for (CompletableFuture<Void> reader : readers) {
            reader.get(1, TimeUnit.MINUTES);
        }
    }

    private void readUntil(AtomicBoolean done) {
        while (!done.get()) {
            for (long number = 1; number <= MANY && !done.get(); number++) {
                HistoryRow.Body expected = rowWithBody(number).body();
                history.load(number).ifPresent(body -> assertThat(body).isEqualTo(expected));
            }
        }
    }

    private static List<HistoryRow> row(long number) {
        return List.of(rowWithBody(number).row());
    }

    private static HistoryRow.RowWithBody rowWithBody(long number) {
        return rowWithBody(number, "content " + number, ConfigMetadata.NONE);
    }

    private static HistoryRow.RowWithBody rowWithBody(
            long number, String text, ConfigMetadata metadata) {
        HistoryRow.Body body =
                new HistoryRow.Body(
                        new ConfigKey(Namespace.PUBLIC, "g", "d" + number),
                        ConfigContent.of(text, "yaml", "key"),
                        metadata);
        AuditStamp auditStamp = new AuditStamp(new Author("ann", "10.0.0.1"), number);
        HistoryRow row =
                new HistoryRow(
                        number,
                        body.key(),
                        HistoryRow.Operation.UPDATE,
                        body.content().md5(),
                        body.content().type(),
                        body.size(),
                        metadata,
                        Optional.empty(),
                        auditStamp,
                        auditStamp);
        return new HistoryRow.RowWithBody(row, body);
    }
}
