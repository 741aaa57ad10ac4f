package dev.pharos.server.service.config.search;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigContent;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.model.Resource;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigService;
import dev.pharos.server.service.config.namespace.NamespaceService;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.EncodedValue;
import dev.pharos.server.state.ConfigStateMachine;
import dev.pharos.server.text.LineSearch;
import dev.pharos.server.text.LineSearch.Lines;
import dev.pharos.server.text.LineSearch.MatchingLine;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches the data ids and contents of all namespaces for a text or a property key. It scans the
 * main versions and the gray releases directly, because an index would double the memory use.
 *
 * <p>Errors are reported as in {@link ConfigService}. The class is thread-safe. Do not call it on
 * an event loop, because it may scan all contents.
 */
public record TextSearchService(
        NamespaceService namespaces, ConfigStateMachine stateMachine, AccessControl access) {
    /**
     * The maximum length of a search text in characters, which equals the maximum length of a data
     * id.
     */
    private static final int TEXT_MAX = 256;

    /**
     * A configuration that has the text in its data id, in its content, or in both.
     *
     * @param gray the name of the gray release that has the text. It is absent for a main version.
     * @param inDataId whether the data id contains the text
     * @param lineCount the number of matching lines
     * @param lines the first matching lines
     */
    public record TextHit(
            @JsonUnwrapped ConfigKey key,
            Optional<String> gray,
            String type,
            boolean inDataId,
            int lineCount,
            List<MatchingLine> lines) {}

    /**
     * One page of search results. The total number of results is unknown, because the search stops
     * when the page is full.
     *
     * @param encryptedCount the number of configurations whose contents were not searched, because
     *     they are secret or encrypted
     */
    public record TextSearch(
            long pageNumber, boolean hasMore, long encryptedCount, List<TextHit> pageItems) {}

    /** Returns the hits that the caller may read, ordered by namespace, group and data id. */
    public TextSearch search(
            Caller caller, String text, Optional<Namespace> namespace, Page.Request page) {
        stateMachine.requireCaughtUp();
        namespace.ifPresent(one -> namespaces.requireReadable(caller, one));
        LineSearch search = new LineSearch(checked(text));
        var views = namespace.map(stateMachine::configs).orElseGet(stateMachine::configs);
        Predicate<ConfigKey> mayRead = key -> access.permits(caller, Action.READ, Resource.of(key));
        List<TextHit> hits =
                views.stream()
                        .flatMap(view -> contents(view.value()))
                        .filter(one -> one.matches(search) && mayRead.test(one.key()))
                        .skip((page.number() - 1) * page.size())
                        .limit(page.size() + 1L)
                        .map(one -> one.hit(search))
                        .toList();
        long encrypted =
                views.stream()
                        .map(EncodedValue::value)
                        .filter(
                                view ->
                                        contents(view)
                                                .anyMatch(
                                                        one -> !isPlain(one.key(), one.content())))
                        .filter(view -> mayRead.test(view.key()))
                        .count();
        return new TextSearch(
                page.number(),
                hits.size() > page.size(),
                encrypted,
                hits.stream().limit(page.size()).toList());
    }

    private static Stream<Content> contents(ConfigView view) {
        return Stream.concat(
                view.formal().stream()
                        .map(one -> new Content(view.key(), Optional.empty(), one.content())),
                view.grays().stream()
                        .map(
                                one ->
                                        new Content(
                                                view.key(),
                                                Optional.of(one.rule().name()),
                                                one.content())));
    }

    /** The content of a main version or of a gray release. */
    private record Content(ConfigKey key, Optional<String> gray, ConfigContent content) {
        boolean matches(LineSearch search) {
            return (gray.isEmpty() && search.isInName(key.dataId()))
                    || (isPlain(key, content) && search.isIn(content.text()));
        }

        TextHit hit(LineSearch search) {
            Lines lines = isPlain(key, content) ? search.lines(content.text()) : Lines.NONE;
            boolean inDataId = search.isInName(key.dataId());
            return new TextHit(key, gray, content.type(), inDataId, lines.count(), lines.first());
        }
    }

    private static String checked(String text) {
        FaultException.requireAtMost("text", text.length(), TEXT_MAX);
        if (text.isEmpty() || text.contains("\n") || text.contains("\r")) {
            throw FaultException.invalid("text", text, new Phrase("one line of text"));
        }
        return text;
    }

    /**
     * Returns whether a content is unencrypted and may be searched. A match in cipher text would be
     * meaningless, and a match in decrypted text would show a secret.
     */
    static boolean isPlain(ConfigKey key, ConfigContent content) {
        return !key.isCipher() && content.encryptedKey().isEmpty();
    }
}
