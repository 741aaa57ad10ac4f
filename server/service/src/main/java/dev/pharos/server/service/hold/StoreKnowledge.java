package dev.pharos.server.service.hold;

import dev.pharos.core.config.ConfigReader;
import dev.pharos.core.config.ConfigView;
import dev.pharos.core.config.GrayRelease;
import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.state.ConfigStateMachine;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Tells whether the store may have lost a content. That is possible only for a limited time after
 * the store began, which is when its first node found it empty or restored. Thread-safe and
 * non-blocking.
 */
public final class StoreKnowledge {
    public static final Duration STANDARD_HOLD_TIME = Duration.ofDays(3);

    /** Marks a store that has lost no data, or that release 0.6.0 or older has created. */
    public static final long ESTABLISHED = 0;

    /**
     * Marks a node whose new data folder has found configurations in the database. Nothing shows a
     * loss to this node, so the beginning that another member knows wins.
     */
    public static final long INTACT = Long.MAX_VALUE - 1;

    private static final int REPLACED_MAX = 20_000;

    private final NodeRuntime runtime;
    private final ConfigStateMachine configs;
    private final Duration holdTime;
    private volatile long beganMillis = ESTABLISHED;
    private volatile Optional<Long> joinedMillis = Optional.empty();

    /** The contents that this node has served, and that were replaced without a history row. */
    private final SequencedSet<Content> replaced = new LinkedHashSet<>();

    private record Content(ConfigKey key, String md5) {}

    public StoreKnowledge(NodeRuntime runtime, ConfigStateMachine configs, Duration holdTime) {
        this.runtime = runtime;
        this.configs = configs;
        this.holdTime = holdTime;
    }

    public long beganMillis() {
        return beganMillis;
    }

    public void setBeganMillis(long millis) {
        beganMillis = millis;
    }

    /** Returns when this node's new data folder found configurations in the database. */
    public Optional<Long> joinedMillis() {
        return joinedMillis;
    }

    public void setJoinedMillis(Optional<Long> millis) {
        joinedMillis = millis;
    }

    /** Returns the time at which all holds end. */
    Instant end() {
        return Instant.ofEpochMilli(beganMillis).plus(holdTime);
    }

    /** Returns whether holds are possible now. */
    boolean isYoung() {
        long began = beganMillis;
        return began != ESTABLISHED
                && began != INTACT
                && holdTime.isPositive()
                && runtime.millis() - began < holdTime.toMillis();
    }

    /** Returns whether the store knows neither this content nor a change that has replaced it. */
    boolean mayHaveLost(ConfigKey key, String md5) {
        return isYoung() && !isWrittenSinceBeginning(key) && !knows(key, md5);
    }

    boolean isNew(GrayRelease gray) {
        return gray.modified().atMillis() >= beganMillis;
    }

    /** Includes all releases by tag, because a client can send another tag with each read. */
    boolean mayHaveNewGray(ConfigKey key, String ip) {
        return configs.view(key).stream()
                .flatMap(view -> view.grays().stream())
                .filter(this::isNew)
                .anyMatch(
                        gray ->
                                gray.rule() instanceof GrayRelease.TagRule
                                        || gray.rule().matches(ConfigReader.at(ip)));
    }

    boolean hasMainVersion(ConfigKey key) {
        return configs.formal(key).isPresent();
    }

    /**
     * Remembers the contents of a former view, unless the history records the change. SQL and a
     * dump change contents without a history row.
     */
    void onReplaced(ConfigView before) {
        if (isYoung() && !isWrittenSinceBeginning(before.key())) {
            synchronized (replaced) {
                before.contents()
                        .forEach(one -> replaced.addLast(new Content(before.key(), one.md5())));
                while (replaced.size() > REPLACED_MAX) {
                    replaced.removeFirst();
                }
            }
        }
    }

    private boolean isWrittenSinceBeginning(ConfigKey key) {
        long began = beganMillis;
        return configs.formal(key).filter(one -> one.modified().atMillis() >= began).isPresent()
                || configs.history(key).stream()
                        .anyMatch(row -> row.gray().isEmpty() && row.changed().atMillis() >= began);
    }

    private boolean knows(ConfigKey key, String md5) {
        if (configs.view(key).stream()
                        .flatMap(view -> view.contents().stream())
                        .anyMatch(content -> content.md5().equals(md5))
                || configs.history(key).stream().anyMatch(row -> row.md5().equals(md5))) {
            return true;
        }
        synchronized (replaced) {
            return replaced.contains(new Content(key, md5));
        }
    }
}
