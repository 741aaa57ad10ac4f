package dev.pharos.server.api.console;

import static dev.pharos.server.api.endpoint.Access.USER;
import static dev.pharos.server.api.endpoint.CommonParams.NAMESPACE;
import static dev.pharos.server.api.endpoint.CommonParams.PAGE;
import static dev.pharos.server.api.endpoint.Field.text;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.pharos.core.model.CommaList;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.endpoint.Endpoint;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.endpoint.Field;
import dev.pharos.server.api.endpoint.Param;
import dev.pharos.server.api.endpoint.Request;
import dev.pharos.server.service.Page;
import dev.pharos.server.service.config.ConfigName;
import dev.pharos.server.service.config.search.ConfigCompareService;
import dev.pharos.server.service.config.search.ConfigCompareService.Selection;
import dev.pharos.server.service.config.search.ConfigPair;
import dev.pharos.server.service.config.search.ConfigPair.State;
import java.util.EnumMap;
import java.util.List;

/** Compares the configurations of two namespaces. */
public record CompareEndpoint(ConfigCompareService comparisons) implements Endpoints {
    private static final int GRAYS_MAX = 100;
    private static final Phrase STATE_WORDS =
            new Phrase(
                    "one or more of the words missing, extra, different and same, separated by"
                            + " commas");

    private static final Param<Namespace> TARGET =
            text("targetNamespaceId").as(Namespace::of).required();
    private static final Param<Selection> SELECTION =
            Param.of(
                    NAMESPACE,
                    TARGET,
                    text("groupName").or(""),
                    text("dataId").or(""),
                    Selection::new);
    private static final Param<List<State>> STATES =
            text("state")
                    .about(STATE_WORDS.english())
                    .or("")
                    .map(all -> CommaList.parse(all).stream().map(CompareEndpoint::state).toList());

    /**
     * One page of the compared configurations.
     *
     * @param counts the number of configurations in each state, whatever the parameter state
     *     selects
     * @param withGrays the first hundred configurations that have a gray release in one of the
     *     namespaces. Gray releases are not compared.
     */
    record Comparison(
            EnumMap<State, Long> counts,
            List<ConfigName> withGrays,
            @JsonUnwrapped Page<ConfigPair> page) {}

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                get(USER, "Compares the configurations of two namespaces")
                        .atOps("/config/compare")
                        .takes(SELECTION, STATES, PAGE)
                        .answers(Comparison.class, this::compare));
    }

    private Comparison compare(Request request) {
        List<ConfigPair> all = comparisons.compare(request.caller(), request.get(SELECTION));
        EnumMap<State, Long> counts = new EnumMap<>(State.class);
        for (State state : State.values()) {
            counts.put(state, all.stream().filter(one -> one.state() == state).count());
        }
        List<State> wanted = request.get(STATES);
        List<ConfigPair> shown =
                all.stream()
                        .filter(one -> wanted.isEmpty() || wanted.contains(one.state()))
                        .toList();
        return new Comparison(
                counts,
                all.stream()
                        .filter(ConfigPair::hasGray)
                        .map(ConfigPair::name)
                        .limit(GRAYS_MAX)
                        .toList(),
                Page.of(shown, request.get(PAGE)));
    }

    private static State state(String word) {
        return Field.constant(State.class, "state", word, STATE_WORDS);
    }
}
