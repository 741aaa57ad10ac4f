package dev.pharos.server.storage.commandlog;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.ConfigCommand;
import dev.pharos.core.config.ConfigCommand.Publish;
import dev.pharos.core.config.ConfigCommand.ReplaceContents;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigOutcome;
import dev.pharos.core.config.ContentMapping;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.config.Replacements.Replacement;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.storage.changelog.ChangeLog;
import dev.pharos.server.storage.connection.Connector;
import dev.pharos.server.storage.connection.Session;
import dev.pharos.server.storage.connection.TableColumns;
import dev.pharos.server.storage.connection.WriteBatch;
import dev.pharos.server.storage.dialect.SessionOption;
import dev.pharos.server.storage.tables.ContentTable;
import java.sql.SQLException;
import java.util.function.BiConsumer;

/**
 * Gives access to the contents of configurations, so that they can be encrypted or decrypted. It
 * covers the database and the copy on this node's disk.
 *
 * <p>Contents are replaced in two transactions. The first transaction replaces the current
 * contents, with a command that all nodes apply. The second transaction rewrites the old contents
 * in the history and the change log. A single transaction for both would block other writers for
 * much longer.
 */
record DatabaseContents(
        DatabaseLog log, Connector connector, ChangeLog changes, LocalCopyWriter copy)
        implements ContentStore {
    private interface Work {
        void in(Session session) throws SQLException;
    }

    @Override
    public void forEach(BiConsumer<ConfigKey, ConfigContent> consumer) {
        run(
                session -> {
                    TableColumns columns = TableColumns.read(session);
                    for (ContentTable table : ContentTable.ofCurrent(columns)) {
                        table.forEach(session, (_, key, content) -> consumer.accept(key, content));
                    }
                    ContentTable.ofHistory(columns)
                            .forEach(session, (_, key, content) -> consumer.accept(key, content));
                    ContentMapping visit =
                            (key, content) -> {
                                consumer.accept(key, content);
                                return content;
                            };
                    changes.after(session, 0, change -> map(change.command(), visit));
                });
    }

    @Override
    public void replace(Replacements replacements) {
        if (await(log.append(new ReplaceContents(replacements, 0)))
                instanceof ConfigOutcome.Refused refused) {
            throw new FaultException(refused.fault());
        }
        run(
                session -> {
                    WriteBatch batch = new WriteBatch(session.dialect());
                    changes.after(
                            session,
                            0,
                            change -> {
                                ConfigCommand now = map(change.command(), replacements);
                                if (!now.equals(change.command())) {
                                    changes.replace(batch, change.stamp().revision(), now);
                                }
                            });
                    ContentTable.ofHistory(TableColumns.read(session))
                            .replace(session, batch, replacements);
                    batch.commit(session);
                });
    }

    /**
     * Returns a copy of the command in which the mapping has converted each configuration content.
     */
    private static ConfigCommand map(ConfigCommand command, ContentMapping mapping) {
        return switch (command) {
            case Publish publish when publish.key().isCipher() ->
                    publish.with(
                            mapping.apply(publish.key(), publish.content()), publish.expected());
            case ReplaceContents(Replacements earlier, long atMillis) -> {
                var mapped = earlier.all().stream().map(one -> map(one, mapping)).toList();
                yield new ReplaceContents(new Replacements(mapped), atMillis);
            }
            default -> command;
        };
    }

    private static Replacement map(Replacement one, ContentMapping mapping) {
        String text = mapping.apply(one.key(), ConfigContent.of(one.text(), "", "")).text();
        return new Replacement(one.key(), one.md5(), text);
    }

    @Override
    public void eraseReplaced() {
        await(log.barrier());
        if (!copy.save()) {
            throw FaultException.unavailable(
                    new Phrase(
                            "this node has not yet written its local copy of the configurations"),
                    new Phrase("Pharos retries automatically"));
        }
    }

    private void run(Work work) {
        try (Session session = connector.open()) {
            // Uses READ COMMITTED to avoid gap locks, so that other writers can add history rows at
            // the same time. This is skipped if binlog_format is STATEMENT, because InnoDB then
            // refuses writes under READ COMMITTED.
            if (!session.hasRows(session.dialect().refusesReadCommitted())) {
                session.set(SessionOption.READ_COMMITTED);
            }
            session.set(SessionOption.ALLOW_IDLING);
            work.in(session);
        } catch (SQLException e) {
            throw connector.unavailable(e, new Phrase("Pharos retries automatically"));
        }
    }
}
