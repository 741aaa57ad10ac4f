package dev.pharos.server.cluster.codec;

import dev.pharos.core.webhook.DeliveryStatus;
import dev.pharos.core.webhook.HistoryCursor;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.WebhookCommand;
import dev.pharos.core.webhook.WebhookCommand.Advance;
import dev.pharos.core.webhook.WebhookCommand.Observe;
import dev.pharos.core.webhook.WebhookCommand.RecordAttempt;
import dev.pharos.core.webhook.WebhookCommand.Remove;
import dev.pharos.core.webhook.WebhookCommand.Save;
import dev.pharos.core.webhook.WebhookCommand.Transition;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.core.webhook.WebhookState;
import dev.pharos.core.webhook.WebhookView;
import dev.pharos.core.webhook.WebhookView.Condition;
import dev.pharos.core.webhook.WebhookView.Entry;
import dev.pharos.core.webhook.WebhookView.Queued;

/** Binary format of webhooks and of the queue of events that wait for delivery. */
final class WebhookCodec {
    private WebhookCodec() {}

    static SubjectCodec<WebhookCommand, WebhookView> create() {
        SubjectCodec<WebhookCommand, WebhookView> codec = new SubjectCodec<>(WebhookState.SUBJECT);
        codec.head(18, WebhookCodec::position);
        codec.parts(19, view -> view.entries().values(), WebhookCodec::entry, WebhookView::with);
        codec.parts(20, view -> view.queue().values(), WebhookCodec::queued, WebhookView::with);
        codec.parts(
                21, view -> view.conditions().values(), WebhookCodec::condition, WebhookView::with);

        Variants<WebhookCommand> all = codec.commands();
        all.add(87, Save.class, WebhookCodec::save);
        all.add(88, Remove.class, io -> new Remove(io.text(Remove::name)));
        all.add(89, Advance.class, WebhookCodec::advance);
        all.addIf(117, Observe.class, WebhookCodec::hasDecisions, WebhookCodec::observe);
        all.add(90, Observe.class, WebhookCodec::observe);
        all.add(91, RecordAttempt.class, WebhookCodec::recordAttempt);
        return codec;
    }

    /** The stored format gives a command with approvals or rejections a type of its own. */
    private static boolean hasDecisions(Observe observe) {
        return observe.transitions().stream()
                .flatMap(one -> one.event().stream())
                .map(WebhookEvent::type)
                .anyMatch(
                        type ->
                                type == WebhookEvent.Type.REQUEST_APPROVED
                                        || type == WebhookEvent.Type.REQUEST_REJECTED);
    }

    private static WebhookView position(WebhookView view, Fields<WebhookView> io) {
        return view.with(
                io.field(WebhookView::cursor, WebhookCodec::cursor),
                io.int64(WebhookView::lastNumber));
    }

    private static Save save(Fields<Save> io) {
        return new Save(
                io.field(Save::webhook, WebhookCodec::webhook),
                io.flag(Save::isNew),
                io.field(Save::start, WebhookCodec::cursor));
    }

    private static Advance advance(Fields<Advance> io) {
        return new Advance(
                io.field(Advance::from, WebhookCodec::cursor),
                io.field(Advance::to, WebhookCodec::cursor),
                io.list(Advance::events, WebhookCodec::event),
                io.int64(Advance::atMillis));
    }

    private static Observe observe(Fields<Observe> io) {
        return new Observe(
                io.text(Observe::observer),
                io.list(Observe::transitions, WebhookCodec::transition),
                io.int64(Observe::atMillis));
    }

    private static RecordAttempt recordAttempt(Fields<RecordAttempt> io) {
        return new RecordAttempt(
                io.text(RecordAttempt::name),
                io.int64(RecordAttempt::upTo),
                io.optional(RecordAttempt::failure, Formats.TEXT),
                io.int64(RecordAttempt::atMillis));
    }

    private static Entry entry(Fields<Entry> io) {
        return new Entry(
                io.field(Entry::webhook, WebhookCodec::webhook),
                io.field(Entry::status, WebhookCodec::status));
    }

    private static DeliveryStatus status(Fields<DeliveryStatus> io) {
        return new DeliveryStatus(
                io.int64(DeliveryStatus::successMillis),
                io.int64(DeliveryStatus::failureMillis),
                io.text(DeliveryStatus::failure),
                io.int32(DeliveryStatus::failures),
                io.int64(DeliveryStatus::dropped),
                io.int64(DeliveryStatus::droppedMillis));
    }

    private static Queued queued(Fields<Queued> io) {
        return new Queued(
                io.int64(Queued::number),
                io.field(Queued::event, WebhookCodec::event),
                io.list(Queued::recipients, Formats.WORD));
    }

    private static Condition condition(Fields<Condition> io) {
        return new Condition(
                io.text(Condition::topic), io.list(Condition::observers, Formats.WORD));
    }

    private static Webhook webhook(Fields<Webhook> io) {
        return new Webhook(
                io.text(Webhook::name),
                io.text(Webhook::url),
                io.constant(Webhook::format, Webhook.Format.class),
                io.text(Webhook::secret),
                io.list(Webhook::kinds, Format.constant(WebhookEvent.Kind.class)),
                io.list(Webhook::namespaces, ConfigFields.NAMESPACE),
                io.constant(Webhook::language, Webhook.Language.class));
    }

    private static HistoryCursor cursor(Fields<HistoryCursor> io) {
        return new HistoryCursor(
                io.int64(HistoryCursor::number),
                io.text(HistoryCursor::key),
                io.int64(HistoryCursor::atMillis),
                io.list(HistoryCursor::gaps, Formats.INT64),
                io.int64(HistoryCursor::startMillis));
    }

    private static WebhookEvent event(Fields<WebhookEvent> io) {
        return new WebhookEvent(
                io.text(WebhookEvent::id),
                io.constant(WebhookEvent::type, WebhookEvent.Type.class),
                io.int64(WebhookEvent::atMillis),
                io.optional(WebhookEvent::namespace, ConfigFields.NAMESPACE),
                io.field(WebhookEvent::details, Format.of(ByteWriter::texts, ByteReader::texts)));
    }

    private static Transition transition(Fields<Transition> io) {
        return new Transition(
                io.text(Transition::topic),
                io.flag(Transition::holds),
                io.optional(Transition::event, WebhookCodec::event));
    }
}
