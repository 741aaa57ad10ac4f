package dev.pharos.server.api.grpc;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Enforces a pause between pushes with the same key, and keeps the latest push until the pause
 * ends.
 *
 * <p>The pause is needed because some clients lose a notification that arrives while they are still
 * fetching the previous change. Use an instance only on the event loop of its connection.
 */
final class PushPauses {
    private final Map<Object, Pause> pauses = new HashMap<>();

    private static final class Pause {
        /**
         * The number of overlapping pauses for this key. Pushes resume when the last pause ends.
         */
        private int begun;

        private @Nullable PushRequest held;
    }

    void begin(Object key) {
        pauses.computeIfAbsent(key, _ -> new Pause()).begun++;
    }

    /**
     * Ends one pause for a key. If no other pause for the key is still running, returns the push
     * that was delayed.
     */
    Optional<PushRequest> end(Object key) {
        Pause pause = pauses.get(key);
        if (pause == null || --pause.begun > 0) {
            return Optional.empty();
        }
        pauses.remove(key);
        return Optional.ofNullable(pause.held);
    }

    /**
     * Delays a push if its key is paused, and returns whether the push was delayed. Only the latest
     * delayed push for each key is kept.
     */
    boolean holdIfPaused(PushRequest push) {
        Pause pause = pauses.get(push.key());
        if (pause == null) {
            return false;
        }
        pause.held = push;
        return true;
    }

    void clear() {
        pauses.clear();
    }
}
