package dev.pharos.server.bootstrap.node;

import dev.pharos.core.review.ReviewState;
import dev.pharos.core.webhook.WebhookState;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.webhook.WebhookEndpoints;
import dev.pharos.server.bootstrap.ports.AdvertisedEndpoints;
import dev.pharos.server.bootstrap.ports.TlsPorts;
import dev.pharos.server.bootstrap.services.AccountServices;
import dev.pharos.server.bootstrap.services.NodeServices;
import dev.pharos.server.remote.webhook.ConsoleLinks;
import dev.pharos.server.remote.webhook.HttpWebhookSender;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.service.DecisionLog;
import dev.pharos.server.service.webhook.ConfigEvents;
import dev.pharos.server.service.webhook.FindingEvents;
import dev.pharos.server.service.webhook.RequestEvents;
import dev.pharos.server.service.webhook.ServiceEvents;
import dev.pharos.server.service.webhook.WebhookDispatcher;
import dev.pharos.server.service.webhook.WebhookLog;
import dev.pharos.server.service.webhook.WebhookSender;
import dev.pharos.server.service.webhook.WebhookService;
import dev.pharos.server.settings.SettingKeys;
import dev.pharos.server.settings.Settings;
import dev.pharos.server.spi.AllowedNetworks;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.LevelGate;
import dev.pharos.server.state.StateMachines;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the webhook components of a node.
 *
 * <p>The components that watch for events and send messages are created only when the first webhook
 * exists. This class checks once a second whether a webhook exists.
 */
public final class Webhooks implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final NodeRuntime runtime;
    private final StateMachines state;
    private final NodeServices services;
    private final NodeInfo info;
    private final WebhookLog log;
    private final WebhookSender sender;
    private final RequestEvents requests;
    private final long startMillis;
    private @Nullable Runnable work;
    private final RepeatingTimer timer = new RepeatingTimer();

    /** Creates the components. {@code commands} is the Raft log that stores the webhooks. */
    public Webhooks(ClientApis apis, StateMachines state, LevelGate gate, CommandLog commands) {
        this.runtime = apis.runtime();
        this.state = state;
        this.services = apis.services();
        this.info = apis.info();
        this.log = new WebhookLog(runtime, state.of(WebhookState.SUBJECT), commands);
        this.sender =
                new HttpWebhookSender(
                        runtime,
                        AllowedNetworks.parse(info.settings().of(SettingKeys.WEBHOOK_NETWORKS)),
                        TIMEOUT,
                        links(info));
        this.requests = new RequestEvents(log, state.of(ReviewState.SUBJECT)::view, gate);
        this.startMillis = runtime.steadyMillis();
    }

    private static ConsoleLinks links(NodeInfo info) {
        String given = info.settings().of(SettingKeys.WEBHOOK_CONSOLE_URL);
        if (!given.isEmpty()) {
            return given.equals(SettingKeys.NO_LINKS) ? ConsoleLinks.NONE : new ConsoleLinks(given);
        }
        AdvertisedEndpoints own = info.endpoints();
        String scheme = new TlsPorts(info.settings()).isHttpsOnly() ? "https://" : "http://";
        boolean isBareIpv6 = own.host().contains(":") && !own.host().startsWith("[");
        String host = isBareIpv6 ? "[" + own.host() + "]" : own.host();
        return new ConsoleLinks(scheme + host + ":" + own.httpPort() + own.context());
    }

    public Endpoints endpoints() {
        AccountServices accounts = services.accounts();
        CommandWriter writer =
                new CommandWriter(log.log(), accounts.access(), new DecisionLog("config"));
        return new WebhookEndpoints(
                new WebhookService(
                        log,
                        writer,
                        accounts.access().audit(),
                        state.configs(),
                        services.namespaces()::requireKnown,
                        sender,
                        requests));
    }

    public void start() {
        timer.start(runtime, INTERVAL, runtime.tasks(), this::isInUse, this::tick);
    }

    /** Returns whether a webhook has existed at any time since the start. */
    private boolean isInUse() {
        return work != null || !log.machine().view().entries().isEmpty();
    }

    private void tick() {
        if (work == null) {
            work = assemble();
        }
        work.run();
    }

    private Runnable assemble() {
        Settings settings = info.settings();
        // The leader sends the webhook events, but only after it has caught up. A leader that is
        // still replaying its Raft log would send old events again.
        BooleanSupplier leads =
                () -> !timer.isClosed() && info.view().isLeading() && state.staleReason().isEmpty();
        var dispatcher = new WebhookDispatcher(log, sender, leads, info.findings());
        var configs = new ConfigEvents(log, state.configs(), services.configBarrier());
        var delays =
                new ServiceEvents.Delays(
                        settings.of(SettingKeys.WEBHOOK_SERVICE_DELAY),
                        settings.of(SettingKeys.RESTART_GRACE),
                        settings.of(SettingKeys.AWAY_GRACE));
        var outages = new ServiceEvents(log, state.naming(), info.view(), delays, startMillis);
        var findings =
                new FindingEvents(log, info.findings(), info.view(), dispatcher::sendDirectly);
        List<Runnable> ofAll = List.of(outages::check, findings::check);
        List<Runnable> ofLeader =
                Stream.concat(ofAll.stream(), Stream.<Runnable>of(configs::check, requests::check))
                        .toList();
        return () -> dispatcher.tick(leads.getAsBoolean() ? ofLeader : ofAll);
    }

    @Override
    public void close() {
        timer.close();
    }
}
