package dev.pharos.server.service.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigMetadata;
import dev.pharos.core.config.ConfigState;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConfigVersionsTest {
    private static final ConfigKey KEY = new ConfigKey(Namespace.PUBLIC, "G", "a");
    private static final long MINUTE = 60_000;

    private final ConfigState state = new ConfigState();
    private final Map<Long, String> bodies = new HashMap<>();
    private long now;

    @Test
    void eachVersionIsWhatItsAuthorPublished() {
        publish("v1", "ann", Optional.empty());
        publish("g1", "gil", Optional.of(new GrayRelease.TagRule("t")));
        publish("v2", "bob", Optional.empty());
        publish("g2", "guy", Optional.of(new GrayRelease.TagRule("t")));
        now += MINUTE;
        state.apply(new ConfigCommand.Remove(KEY, new Author("dan", ""), now));
        publish("v3", "eve", Optional.empty());

        assertThat(versions(state.history(KEY)))
                .containsExactly(
                        "INSERT eve v3",
                        "DELETE dan v2",
                        "UPDATE guy g2",
                        "UPDATE bob v2",
                        "INSERT gil g1",
                        "INSERT ann v1");
    }

    @Test
    void keepsTheVersionBeforeTheOldestRow() {
        publish("v1", "ann", Optional.empty());
        publish("v2", "bob", Optional.empty());

        assertThat(versions(state.history(KEY).subList(0, 1)))
                .containsExactly("UPDATE bob v2", "UPDATE ann v1");
        assertThat(versions(List.of())).containsExactly("UPDATE bob v2");
    }

    @Test
    void givesAContentWithoutARowToItsOwnAuthor() {
        publish("v1", "ann", Optional.empty());
        publish("v2", "bob", Optional.empty());
        List<HistoryRow> before = state.history(KEY);
        publish("by hand", "dba", Optional.empty());

        assertThat(versions(before)).containsExactly("UPDATE dba by hand", "INSERT ann v1");
    }

    private void publish(String text, String user, Optional<GrayRelease.Rule> gray) {
        now += MINUTE;
        state.apply(
                new ConfigCommand.Publish(
                        KEY,
                        ConfigContent.of(text, "", ""),
                        ConfigMetadata.NONE,
                        gray,
                        Optional.empty(),
                        new Author(user, ""),
                        now));
    }

    private List<String> versions(List<HistoryRow> rows) {
        state.drainHistoryChange()
                .added()
                .forEach(one -> bodies.put(one.row().number(), one.body().content().text()));
        return ConfigVersions.of(KEY, state.view(KEY), rows).stream()
                .map(one -> one.operation() + " " + one.made().author().user() + " " + content(one))
                .toList();
    }

    private String content(ConfigVersions.Version version) {
        if (version.row().isPresent()) {
            return bodies.getOrDefault(Long.valueOf(version.row().get()), "lost");
        }
        ConfigView view = state.view(KEY).orElseThrow();
        return version.gray()
                .map(rule -> view.gray(rule.name()).orElseThrow().content())
                .orElseGet(() -> view.formal().orElseThrow().content())
                .text();
    }
}
