package dev.pharos.server.service.config.search;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.access.Action;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.Configuration;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Searches the data ids and contents of all namespaces for a text or a property key. It scans the
 * main (non-gray) versions directly, because an index would double the memory use.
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
     * @param inDataId whether the data id contains the text
     * @param lineCount the number of matching lines
     * @param lines the first matching lines
     */
    public record TextHit(
            @JsonUnwrapped ConfigKey key,
            String type,
            boolean inDataId,
            int lineCount,
            List<MatchingLine> lines) {}

    /**
     * One page of search results. The total number of results is unknown, because the search stops
     * when the page is full.
     */
    public record TextSearch(long pageNumber, boolean hasMore, List<TextHit> pageItems) {}

    /** Returns the hits that the caller may read, ordered by namespace, group and data id. */
    public TextSearch search(
            Caller caller, String text, Optional<Namespace> namespace, Page.Request page) {
        stateMachine.requireCaughtUp();
        namespace.ifPresent(one -> namespaces.requireReadable(caller, one));
        LineSearch search = new LineSearch(checked(text));
        long toSkip = (page.number() - 1) * page.size();
        List<TextHit> hits = new ArrayList<>();
        for (EncodedValue<ConfigView> view :
                namespace.map(stateMachine::configs).orElseGet(stateMachine::configs)) {
            Optional<Configuration> formal = view.value().formal();
            if (formal.isEmpty() || !isHit(caller, search, formal.get())) {
                continue;
            }
            if (toSkip > 0) {
                toSkip--;
            } else if (hits.size() < page.size()) {
                hits.add(hit(search, formal.get()));
            } else {
                return new TextSearch(page.number(), true, hits);
            }
        }
        return new TextSearch(page.number(), false, hits);
    }

    private static String checked(String text) {
        FaultException.requireAtMost("text", text.length(), TEXT_MAX);
        if (text.isEmpty() || text.contains("\n") || text.contains("\r")) {
            throw FaultException.invalid("text", text, new Phrase("one line of text"));
        }
        return text;
    }

    private boolean isHit(Caller caller, LineSearch search, Configuration config) {
        return (search.isInName(config.key().dataId())
                        || (isPlain(config) && search.isIn(config.content().text())))
                && access.permits(caller, Action.READ, Resource.of(config.key()));
    }

    private static TextHit hit(LineSearch search, Configuration config) {
        Lines lines = isPlain(config) ? search.lines(config.content().text()) : Lines.NONE;
        boolean inDataId = search.isInName(config.key().dataId());
        return new TextHit(
                config.key(), config.content().type(), inDataId, lines.count(), lines.first());
    }

    /**
     * Returns whether a content is unencrypted and may be searched. A match in cipher text would be
     * meaningless, and a match in decrypted text would show a secret.
     */
    private static boolean isPlain(Configuration config) {
        return !config.key().isCipher() && config.content().encryptedKey().isEmpty();
    }
}
