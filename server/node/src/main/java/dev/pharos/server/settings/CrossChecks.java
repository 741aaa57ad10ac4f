package dev.pharos.server.settings;

import dev.pharos.core.model.Phrase;
import java.util.List;

/** Checks pairs of settings in which one setting must not exceed the other setting. */
final class CrossChecks {
    private static final List<Ordering<?>> PAIRS =
            List.of(
                    new Ordering<>(SettingKeys.PUSH_WINDOW_MIN, SettingKeys.PUSH_WINDOW_MAX, false),
                    new Ordering<>(SettingKeys.PUSH_RETRY_MIN, SettingKeys.PUSH_RETRY_MAX, false),
                    new Ordering<>(SettingKeys.CONTENT_MAX, SettingKeys.HTTP_BODY_MAX, false),
                    new Ordering<>(SettingKeys.HTTP_BODY_MAX, SettingKeys.HTTP_INBOUND_MAX, true),
                    new Ordering<>(SettingKeys.GRPC_SETUP_MAX, SettingKeys.GRPC_MESSAGE_MAX, false),
                    new Ordering<>(
                            SettingKeys.GRPC_MESSAGE_MAX, SettingKeys.GRPC_INBOUND_MAX, true));

    private CrossChecks() {}

    /**
     * Requires that the setting {@code least} does not exceed the setting {@code most}.
     *
     * @param isOpen true if {@code most} has the default value 0 for "automatic". The check is
     *     skipped for that value.
     */
    private record Ordering<T extends Comparable<T>>(
            SettingKey<T> least, SettingKey<T> most, boolean isOpen) {
        void require(Settings settings) throws SettingException {
            T low = settings.of(least);
            T high = settings.of(most);
            if (low.compareTo(high) <= 0 || (isOpen && high.equals(most.standard()))) {
                return;
            }
            throw new SettingException(
                    least,
                    least.shown(low),
                    new Phrase("at most {setting}, which is {value}")
                            .with("setting", most)
                            .with("value", most.shown(high)));
        }
    }

    /**
     * Checks all pairs of settings.
     *
     * @throws SettingException for the first pair of settings that contradict each other
     */
    static void require(Settings settings) throws SettingException {
        for (Ordering<?> ordering : PAIRS) {
            ordering.require(settings);
        }
    }
}
