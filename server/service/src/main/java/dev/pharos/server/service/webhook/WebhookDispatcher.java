package dev.pharos.server.service.webhook;

import dev.pharos.core.model.FaultException;
import dev.pharos.core.webhook.DeliveryStatus;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.core.webhook.WebhookView;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the tasks that produce and send webhook events, and warns the operator about failing
 * webhooks. Each event source and each webhook has its own task, so that they cannot delay each
 * other.
 *
 * <p>The class is thread-safe and never blocks.
 */
public final class WebhookDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookDispatcher.class);
    private static final int FAILURES_REPORTED = 5;
    private static final Duration DROPS_REPORTED = Duration.ofDays(1);

    private final WebhookLog log;
    private final WebhookSender sender;
    private final BooleanSupplier leads;
    private final Findings findings;
    private final Map<String, Outbox> outboxes = new ConcurrentHashMap<>();
    private final ChatPace pace = new ChatPace();
    private final Set<Object> running = ConcurrentHashMap.newKeySet();

    public WebhookDispatcher(
            WebhookLog log, WebhookSender sender, BooleanSupplier leads, Findings findings) {
        this.log = log;
        this.sender = sender;
        this.leads = leads;
        this.findings = findings;
    }

    /**
     * Starts one task for each event source and one task for each webhook. A task is skipped if its
     * previous run has not finished yet.
     */
    public void tick(List<Runnable> sources) {
        WebhookView view = log.view();
        for (String name : List.copyOf(outboxes.keySet())) {
            if (view.entries().get(name).isEmpty()) {
                outboxes.remove(name);
                findings.withdraw(FindingKind.WEBHOOK_FAILING, name);
                findings.withdraw(FindingKind.WEBHOOK_DROPPED, name);
            }
        }
        sources.forEach(source -> start(source, source));
        for (WebhookView.Entry entry : view.entries().values()) {
            Outbox outbox = outbox(entry.webhook());
            start(outbox, () -> outbox.run(leads));
            report(entry.webhook().name(), entry.status());
        }
    }

    /**
     * Sends an event from this node, without queuing it in the replicated log. The event is lost if
     * the node stops before it is delivered.
     */
    public void sendDirectly(WebhookEvent event) {
        log.view().entries().values().stream()
                .map(WebhookView.Entry::webhook)
                .filter(one -> one.wants(event))
                .forEach(one -> outbox(one).addDirect(event));
    }

    private Outbox outbox(Webhook webhook) {
        return outboxes.computeIfAbsent(
                webhook.name(), name -> new Outbox(name, log, sender, pace));
    }

    private void start(Object owner, Runnable work) {
        if (running.add(owner)) {
            log.runtime().tasks().execute(() -> run(owner, work));
        }
    }

    private void run(Object owner, Runnable work) {
        try {
            work.run();
        } catch (FaultException e) { // problems of the replicated log are reported elsewhere
            LOG.debug("a webhook task failed and will be retried: {}", e.getMessage());
        } catch (RuntimeException e) { // a failing webhook must not stop the node
            LOG.error("a webhook task failed unexpectedly and will be retried", e);
        } finally {
            running.remove(owner);
        }
    }

    private void report(String name, DeliveryStatus status) {
        findings.update(
                status.failures() >= FAILURES_REPORTED,
                FindingKind.WEBHOOK_FAILING.at(name).with("count", status.failures()));
        long sinceDropMillis = log.runtime().millis() - status.droppedMillis();
        findings.update(
                status.dropped() > 0 && sinceDropMillis < DROPS_REPORTED.toMillis(),
                FindingKind.WEBHOOK_DROPPED.at(name).with("count", status.dropped()));
    }
}
