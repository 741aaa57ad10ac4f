package dev.pharos.core.webhook;

import dev.pharos.core.model.Namespace;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An event that is sent to webhooks. It contains names, but never the content of a configuration.
 *
 * @param id an id that stays the same when the delivery is retried
 * @param type the type, such as {@code config.removed}
 * @param atMillis the time of the event, in milliseconds since 1970
 */
public record WebhookEvent(
        String id,
        Type type,
        long atMillis,
        Optional<Namespace> namespace,
        Map<String, String> details) {
    /**
     * A category of events that a webhook can subscribe to. Kinds are stored by name, so do not
     * rename them.
     */
    public enum Kind {
        CONFIG,
        REQUEST,
        SERVICE,
        FINDING
    }

    /** The type of an event. Types are stored by name, so do not rename them. */
    public enum Type {
        CONFIG_PUBLISHED,
        CONFIG_REMOVED,
        REQUEST_WAITING,
        REQUEST_APPROVED,
        REQUEST_REJECTED,
        SERVICE_DOWN,
        FINDING_REPORTED,
        WEBHOOK_TEST
    }

    public WebhookEvent {
        details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
    }

    public Kind kind() {
        return switch (type) {
            case CONFIG_PUBLISHED, CONFIG_REMOVED -> Kind.CONFIG;
            case REQUEST_WAITING, REQUEST_APPROVED, REQUEST_REJECTED -> Kind.REQUEST;
            case SERVICE_DOWN -> Kind.SERVICE;
            case FINDING_REPORTED, WEBHOOK_TEST -> Kind.FINDING;
        };
    }

    /** Returns the value of a detail, or an empty string if the event has no such detail. */
    public String detail(String name) {
        return details.getOrDefault(name, "");
    }
}
