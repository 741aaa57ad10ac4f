package dev.pharos.server.bootstrap.node;

import dev.pharos.core.review.ReviewState;
import dev.pharos.core.webhook.WebhookState;
import dev.pharos.server.api.endpoint.Endpoints;
import dev.pharos.server.api.webhook.WebhookEndpoints;
import dev.pharos.server.remote.webhook.ConsoleLinks;
import dev.pharos.server.remote.webhook.HttpWebhookSender;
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
import dev.pharos.server.spi.RepeatingTimer;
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
final class Webhooks {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final NodeCore node;
    private final WebhookLog log;
    private final WebhookSender sender;
    private final RequestEvents requests;
    private final long startMillis;
    private @Nullable Runnable work;
    private final RepeatingTimer timer = new RepeatingTimer();

    Webhooks(NodeCore node) {
        this.node = node;
        this.log =
                new WebhookLog(
                        node.runtime(),
                        node.state().of(WebhookState.SUBJECT),
                        node.log().services());
        var networks = AllowedNetworks.parse(node.settings().of(SettingKeys.WEBHOOK_NETWORKS));
        this.sender = new HttpWebhookSender(node.runtime(), networks, TIMEOUT, links());
        this.requests = new RequestEvents(log, node.state().of(ReviewState.SUBJECT)::view);
        this.startMillis = node.runtime().steadyMillis();
    }

    private ConsoleLinks links() {
        String given = node.settings().of(SettingKeys.WEBHOOK_CONSOLE_URL);
        if (!given.isEmpty()) {
            return given.equals(SettingKeys.NO_LINKS) ? ConsoleLinks.NONE : new ConsoleLinks(given);
        }
        return new ConsoleLinks(node.endpoints().url(node.settings(), node.endpoints().host()));
    }

    Endpoints endpoints() {
        return new WebhookEndpoints(
                new WebhookService(
                        log,
                        node.writer("config"),
                        node.services().accounts().access().audit(),
                        node.state().configs(),
                        node.services().namespaces()::requireKnown,
                        sender,
                        requests));
    }

    void start() {
        timer.start(node.runtime(), INTERVAL, node.runtime().tasks(), this::isInUse, this::tick);
        node.onClose(timer::close);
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
        Settings settings = node.settings();
        StateMachines state = node.state();
        // The leader sends the webhook events, but only after it has caught up. A leader that is
        // still replaying its Raft log would send old events again.
        BooleanSupplier leads =
                () ->
                        !timer.isClosed()
                                && node.view().isLeading()
                                && state.whyUnreadable().isEmpty();
        var dispatcher = new WebhookDispatcher(log, sender, leads, node.findings());
        var configs = new ConfigEvents(log, state.configs(), node.log().configs()::barrier);
        var delays =
                new ServiceEvents.Delays(
                        settings.of(SettingKeys.WEBHOOK_SERVICE_DELAY),
                        settings.of(SettingKeys.RESTART_GRACE),
                        settings.of(SettingKeys.AWAY_GRACE));
        var outages = new ServiceEvents(log, state.naming(), node.view(), delays, startMillis);
        var findings =
                new FindingEvents(log, node.findings(), node.view(), dispatcher::sendDirectly);
        List<Runnable> ofAll = List.of(outages::check, findings::check);
        List<Runnable> ofLeader =
                Stream.concat(ofAll.stream(), Stream.<Runnable>of(configs::check, requests::check))
                        .toList();
        return () -> dispatcher.tick(leads.getAsBoolean() ? ofLeader : ofAll);
    }
}
