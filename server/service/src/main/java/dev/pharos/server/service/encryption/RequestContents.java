package dev.pharos.server.service.encryption;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.config.Author;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.Configuration;
import dev.pharos.core.config.Replacements;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.review.ReviewCommand;
import dev.pharos.core.review.ReviewView;
import dev.pharos.server.service.OutcomeStages;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.spi.store.ContentStore;
import dev.pharos.server.state.SubjectMachine;
import java.util.function.BiConsumer;

/**
 * Lets a {@link Conversion} encrypt or decrypt the contents in change requests. The old contents
 * remain in the Raft log, and a separate {@link ContentStore} erases them from that log.
 */
public record RequestContents(CommandLog log, SubjectMachine<?, ReviewView> requests)
        implements ContentStore {
    @Override
    public void forEach(BiConsumer<ConfigKey, ConfigContent> consumer) {
        await(log.barrier());
        requests.view().requests().values().stream()
                .flatMap(request -> request.proposal().changes().stream())
                .filter(change -> change.key().isCipher())
                .forEach(
                        change ->
                                change.contents()
                                        .forEach(
                                                content -> consumer.accept(change.key(), content)));
    }

    @Override
    public void replace(Replacements replacements) {
        var nobody = new Configuration.AuditStamp(new Author("", ""), 0);
        await(
                OutcomeStages.of(
                        log.append(new ReviewCommand.ReplaceContents(replacements, nobody))));
    }

    @Override
    public void eraseReplaced() {}
}
