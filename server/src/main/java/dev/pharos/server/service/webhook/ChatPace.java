package dev.pharos.server.service.webhook;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Spaces out the messages to each chat robot, also if several webhooks use the same robot. Thread:
 * any.
 */
final class ChatPace {
    /** Source: DingTalk and WeCom take 20 messages a minute for each robot. */
    private static final Duration PAUSE = Duration.ofMillis(3_100);

    /** Earliest time for the next message, by the URL of the robot. */
    private final Map<String, Long> nextMillis = new HashMap<>();

    /** Reserves the next free turn of a robot, and returns its time. Unit: milliseconds. */
    synchronized long reserve(String url, long nowMillis) {
        nextMillis.values().removeIf(next -> next <= nowMillis);
        long turn = nextMillis.getOrDefault(url, nowMillis);
        nextMillis.put(url, turn + PAUSE.toMillis());
        return turn;
    }
}
