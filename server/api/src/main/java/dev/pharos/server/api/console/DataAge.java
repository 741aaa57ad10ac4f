package dev.pharos.server.api.console;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.ErrorResponder;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.spi.StageFailures;
import dev.pharos.server.spi.log.Freshness;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Warns callers while a store of this node is not current, according to its {@link Freshness}.
 * Thread-safe and non-blocking.
 *
 * @param log the freshness of the Raft log, or empty on a standalone node
 * @param database the freshness of the database, or empty on a node without a database
 * @param refusals supplies the cause of the lag
 */
public record DataAge(
        Optional<Freshness> log, Optional<Freshness> database, Supplier<WriteRefusals> refusals) {
    /**
     * The response header that a node adds while it is not current. Its value is a human-readable
     * warning.
     */
    public static final String HEADER = "Pharos-Out-Of-Date";

    private static Optional<Duration> lag(Optional<Freshness> store) {
        return store.filter(one -> !one.isCurrent()).map(Freshness::lag);
    }

    /** Returns how long this node has had no leader, or empty if it has a leader. */
    public Optional<Duration> withoutLeader() {
        return lag(log).filter(_ -> refusals.get().cluster().isPresent());
    }

    /** Returns how long the database has been unavailable, or empty if it is available. */
    public Optional<Duration> withoutDatabase() {
        return lag(database).filter(_ -> refusals.get().database().isPresent());
    }

    /**
     * Returns whether this node has had a leader at any time since it started. If not, it is
     * unknown how old the node's data is.
     */
    public boolean hasHadLeader() {
        return log.filter(Freshness::wasConfirmed).isPresent();
    }

    /**
     * Returns whether this node has been able to use its database at any time since it started. If
     * not, it is unknown how old the node's configurations are.
     */
    public boolean hasHadDatabase() {
        return database.filter(Freshness::wasConfirmed).isPresent();
    }

    /**
     * Wraps a route, so that its responses have the {@link #HEADER} while this node is not current.
     *
     * @param errors builds the response for "not found", which gets the header too
     */
    public Route over(Route route, ErrorResponder errors) {
        return route.servedBy(
                call -> {
                    if (lag(log).isEmpty() && lag(database).isEmpty()) {
                        return route.handler().serve(call);
                    }
                    boolean isTranslated = call.wantsCodedErrors();
                    return CompletableFuture.completedStage(call)
                            .thenCompose(route.handler()::serve)
                            .exceptionallyCompose(
                                    failure ->
                                            StageFailures.is(Fault.NotFound.class, failure)
                                                    ? CompletableFuture.completedStage(
                                                            errors.response(
                                                                    call,
                                                                    StageFailures.cause(failure)))
                                                    : CompletableFuture.failedStage(failure))
                            .thenApply(response -> marked(response, isTranslated));
                });
    }

    private HttpResponse marked(HttpResponse response, boolean isTranslated) {
        List<Phrase> sentences = new ArrayList<>();
        withoutLeader().map(this::describeNoLeader).ifPresent(sentences::add);
        withoutDatabase().map(this::describeNoDatabase).ifPresent(sentences::add);
        if (sentences.isEmpty()) {
            lag(log).or(() -> lag(database)).map(DataAge::describeLag).ifPresent(sentences::add);
        }
        if (sentences.isEmpty()) {
            return response;
        }
        Phrase warning = Phrase.sentences(List.copyOf(sentences));
        HttpResponse marked = response.withHeader(HEADER, warning.english());
        if (isTranslated) {
            for (Language language : Language.translations()) {
                marked =
                        marked.withHeader(
                                translatedHeader(language),
                                URLEncoder.encode(language.text(warning), StandardCharsets.UTF_8));
            }
        }
        return marked;
    }

    /**
     * Returns the name of the header with the URL-encoded translation of the warning. It is sent
     * only if the request asks for coded errors.
     */
    public static String translatedHeader(Language language) {
        return language.field(HEADER + "-");
    }

    private static Phrase describeLag(Duration lag) {
        return new Phrase(
                        "This node has not been in sync for {seconds} s, so its data may be out of"
                                + " date.")
                .with("seconds", lag.toSeconds());
    }

    private Phrase describeNoLeader(Duration age) {
        Phrase cause =
                hasHadLeader()
                        ? new Phrase(
                                "This node has had no leader for {seconds} s, so its data may be"
                                        + " out of date.")
                        : new Phrase(
                                "This node has had no leader since it started {seconds} s ago. Its"
                                        + " data is from before the start, and may be out of"
                                        + " date.");
        return cause.with("seconds", age.toSeconds())
                .plus(new Phrase(" Persistent instances keep their last known health."));
    }

    private Phrase describeNoDatabase(Duration age) {
        Phrase text =
                hasHadDatabase()
                        ? new Phrase(
                                "This node has been unable to use its database for {seconds} s, so"
                                        + " its configurations may be out of date.")
                        : new Phrase(
                                "This node has been unable to use its database since it started"
                                        + " {seconds} s ago. Its configurations are from before the"
                                        + " start, and may be out of date.");
        return text.with("seconds", age.toSeconds());
    }
}
