package dev.pharos.server.bootstrap.settings;

import dev.pharos.core.config.ConfigValidator;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.naming.InstanceOverride;
import dev.pharos.core.naming.NamingValidator;
import dev.pharos.server.api.grpc.GrpcLimits;
import dev.pharos.server.api.http.AllowedOrigins;
import dev.pharos.server.api.http.HttpLimits;
import dev.pharos.server.cluster.raft.RaftSettings;
import dev.pharos.server.cluster.raft.member.RaftMemberSettings;
import dev.pharos.server.cluster.replication.ReplicationSettings;
import dev.pharos.server.push.PushSettings;
import dev.pharos.server.service.config.edit.ConfigLog;
import dev.pharos.server.service.lock.LockService;
import dev.pharos.server.service.naming.NamingWriter;
import dev.pharos.server.service.naming.PatternSubscriptionService;
import dev.pharos.server.service.retention.RetentionJob;
import dev.pharos.server.settings.SettingException;
import dev.pharos.server.settings.SettingKey;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.log.StateMemoryLimits;
import dev.pharos.server.state.StateSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the settings into one small record for each component. */
public record ComponentSettings(Settings settings) {
    private static final Duration NEVER = Duration.ofDays(36_500);

    private static final int PUSH_PERCENT_MIN = 5;
    private static final int STATE_PERCENT_MAX = 80;
    private static final int MEGA = 20;
    private static final List<SettingKey<Long>> STATE_LIMITS =
            List.of(
                    SettingKeys.NAMING_MEMORY,
                    SettingKeys.CONFIG_MEMORY,
                    SettingKeys.HISTORY_MEMORY,
                    SettingKeys.PUSH_MEMORY);
    private static final List<SettingKey<Long>> HEAP_LIMITS =
            Stream.concat(
                            STATE_LIMITS.stream(),
                            Stream.of(
                                    SettingKeys.HTTP_INBOUND_MAX,
                                    SettingKeys.GRPC_INBOUND_MAX,
                                    SettingKeys.GRPC_UNREAD_MAX))
                    .toList();
    private static final long REQUEST_OVERHEAD_BYTES = 1 << 20;

    /** Returns the component settings with all values at their defaults. */
    public static ComponentSettings standard() {
        return new ComponentSettings(Settings.standard());
    }

    public StateSettings state() {
        return new StateSettings(
                settings.of(SettingKeys.NAMING_QUEUE_MAX),
                settings.of(SettingKeys.HEARTBEAT_CHECK_INTERVAL),
                settings.of(SettingKeys.EMPTY_SERVICE_CLEAN)
                        ? settings.of(SettingKeys.EMPTY_SERVICE_EXPIRY)
                        : NEVER,
                settings.of(SettingKeys.EXPIRE_INSTANCE),
                settings.of(SettingKeys.RESTART_GRACE),
                settings.of(SettingKeys.UNCONFIRMED_MAX));
    }

    public AuthSettings auth() {
        return new AuthSettings(settings);
    }

    public ReplicationSettings replication() {
        return new ReplicationSettings(
                settings.of(SettingKeys.AWAY_GRACE),
                settings.of(SettingKeys.INITIAL_STATE_TIMEOUT));
    }

    public PushSettings push() {
        return new PushSettings(
                settings.of(SettingKeys.PUSH_WINDOW_MIN),
                settings.of(SettingKeys.PUSH_WINDOW_MAX),
                settings.of(SettingKeys.PUSH_RETRY_MIN),
                settings.of(SettingKeys.PUSH_RETRY_MAX),
                settings.of(SettingKeys.PUSH_QUEUE_MAX),
                new PushSettings.Memory(SettingKeys.PUSH_MEMORY.name(), pushMemory()));
    }

    public PatternSubscriptionService.Limits servicePatterns() {
        return new PatternSubscriptionService.Limits(
                settings.of(SettingKeys.SERVICE_PATTERNS_MAX),
                settings.of(SettingKeys.SERVICE_MATCHES_MAX));
    }

    public PatternSubscriptionService.Limits configPatterns() {
        return new PatternSubscriptionService.Limits(
                settings.of(SettingKeys.CONFIG_PATTERNS_MAX),
                settings.of(SettingKeys.CONFIG_MATCHES_MAX));
    }

    public HttpLimits http() {
        return new HttpLimits(
                new HttpLimits.Sizes(
                        bytes(SettingKeys.HTTP_HEAD_MAX),
                        bytes(SettingKeys.HTTP_BODY_MAX),
                        inboundMax(SettingKeys.HTTP_INBOUND_MAX, SettingKeys.HTTP_BODY_MAX),
                        memory(SettingKeys.HTTP_UNREAD_MAX)),
                new HttpLimits.Timeouts(
                        settings.of(SettingKeys.HTTP_IDLE_TIMEOUT),
                        settings.of(SettingKeys.HTTP_REQUEST_TIMEOUT),
                        settings.of(SettingKeys.HTTP_WRITE_TIMEOUT),
                        settings.of(SettingKeys.HTTP_LINGER)),
                new HttpLimits.Counts(
                        settings.of(SettingKeys.HTTP_CONNECTIONS_MAX),
                        settings.of(SettingKeys.HTTP_LONG_POLLS_MAX),
                        settings.of(SettingKeys.HTTP_BLOCKING_MAX)));
    }

    public LockService.Leases leases() {
        return new LockService.Leases(
                settings.of(SettingKeys.LOCK_LEASE), settings.of(SettingKeys.LOCK_LEASE_MAX));
    }

    public AllowedNetworks allowedNetworks() {
        return AllowedNetworks.parse(settings.of(SettingKeys.ALLOWED_NETWORKS));
    }

    public AllowedOrigins origins() {
        return AllowedOrigins.of(settings.of(SettingKeys.HTTP_ORIGINS));
    }

    public GrpcLimits grpc() {
        return new GrpcLimits(
                new GrpcLimits.InboundLimits(
                        bytes(SettingKeys.GRPC_MESSAGE_MAX),
                        settings.of(SettingKeys.GRPC_CALLS_MAX),
                        settings.of(SettingKeys.GRPC_RESETS_MAX),
                        bytes(SettingKeys.GRPC_SETUP_MAX),
                        settings.of(SettingKeys.GRPC_PING_INTERVAL_MIN),
                        inboundMax(SettingKeys.GRPC_INBOUND_MAX, SettingKeys.GRPC_MESSAGE_MAX),
                        settings.of(SettingKeys.GRPC_MESSAGE_TIMEOUT)),
                new GrpcLimits.OutboundLimits(
                        settings.of(SettingKeys.GRPC_PUSHES_MAX),
                        settings.of(SettingKeys.GRPC_UNACKED_MAX),
                        settings.of(SettingKeys.GRPC_ANSWERS_MAX),
                        memory(SettingKeys.GRPC_UNREAD_MAX)),
                new GrpcLimits.Timeouts(
                        settings.of(SettingKeys.GRPC_SETUP_TIMEOUT),
                        settings.of(SettingKeys.GRPC_QUIET_AFTER_SETUP),
                        settings.of(SettingKeys.GRPC_IDLE_TIMEOUT),
                        settings.of(SettingKeys.GRPC_DETECTION_TIMEOUT),
                        settings.of(SettingKeys.GRPC_ACK_TIMEOUT),
                        settings.of(SettingKeys.GRPC_BLOCKED_TIMEOUT)));
    }

    public NamingValidator namingValidator() {
        return new NamingValidator(settings.of(SettingKeys.METADATA_MAX));
    }

    public ConfigValidator configValidator() {
        return new ConfigValidator(bytes(SettingKeys.CONTENT_MAX), grpc().clientsTakeBytes());
    }

    public RetentionJob.Retention retention() {
        return new RetentionJob.Retention(
                settings.of(SettingKeys.HISTORY_RETENTION),
                settings.of(SettingKeys.HISTORY_VERSIONS));
    }

    public Duration holdTime() {
        return settings.of(SettingKeys.HOLD_TIME);
    }

    public InstanceOverride.Retention overrideRetention() {
        Duration shortLived =
                settings.of(
                        settings.isGiven(SettingKeys.OVERRIDE_RETENTION)
                                ? SettingKeys.OVERRIDE_RETENTION
                                : SettingKeys.METADATA_EXPIRY);
        return new InstanceOverride.Retention(
                settings.of(SettingKeys.OVERRIDE_RETENTION).toMillis(),
                InstanceOverride.Retention.STANDARD.graceMillis(),
                settings.of(SettingKeys.UNUSED_OVERRIDES_MAX),
                shortLived.toMillis());
    }

    /** Returns the settings of a Raft log whose only initial member is this node. */
    public RaftSettings raft(Path folder, String self) {
        Duration timeout = settings.of(SettingKeys.ELECTION_TIMEOUT);
        Duration delayMax = settings.of(SettingKeys.ELECTION_DELAY_MAX);
        return new RaftSettings(
                new RaftMemberSettings(self, List.of(self), folder, timeout, delayMax),
                new RaftSettings.QueueLimits(
                        settings.of(SettingKeys.LOG_QUEUE_MAX),
                        settings.of(SettingKeys.LOG_QUEUE_SIZE_MAX)),
                settings.of(SettingKeys.LOG_TIMEOUT),
                new RaftSettings.SnapshotPolicy(
                        settings.of(SettingKeys.SNAPSHOT_SIZE),
                        settings.of(SettingKeys.SNAPSHOT_ENTRIES),
                        settings.of(SettingKeys.SNAPSHOT_INTERVAL)));
    }

    public ConfigLog.Limits configMemory() {
        return new ConfigLog.Limits(
                SettingKeys.CONFIG_MEMORY.name(),
                memory(SettingKeys.CONFIG_MEMORY),
                memory(SettingKeys.HISTORY_MEMORY),
                settings.of(SettingKeys.HISTORY_SIZE));
    }

    public NamingWriter.Limits namingMemory() {
        return new NamingWriter.Limits(
                SettingKeys.NAMING_MEMORY.name(),
                memory(SettingKeys.NAMING_MEMORY),
                new NamingWriter.Share(
                        SettingKeys.CLIENT_SHARE.name(), settings.of(SettingKeys.CLIENT_SHARE)));
    }

    /** Returns the memory limits of a node that has these settings and the given heap size. */
    public StateMemoryLimits memory(long heapMax) {
        return new StateMemoryLimits(
                settings.memory(SettingKeys.CONFIG_MEMORY, heapMax),
                settings.memory(SettingKeys.HISTORY_MEMORY, heapMax),
                settings.memory(SettingKeys.NAMING_MEMORY, heapMax));
    }

    /**
     * Checks that the configured memory limits fit into the heap and leave room for requests.
     *
     * @throws SettingException if one limit, or the sum of the limits, is too large
     */
    public void requireRoom(long heapMax) throws SettingException {
        for (SettingKey<Long> key : HEAP_LIMITS) {
            if (settings.of(key) >= heapMax) {
                throw tooLarge(
                        key,
                        key.shown(settings.of(key)),
                        new Phrase("less than the heap, which is {heap}MB")
                                .with("heap", heapMax >> MEGA));
            }
        }
        long stateBytes = durableMemory() + pushMemory();
        if (stateBytes > heapMax / 100 * STATE_PERCENT_MAX) {
            String which =
                    STATE_LIMITS.stream().map(SettingKey::name).collect(Collectors.joining(" + "));
            throw tooLarge(
                    which,
                    new Phrase("{size}MB together").with("size", stateBytes >> MEGA),
                    new Phrase("at most {percent} % of the heap, which is {heap}MB")
                            .with("percent", STATE_PERCENT_MAX)
                            .with("heap", heapMax >> MEGA));
        }
    }

    private long durableMemory() {
        ConfigLog.Limits configs = configMemory();
        return namingMemory().bytes() + configs.configs() + configs.historyRows();
    }

    /**
     * Returns the memory limit for subscriptions. The default value shrinks if the limits for
     * configurations, history and naming leave too little of the heap.
     */
    private long pushMemory() {
        long limit = memory(SettingKeys.PUSH_MEMORY);
        if (settings.of(SettingKeys.PUSH_MEMORY) > 0) {
            return limit;
        }
        long percent = Runtime.getRuntime().maxMemory() / 100;
        long left = percent * STATE_PERCENT_MAX - durableMemory();
        return Math.clamp(left, percent * PUSH_PERCENT_MIN, limit);
    }

    private static SettingException tooLarge(Object setting, Object value, Phrase expected) {
        return new SettingException(
                new Phrase(
                                "{setting}: {value} (expected: {expected}). Lower the value, set it"
                                        + " to 0 so that Pharos chooses the limit, or raise the"
                                        + " heap with JVM_XMX")
                        .with("setting", setting)
                        .with("value", value)
                        .with("expected", expected));
    }

    private long memory(SettingKey<Long> key) {
        return settings.memory(key, Runtime.getRuntime().maxMemory());
    }

    /**
     * Returns the total memory limit for all requests that are being received. If the operator has
     * not set this limit, it is at least large enough for one request of the maximum size.
     *
     * <p>The default is only a small part of the heap, because decoding a form copies the request.
     */
    private long inboundMax(SettingKey<Long> all, SettingKey<Long> one) {
        long limit = memory(all);
        return settings.of(all) > 0
                ? limit
                : Math.max(limit, settings.of(one) + REQUEST_OVERHEAD_BYTES);
    }

    /**
     * Converts the value of a size setting to an int. The allowed range of each such setting
     * guarantees that the value fits.
     */
    private int bytes(SettingKey<Long> size) {
        return Math.toIntExact(settings.of(size));
    }
}
