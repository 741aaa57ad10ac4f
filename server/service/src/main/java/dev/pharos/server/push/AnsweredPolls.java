package dev.pharos.server.push;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.client.ClientDirectory.Listener;
import dev.pharos.server.spi.client.ClientDirectory.Listener.Origin;
import dev.pharos.server.spi.client.Subscriber;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Remembers the long-polling clients that were notified of a change and have not polled again yet.
 * A client that crashes because of the new content never polls again. Without this record, it would
 * disappear from the list of listeners, and an operator would think that all clients have the new
 * content.
 *
 * <p>At most {@value #POLLS_MAX} polls are remembered, each for one minute. Thread-safe and
 * non-blocking.
 */
public final class AnsweredPolls {

    private static final int POLLS_MAX = 20_000;
    private static final Duration KEPT = Duration.ofMinutes(1);

    private record Answer(Listener listener, long atNanos) {}

    private final NodeRuntime runtime;
    private final Map<Origin, Deque<Answer>> answers = new HashMap<>();
    private volatile int size;
    private long sweptNanos;

    /** When a poll was last dropped because of the limit {@link #POLLS_MAX}. */
    private OptionalLong lostNanos = OptionalLong.empty();

    AnsweredPolls(NodeRuntime runtime) {
        this.runtime = runtime;
        this.sweptNanos = runtime.nanos();
    }

    /**
     * Records that a client was notified of a change.
     *
     * @param md5 the md5 of the content that the client had before the change
     */
    public synchronized void told(ConfigKey key, Subscriber client, String md5) {
        sweepIfDue();
        if (size == POLLS_MAX) {
            lostNanos = OptionalLong.of(runtime.nanos());
            return;
        }
        Origin origin = Origin.of(key, client);
        Subscriber brief =
                new Subscriber(
                        client.id(), client.ip(), client.port(), origin.agent(), origin.app());
        answers.computeIfAbsent(origin, _ -> new ArrayDeque<>(1))
                .add(
                        new Answer(
                                new Listener(key, brief, md5, Listener.Presence.AWAY),
                                runtime.nanos()));
        size++;
    }

    /**
     * Records that a client is polling. Returns whether this is its first poll after a
     * notification.
     */
    public boolean returned(ConfigKey key, Subscriber client) {
        return size > 0 && remove(Origin.of(key, client));
    }

    private synchronized boolean remove(Origin origin) {
        sweepIfDue();
        Deque<Answer> own = answers.get(origin);
        if (own == null) {
            return false;
        }
        own.removeLast();
        size--;
        if (own.isEmpty()) {
            answers.remove(origin);
        }
        return true;
    }

    synchronized List<Listener> away(Set<ConfigKey> keys) {
        sweep();
        return answers.values().stream()
                .flatMap(Deque::stream)
                .map(Answer::listener)
                .filter(listener -> keys.contains(listener.key()))
                .toList();
    }

    /**
     * Returns whether {@link #away} may be missing some clients, because the limit of {@link
     * #POLLS_MAX} polls was exceeded recently.
     */
    synchronized boolean isIncomplete() {
        return lostNanos.isPresent() && runtime.nanos() - lostNanos.getAsLong() < KEPT.toNanos();
    }

    private void sweepIfDue() {
        if (runtime.nanos() - sweptNanos > KEPT.toNanos()) {
            sweep();
        }
    }

    private void sweep() {
        sweptNanos = runtime.nanos();
        for (Deque<Answer> own : answers.values()) {
            own.removeIf(answer -> sweptNanos - answer.atNanos() > KEPT.toNanos());
        }
        answers.values().removeIf(Deque::isEmpty);
        size = answers.values().stream().mapToInt(Deque::size).sum();
    }
}
