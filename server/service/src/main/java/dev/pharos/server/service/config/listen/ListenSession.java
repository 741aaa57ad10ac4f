package dev.pharos.server.service.config.listen;

import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView.SelectedVersion;
import dev.pharos.core.contact.ConnectionEnd;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.client.ListenPeriod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC connection or one long poll of a client. The protocols tell it what the client does, and
 * it records that in the {@link ListenLog} if the configuration has changed recently.
 *
 * <p>The class is thread-safe and never blocks. Call {@link #end} when the session ends.
 */
public final class ListenSession {
    /** How a session has ended. */
    public enum Ending {
        /** The client or its proxy has closed the connection. */
        CLOSED(Duration.ZERO, Duration.ofSeconds(3)),
        /** The node has closed the connection of a silent client. */
        TIMED_OUT(Duration.ZERO, Duration.ofSeconds(35)),
        /** The node has answered a long poll, and expects the next poll. */
        ANSWERED(Duration.ofSeconds(10), Duration.ofSeconds(35)),
        /** The node has sent the client to another node. */
        REDIRECTED(Duration.ZERO, Duration.ZERO);

        /** The time after which the client counts as gone. */
        final long patienceMillis;

        /** The time within which a fault of a proxy ends all sessions in this way. */
        final long spreadMillis;

        Ending(Duration patience, Duration spread) {
            this.patienceMillis = patience.toMillis();
            this.spreadMillis = spread.toMillis();
        }

        /** Translates the end of a gRPC connection. */
        public static Ending of(ConnectionEnd end) {
            return switch (end) {
                case ORDERLY, BROKEN -> CLOSED;
                case TIMED_OUT, REPLACED -> TIMED_OUT;
                case MOVED -> REDIRECTED;
            };
        }
    }

    /** How and when a session has ended. */
    record Ended(Ending how, long atMillis) {}

    final ListenPeriod.Client client;
    final Routes.Route route;
    private final ListenLog log;
    private final AtomicReference<@Nullable Ended> ended = new AtomicReference<>();

    /** The configurations for which the log expects the next long poll. Guarded by the log. */
    final ArrayList<ConfigKey> polled = new ArrayList<>(0);

    /** Whether the log has a period of this session. */
    volatile boolean isRecorded;

    private volatile boolean wasNotified;

    ListenSession(ListenLog log, ListenPeriod.Client client, Routes.Route route) {
        this.log = log;
        this.client = client;
        this.route = route;
    }

    /** Records that a gRPC client has begun to listen. */
    public void listens(Caller caller, ConfigKey key, String md5) {
        if (log.follows(caller, key)) {
            log.arrive(this, key, md5);
        }
    }

    /** Records that a gRPC client no longer listens. */
    public void unlistens(ConfigKey key) {
        if (isRecorded) {
            log.release(this, key);
        }
    }

    /** Records that a gRPC client was notified of a change. */
    public void notified() {
        wasNotified = true;
    }

    /**
     * Records that a gRPC client has fetched a configuration.
     *
     * @param before the md5 that the client listened with, or empty if it does not listen
     */
    public void fetched(ConfigKey key, Optional<SelectedVersion> version, Optional<String> before) {
        if (log.follows(key)) {
            // Some SDKs start by listening without a content, and fetch the content afterwards.
            boolean isRunning = before.filter(md5 -> wasNotified || !md5.isEmpty()).isPresent();
            ListenPeriod.Content content = log.content(key, version);
            if (!before.equals(Optional.of(content.md5()))) {
                log.receive(this, key, content, isRunning);
            }
        }
    }

    /**
     * Records a configuration of a long poll.
     *
     * @param isFirst whether the client says that it has just begun to listen
     */
    public void polls(Caller caller, ConfigKey key, String md5, boolean isFirst) {
        if (log.follows(caller, key)) {
            log.poll(this, key, md5, isFirst);
        }
    }

    /**
     * Records that a long poll reports a change. That counts as receiving the content, because the
     * client may fetch the content from another node.
     *
     * @param before the md5 that the client has polled with
     */
    public void told(ConfigKey key, ConfigReader reader, String before, boolean isFirst) {
        if (log.follows(key)) {
            ListenPeriod.Content content = log.contentFor(key, reader);
            if (!content.md5().equals(before)) {
                log.tell(this, key, content, !isFirst);
            }
        }
    }

    /** Ends the session. Further calls do nothing. */
    public void end(Ending how) {
        long nowMillis = log.nowMillis();
        if (ended.compareAndSet(null, new Ended(how, nowMillis))) {
            log.end(this, nowMillis);
        }
    }

    Optional<Ended> ended() {
        return Optional.ofNullable(ended.get());
    }
}
