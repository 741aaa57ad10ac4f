package dev.pharos.core.webhook;

import dev.pharos.core.command.Outcome;
import dev.pharos.core.command.Subject;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.webhook.WebhookCommand.Advance;
import dev.pharos.core.webhook.WebhookCommand.Observe;
import dev.pharos.core.webhook.WebhookCommand.RecordAttempt;
import dev.pharos.core.webhook.WebhookCommand.Remove;
import dev.pharos.core.webhook.WebhookCommand.Save;
import dev.pharos.core.webhook.WebhookCommand.Transition;
import dev.pharos.core.webhook.WebhookView.Condition;
import dev.pharos.core.webhook.WebhookView.Entry;
import dev.pharos.core.webhook.WebhookView.Queued;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The state machine of webhooks. It includes the event queue, so that no event is lost when the
 * sending node fails.
 *
 * <p>It holds at most {@value #WEBHOOKS_MAX} webhooks and {@value #QUEUED_MAX} events. When the
 * queue is full, the oldest event is removed. That event counts as dropped for each webhook that
 * had not received it.
 */
public final class WebhookState implements Subject.State<WebhookCommand, WebhookView> {
    public static final Subject<WebhookCommand, WebhookView> SUBJECT =
            new Subject<>("webhooks", WebhookCommand.class, WebhookState::new);

    static final int WEBHOOKS_MAX = 32;
    static final int QUEUED_MAX = 10_000;
    private static final int CONDITIONS_MAX = 50_000;
    private static final Phrase WEBHOOK = new Phrase("webhook");

    private WebhookView view = WebhookView.EMPTY;

    @Override
    public WebhookView view() {
        return view;
    }

    @Override
    public void restore(WebhookView other) {
        view = other;
    }

    @Override
    public Outcome apply(WebhookCommand command) {
        return Outcome.of(() -> change(command));
    }

    private void change(WebhookCommand command) {
        switch (command) {
            case Save save -> save(save);
            case Remove(String name) -> remove(name);
            case Advance advance -> advance(advance);
            case Observe observe -> observe(observe);
            case RecordAttempt attempt -> record(attempt);
        }
    }

    private void save(Save save) {
        String name = save.webhook().name();
        Optional<Entry> before = view.entries().get(name);
        if (save.isNew() == before.isPresent()) {
            throw save.isNew()
                    ? FaultException.failedPrecondition(
                            WEBHOOK, name, new Phrase("it exists already"))
                    : FaultException.notFound(WEBHOOK, name);
        }
        if (save.isNew() && view.entries().size() >= WEBHOOKS_MAX) {
            throw FaultException.tooLarge(
                    Phrase.inContext("limit", "webhooks"), WEBHOOKS_MAX + 1, WEBHOOKS_MAX);
        }
        if (!view.wants(WebhookEvent.Kind.CONFIG)) {
            view = view.with(save.start(), view.lastNumber());
        }
        // Earlier attempts say nothing about another URL.
        DeliveryStatus status =
                before.filter(one -> one.webhook().url().equals(save.webhook().url()))
                        .map(Entry::status)
                        .orElse(DeliveryStatus.NONE);
        view = view.with(new Entry(save.webhook(), status.withoutCounts()));
    }

    private void remove(String name) {
        if (view.entries().get(name).isEmpty()) {
            throw FaultException.notFound(WEBHOOK, name);
        }
        dequeue(name, Long.MAX_VALUE);
        view = view.without(name);
        // When the last webhook is removed, forget all active alerts, such as "disk full". Nodes
        // update alerts only while a webhook exists, so these alerts would never end.
        if (view.entries().isEmpty()) {
            view = WebhookView.EMPTY.with(HistoryCursor.NONE, view.lastNumber());
        }
    }

    private void advance(Advance advance) {
        if (view.cursor().equals(advance.from())) {
            view = view.with(advance.to(), view.lastNumber());
            advance.events().forEach(event -> enqueue(event, advance.atMillis()));
        }
    }

    private void observe(Observe observe) {
        if (view.entries().isEmpty()) {
            return;
        }
        long size =
                view.conditions().size()
                        + observe.transitions().stream().filter(Transition::holds).count();
        if (size > Math.max(CONDITIONS_MAX, view.conditions().size())) {
            throw FaultException.tooLarge(new Phrase("conditions"), size, CONDITIONS_MAX);
        }
        for (Transition one : observe.transitions()) {
            List<String> before =
                    view.conditions().get(one.topic()).map(Condition::observers).orElse(List.of());
            List<String> now = without(before, observe.observer());
            if (one.holds()) {
                now.add(observe.observer());
            }
            view = view.with(new Condition(one.topic(), now));
            if (before.isEmpty() != now.isEmpty()) {
                one.event().ifPresent(event -> enqueue(event, observe.atMillis()));
            }
        }
    }

    private void record(RecordAttempt attempt) {
        if (attempt.failure().isPresent()) {
            update(
                    attempt.name(),
                    status -> status.failed(attempt.failure().get(), attempt.atMillis()));
        } else {
            dequeue(attempt.name(), attempt.upTo());
            update(attempt.name(), status -> status.succeeded(attempt.atMillis()));
        }
    }

    private void enqueue(WebhookEvent event, long atMillis) {
        List<String> recipients =
                view.entries().values().stream()
                        .map(Entry::webhook)
                        .filter(one -> one.wants(event))
                        .map(Webhook::name)
                        .toList();
        view = view.with(new Queued(view.lastNumber() + 1, event, recipients));
        if (view.queue().size() > QUEUED_MAX) {
            Queued oldest = view.queue().ceiling(0L).orElseThrow();
            view = view.with(new Queued(oldest.number(), oldest.event(), List.of()));
            oldest.recipients()
                    .forEach(name -> update(name, status -> status.droppedOne(atMillis)));
        }
    }

    private void dequeue(String name, long upTo) {
        for (Queued one : view.waiting(name)) {
            if (one.number() <= upTo) {
                List<String> recipients = without(one.recipients(), name);
                view = view.with(new Queued(one.number(), one.event(), recipients));
            }
        }
    }

    private void update(String name, UnaryOperator<DeliveryStatus> change) {
        Optional<Entry> entry = view.entries().get(name);
        entry.ifPresent(
                one -> view = view.with(new Entry(one.webhook(), change.apply(one.status()))));
    }

    private static List<String> without(List<String> names, String name) {
        List<String> others = new ArrayList<>(names);
        others.remove(name);
        return others;
    }
}
