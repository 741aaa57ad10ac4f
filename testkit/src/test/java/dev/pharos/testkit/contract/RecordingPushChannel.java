package dev.pharos.testkit.contract;

import dev.pharos.server.spi.client.ChangeEvent;
import dev.pharos.server.spi.client.PushChannel;
import dev.pharos.server.spi.client.Subscriber;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * A subscriber that the test controls. It queues the latest change of each subject until it
 * listens.
 */
public final class RecordingPushChannel implements PushChannel {
    private final List<ChangeEvent> received = new ArrayList<>();
    private final SequencedMap<Object, ChangeEvent> waiting = new LinkedHashMap<>();
    private boolean listens = true;
    private boolean acknowledges = true;
    private boolean gone;

    @Override
    public synchronized boolean offer(ChangeEvent event) {
        if (!gone) {
            waiting.putLast(subject(event), event);
            receive();
        }
        return !gone;
    }

    @Override
    public Subscriber subscriber() {
        return new Subscriber("probe", "127.0.0.1", 1, "test", "");
    }

    synchronized void listens(boolean wanted) {
        listens = wanted;
        receive();
    }

    synchronized void acknowledges(boolean wanted) {
        acknowledges = wanted;
    }

    synchronized void leave() {
        gone = true;
        waiting.clear();
    }

    public synchronized List<ChangeEvent> received() {
        return List.copyOf(received);
    }

    private void receive() {
        while (listens && !waiting.isEmpty()) {
            ChangeEvent next = waiting.pollFirstEntry().getValue();
            received.add(next);
            if (acknowledges) {
                next.acknowledgement().arrived();
            } else {
                next.acknowledgement().missing();
            }
        }
    }

    private static Object subject(ChangeEvent event) {
        return switch (event) {
            case ChangeEvent.ServiceChanged changed -> changed.view().value().name();
            case ChangeEvent.ConfigChanged changed -> changed.key();
        };
    }
}
