package dev.pharos.server.push;

import dev.pharos.core.model.ConfigKey;
import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/** A configuration with its listeners. Use it only on the dispatcher's loop. */
final class WatchedConfig implements PushRetries.Watched {
    private final Set<PushChannel> watchers = LinkedHashSet.newLinkedHashSet(1);
    private final PushRetries retries;

    WatchedConfig(PushRetries retries) {
        this.retries = retries;
    }

    @Override
    public boolean hasSubscriber(PushChannel channel) {
        return watchers.contains(channel);
    }

    void watch(PushChannel channel) {
        watchers.add(channel);
    }

    /** Removes a listener. Returns whether no listeners are left. */
    boolean unwatch(PushChannel channel) {
        watchers.remove(channel);
        retries.cancel(this, channel);
        return watchers.isEmpty();
    }

    List<PushChannel> watchers() {
        return List.copyOf(watchers);
    }

    void changed(ConfigKey key, long sinceNanos, BiPredicate<ConfigKey, PushChannel> isHeld) {
        for (PushChannel channel : List.copyOf(watchers)) {
            if (!isHeld.test(key, channel)) {
                push(key, sinceNanos, channel);
            }
        }
    }

    private void push(ConfigKey key, long sinceNanos, PushChannel channel) {
        if (!watchers.contains(channel)) {
            return;
        }
        ChangeEvent.Acknowledgement acknowledgement =
                retries.acknowledgement(
                        this, channel, sinceNanos, () -> push(key, sinceNanos, channel));
        if (!channel.offer(new ChangeEvent.ConfigChanged(key, acknowledgement))) {
            unwatch(channel);
        }
    }
}
