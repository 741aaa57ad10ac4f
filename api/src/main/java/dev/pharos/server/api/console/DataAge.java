package dev.pharos.server.api.console;

import dev.pharos.core.model.Language;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.api.http.HttpResponse;
import dev.pharos.server.api.http.Route;
import dev.pharos.server.api.response.CodedErrors;
import dev.pharos.server.spi.NodeRuntime;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Measures how long this node has been cut off from the leader or from its database, and warns
 * callers that its data may be out of date.
 *
 * <p>Thread-safe. Never blocks.
 */
public final class DataAge {
    /**
     * The response header that a node adds while it is cut off. Its value is a human-readable
     * warning.
     */
    public static final String HEADER = "Pharos-Out-Of-Date";

    private static final Duration INTERVAL = Duration.ofMillis(500);

    /**
     * How long the leader or the database must be unavailable before callers are warned. This
     * avoids warnings during short interruptions, such as an election.
     */
    private static final Duration REPORTED_AFTER = Duration.ofSeconds(2);

    private final NodeRuntime runtime;
    private final Supplier<WriteRefusals> refusals;
    private volatile OptionalLong leaderLostNanos = OptionalLong.empty();
    private volatile OptionalLong databaseLostNanos = OptionalLong.empty();

    private volatile boolean hasHadLeader;
    private volatile boolean hasHadDatabase;

    public DataAge(NodeRuntime runtime, Supplier<WriteRefusals> refusals) {
        this.runtime = runtime;
        this.refusals = refusals;
    }

    /** Starts checking twice a second whether the leader and the database are available. */
    public void start() {
        sample();
        runtime.every(INTERVAL, runtime.tasks(), this::sample);
    }

    private void sample() {
        WriteRefusals now = refusals.get();
        leaderLostNanos = lostSince(leaderLostNanos, now.cluster().isPresent());
        if (now.cluster().isEmpty()) {
            hasHadLeader = true;
        }
        databaseLostNanos = lostSince(databaseLostNanos, now.database().isPresent());
        if (now.database().isEmpty()) {
            hasHadDatabase = true;
        }
    }

    private OptionalLong lostSince(OptionalLong before, boolean isLost) {
        return isLost ? OptionalLong.of(before.orElseGet(runtime::nanos)) : OptionalLong.empty();
    }

    private Optional<Duration> age(OptionalLong lostNanos) {
        if (lostNanos.isEmpty()) {
            return Optional.empty();
        }
        Duration age = Duration.ofNanos(runtime.nanos() - lostNanos.getAsLong());
        return age.compareTo(REPORTED_AFTER) < 0 ? Optional.empty() : Optional.of(age);
    }

    /** Returns how long this node has had no leader, or empty if it has a leader. */
    public Optional<Duration> withoutLeader() {
        return age(leaderLostNanos);
    }

    /** Returns how long the database has been unavailable, or empty if it is available. */
    public Optional<Duration> withoutDatabase() {
        return age(databaseLostNanos);
    }

    /**
     * Returns whether this node has had a leader at any time since it started. If not, it is
     * unknown how old the node's data is.
     */
    public boolean hasHadLeader() {
        return hasHadLeader;
    }

    /**
     * Returns whether this node has been able to use its database at any time since it started. If
     * not, it is unknown how old the node's configurations are.
     */
    public boolean hasHadDatabase() {
        return hasHadDatabase;
    }

    /**
     * Wraps a route, so that its responses have the {@link #HEADER} while this node is cut off from
     * the leader or the database.
     */
    public Route over(Route route) {
        return route.servedBy(
                call -> {
                    boolean isTranslated = CodedErrors.isRequested(call);
                    CompletionStage<HttpResponse> response = route.handler().serve(call);
                    return leaderLostNanos.isEmpty() && databaseLostNanos.isEmpty()
                            ? response
                            : response.thenApply(one -> marked(one, isTranslated));
                });
    }

    private HttpResponse marked(HttpResponse response, boolean isTranslated) {
        List<Phrase> sentences = new ArrayList<>();
        withoutLeader().map(this::describeNoLeader).ifPresent(sentences::add);
        withoutDatabase().map(this::describeNoDatabase).ifPresent(sentences::add);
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

    private Phrase describeNoLeader(Duration age) {
        Phrase cause =
                hasHadLeader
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
                hasHadDatabase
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
