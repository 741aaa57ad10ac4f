package dev.pharos.server.service.webhook;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.config.HistoryGap;
import dev.pharos.core.config.HistoryRow;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.webhook.HistoryCursor;
import dev.pharos.core.webhook.WebhookCommand;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Queues a webhook event for each new row in the configuration history. This class also watches the
 * gray releases themselves, because the tables of Nacos before 2.5 keep no history for them.
 *
 * <p>The history is scanned only after a change. The class is not thread-safe, and its methods
 * block.
 */
public final class ConfigEvents {
    private static final String SEPARATOR = "\0";

    private final WebhookLog log;
    private final ConfigStateMachine configs;
    private final Supplier<CompletionStage<Void>> barrier;
    private final Conditions grays;
    private long readRevision = -1;

    /**
     * Creates the event source.
     *
     * @param barrier waits until this node has applied all configuration changes
     */
    public ConfigEvents(
            WebhookLog log, ConfigStateMachine configs, Supplier<CompletionStage<Void>> barrier) {
        this.log = log;
        this.configs = configs;
        this.barrier = barrier;
        this.grays = new Conditions(log, "grays");
    }

    /**
     * Queues the events for all configuration changes that no node has reported yet. Only the
     * leader calls this.
     */
    public void check() {
        long revision = configs.revision();
        if (!log.view().wants(WebhookEvent.Kind.CONFIG)) {
            readRevision = -1;
            grays.update(Map.of());
        } else if (revision != readRevision && queueRows() && queueGrays()) {
            readRevision = revision;
        }
    }

    private boolean queueRows() {
        // The first barrier makes the newest history rows visible, so that the highest row number
        // can be read. Rows with lower numbers may still be missing then, because the rows of one
        // change become visible one by one. The second barrier waits for those rows.
        if (!WebhookLog.succeeds(barrier.get())) {
            return false;
        }
        long last = configs.historyRows().mapToLong(HistoryRow::number).max().orElse(0);
        if (!WebhookLog.succeeds(barrier.get())) {
            return false;
        }
        HistoryCursor cursor = log.view().cursor();
        HistoryScan scan = HistoryScan.of(cursor, configs::historyRows, last);
        if (scan.next().equals(cursor)) {
            return true;
        }
        List<WebhookEvent> events =
                scan.rows().stream().filter(HistoryGap::isChange).map(ConfigEvents::event).toList();
        return log.append(
                        new WebhookCommand.Advance(
                                cursor, scan.next(), events, log.runtime().millis()))
                && scan.isComplete()
                && log.view().cursor().equals(scan.next());
    }

    private static WebhookEvent event(HistoryRow row) {
        return event(
                Conditions.id(row.number(), row.key(), row.changed().atMillis() / 1000),
                row.operation() == HistoryRow.Operation.DELETE
                        ? WebhookEvent.Type.CONFIG_REMOVED
                        : WebhookEvent.Type.CONFIG_PUBLISHED,
                row.key(),
                row.gray().map(GrayRelease.Rule::name).orElse(""),
                row.changed());
    }

    private boolean queueGrays() {
        Map<String, Supplier<Optional<WebhookEvent>>> present = new LinkedHashMap<>();
        for (EncodedValue<ConfigView> view : configs.configs()) {
            ConfigKey key = view.value().key();
            for (GrayRelease gray : view.value().grays()) {
                String version = Conditions.id(gray.rule(), gray.content().md5());
                String topic =
                        String.join(
                                SEPARATOR,
                                key.namespace().id(),
                                key.group(),
                                key.dataId(),
                                gray.rule().name(),
                                version);
                present.put(topic, () -> published(key, gray));
            }
        }
        // Gray releases with history rows are skipped, because their rows already cause events. The
        // rows become visible later than the gray release itself, so wait for them with the
        // barrier.
        return (present.isEmpty() || WebhookLog.succeeds(barrier.get()))
                && grays.update(present, this::removed);
    }

    private Optional<WebhookEvent> published(ConfigKey key, GrayRelease gray) {
        long atMillis = gray.modified().atMillis();
        // Compare seconds, because the database stores only whole seconds.
        if (hasGrayRows(key) || atMillis / 1000 < log.view().cursor().startMillis() / 1000) {
            return Optional.empty();
        }
        String id =
                Conditions.id(key, gray.rule().name(), atMillis, log.runtime().random().nextLong());
        return Optional.of(
                event(
                        id,
                        WebhookEvent.Type.CONFIG_PUBLISHED,
                        key,
                        gray.rule().name(),
                        gray.modified()));
    }

    private Optional<WebhookEvent> removed(String topic) {
        String[] parts = topic.split(SEPARATOR, -1);
        ConfigKey key = new ConfigKey(Namespace.ofId(parts[0]), parts[1], parts[2]);
        if (configs.view(key).flatMap(view -> view.gray(parts[3])).isPresent()
                || hasGrayRows(key)) {
            return Optional.empty();
        }
        var by = new Configuration.AuditStamp(new Author("", ""), log.runtime().millis());
        return Optional.of(
                event(
                        Conditions.id(key, parts[3], by),
                        WebhookEvent.Type.CONFIG_REMOVED,
                        key,
                        parts[3],
                        by));
    }

    private boolean hasGrayRows(ConfigKey key) {
        return configs.history(key).stream().anyMatch(row -> row.gray().isPresent());
    }

    /**
     * Creates an event. It includes neither the content nor its md5, because a short content could
     * be guessed from its md5.
     */
    private static WebhookEvent event(
            String id,
            WebhookEvent.Type type,
            ConfigKey key,
            String gray,
            Configuration.AuditStamp by) {
        String user = by.author().user();
        var fields =
                Map.of("group", key.group(), "dataId", key.dataId(), "gray", gray, "user", user);
        return new WebhookEvent(id, type, by.atMillis(), Optional.of(key.namespace()), fields);
    }
}
