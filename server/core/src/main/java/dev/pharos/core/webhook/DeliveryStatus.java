package dev.pharos.core.webhook;

/**
 * The delivery status of one webhook. Times are in milliseconds since 1970, and 0 means never.
 *
 * @param failure the reason for the last failed attempt, as the code of a {@code Phrase} or in
 *     English
 * @param failures the number of failed attempts since the last success
 * @param dropped the number of events that were lost because the queue was full. Saving the webhook
 *     resets this count.
 */
public record DeliveryStatus(
        long successMillis,
        long failureMillis,
        String failure,
        int failures,
        long dropped,
        long droppedMillis) {
    static final DeliveryStatus NONE = new DeliveryStatus(0, 0, "", 0, 0, 0);

    DeliveryStatus succeeded(long atMillis) {
        return new DeliveryStatus(atMillis, failureMillis, failure, 0, dropped, droppedMillis);
    }

    DeliveryStatus failed(String reason, long atMillis) {
        return new DeliveryStatus(
                successMillis, atMillis, reason, failures + 1, dropped, droppedMillis);
    }

    DeliveryStatus droppedOne(long atMillis) {
        return new DeliveryStatus(
                successMillis, failureMillis, failure, failures, dropped + 1, atMillis);
    }

    DeliveryStatus withoutCounts() {
        return new DeliveryStatus(successMillis, failureMillis, failure, 0, 0, 0);
    }
}
