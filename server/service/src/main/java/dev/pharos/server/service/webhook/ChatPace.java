package dev.pharos.server.service.webhook;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the rate of messages to each chat robot, even if several webhooks use the same robot. The
 * class is thread-safe.
 */
final class ChatPace {
    /**
     * The pause between two messages. DingTalk and WeCom accept 20 messages a minute for each
     * robot.
     */
    private static final Duration PAUSE = Duration.ofMillis(3_100);

    /** The earliest time for the next message, by the URL of the robot. */
    private final Map<String, Long> nextMillis = new HashMap<>();

    /** Reserves the next free time slot of a robot, and returns its time in milliseconds. */
    synchronized long reserve(String url, long nowMillis) {
        nextMillis.values().removeIf(next -> next <= nowMillis);
        long turn = nextMillis.getOrDefault(url, nowMillis);
        nextMillis.put(url, turn + PAUSE.toMillis());
        return turn;
    }
}
