package dev.pharos.server.service.webhook;

import static dev.pharos.server.spi.StageFailures.await;

import dev.pharos.core.model.ExpectedVersion;
import dev.pharos.core.model.FaultException;
import dev.pharos.core.model.Namespace;
import dev.pharos.core.model.Phrase;
import dev.pharos.core.webhook.HistoryCursor;
import dev.pharos.core.webhook.Webhook;
import dev.pharos.core.webhook.Webhook.Format;
import dev.pharos.core.webhook.WebhookCommand;
import dev.pharos.core.webhook.WebhookEvent;
import dev.pharos.core.webhook.WebhookView;
import dev.pharos.server.service.AuditTrail;
import dev.pharos.server.service.CommandWriter;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.state.ConfigStateMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lets administrators list, add, change, remove and test webhooks.
 *
 * <p>Errors are thrown as a {@code FaultException}, with {@code Denied} if the caller is not an
 * administrator. The class is thread-safe, and its methods block.
 *
 * @param requireKnown throws if a namespace is unknown, because its id is probably mistyped
 */
public record WebhookService(
        WebhookLog log,
        CommandWriter writer,
        AuditTrail audit,
        ConfigStateMachine configs,
        Consumer<Namespace> requireKnown,
        WebhookSender sender,
        RequestEvents requests) {
    private static final int URL_MAX = 2_000;
    private static final int SECRET_MAX = 256;
    private static final int NAMESPACES_MAX = 100;
    private static final int NAMESPACE_LENGTH_MAX = 128;
    private static final Phrase WEBHOOKS = new Phrase("webhooks");

    /**
     * The settings to apply to a webhook. An absent setting keeps its current value, or gets its
     * default in a new webhook.
     */
    public record Values(
            Optional<String> url,
            Optional<Format> format,
            Optional<String> secret,
            Optional<List<WebhookEvent.Kind>> kinds,
            Optional<List<Namespace>> namespaces,
            Optional<Webhook.Language> language) {
        Webhook over(Webhook old) {
            return new Webhook(
                    old.name(),
                    url.orElse(old.url()),
                    format.orElse(old.format()),
                    secret.orElse(old.secret()),
                    kinds.orElse(old.kinds()),
                    namespaces.orElse(old.namespaces()),
                    language.orElse(old.language()));
        }

        /** Returns a fixed text, so that the URL and the secret never appear in logs. */
        @Override
        public String toString() {
            return "values of a webhook";
        }
    }

    /**
     * Returns all webhooks with their queues. Without a leader, it returns the last state that this
     * node knows.
     */
    public WebhookView list(Caller caller) {
        writer.access().requireAdmin(caller, WEBHOOKS);
        WebhookLog.succeeds(log.log().barrier());
        log.machine().requireCaughtUp();
        return log.view();
    }

    /** Adds a webhook. By default it gets all events, as JSON. */
    public void add(Caller caller, String name, Values values) {
        writer.access().requireAdmin(caller, WEBHOOKS);
        if (!name.matches("[\\p{L}\\p{N}][\\p{L}\\p{N}._-]{0,63}")) {
            throw FaultException.invalid(
                    "name",
                    name,
                    new Phrase("up to 64 letters, digits, dots, hyphens and underscores"));
        }
        List<WebhookEvent.Kind> kinds = List.of(WebhookEvent.Kind.values());
        var standard =
                new Webhook(name, "", Format.JSON, "", kinds, List.of(), Webhook.Language.EN);
        save(caller, standard, values, true);
    }

    /** Changes a webhook, and resets its counts of failures and dropped events. */
    public void change(Caller caller, String name, Values values) {
        save(caller, find(caller, name), values, false);
    }

    public void remove(Caller caller, String name) {
        var _ = find(caller, name);
        await(writer.append(caller, new WebhookCommand.Remove(name)));
    }

    /**
     * Sends a test message from this node immediately. Returns the reason for a failure, or empty
     * if the message was accepted. The result enters the status of the webhook.
     */
    public Optional<Phrase> test(Caller caller, String name) {
        Webhook webhook = find(caller, name);
        long now = log.runtime().millis();
        var event =
                new WebhookEvent(
                        Conditions.id(name, now),
                        WebhookEvent.Type.WEBHOOK_TEST,
                        now,
                        Optional.empty(),
                        Map.of("user", caller.user()));
        await(audit.record(caller, new Phrase("test-webhook name={name}").with("name", name)));
        Optional<Phrase> failure =
                sender.send(webhook, List.of(event)).map(WebhookSender.Failure::phrase);
        // The number 0 belongs to no queued event, so the queue stays as it is.
        WebhookLog.succeeds(
                log.log()
                        .append(
                                new WebhookCommand.RecordAttempt(
                                        name,
                                        0,
                                        failure.map(Phrase::encode),
                                        log.runtime().millis())));
        return failure;
    }

    private Webhook find(Caller caller, String name) {
        Optional<Webhook> found = list(caller).entries().get(name).map(WebhookView.Entry::webhook);
        caller.expected().require(found.map(Webhook::digest).orElse(ExpectedVersion.NONE), name);
        return found.orElseThrow(() -> FaultException.notFound(new Phrase("webhook"), name));
    }

    private void save(Caller caller, Webhook before, Values values, boolean isNew) {
        Webhook webhook = values.over(before);
        checkUrl(webhook);
        checkSecret(webhook);
        if (webhook.kinds().isEmpty()) {
            throw FaultException.invalid(
                    "events", "", new Phrase("one or more of config, request, service, finding"));
        }
        FaultException.requireAtMost("namespaces", webhook.namespaces().size(), NAMESPACES_MAX);
        for (Namespace one : webhook.namespaces()) {
            Optional<Phrase> expected = one.expected(NAMESPACE_LENGTH_MAX);
            if (expected.isPresent()) {
                throw FaultException.invalid("namespaces", one.id(), expected.get());
            }
            if (!before.namespaces().contains(one)) {
                requireKnown.accept(one);
            }
        }
        configs.requireCaughtUp();
        HistoryCursor start = HistoryScan.end(configs.historyRows(), log.runtime().millis());
        boolean hadRequests = log.view().wants(WebhookEvent.Kind.REQUEST);
        await(writer.append(caller, new WebhookCommand.Save(webhook, isNew, start)));
        // The first check treats all existing decisions as old. Run it now, so that a decision
        // right after this call causes an event.
        if (!hadRequests && webhook.kinds().contains(WebhookEvent.Kind.REQUEST)) {
            requests.check();
        }
    }

    /**
     * Validates the URL. The error messages never quote the URL, because it may contain a token.
     */
    private void checkUrl(Webhook webhook) {
        FaultException.requireAtMost("url", webhook.url().length(), URL_MAX);
        Optional<WebhookUrl> url = WebhookUrl.parse(webhook.url());
        if (url.isEmpty()) {
            throw FaultException.invalid(
                    "url",
                    webhook.url().isEmpty() ? "" : new Phrase("not a valid URL"),
                    new Phrase(
                            "http:// or https:// and a host, such as https://example.com/hook; the"
                                    + " URL must not contain spaces, a user name (user@) or #"));
        }
        Optional<String> refusal = sender.refusal(url.get());
        if (refusal.isPresent()) {
            throw FaultException.invalid(
                    "url", refusal.get(), new Phrase("an address in the allowed networks"));
        }
    }

    private static void checkSecret(Webhook webhook) {
        FaultException.requireAtMost("secret", webhook.secret().length(), SECRET_MAX);
        if (!webhook.secret().isEmpty()
                && (webhook.format() == Format.WECOM || webhook.format() == Format.SLACK)) {
            throw FaultException.invalid(
                    "secret",
                    new Phrase("set"),
                    new Phrase("no secret, because WeCom and Slack do not check signatures"));
        }
    }
}
