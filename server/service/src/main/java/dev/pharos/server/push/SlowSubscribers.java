package dev.pharos.server.push;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.client.Subscriber;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.util.List;
import java.util.Set;

/** Reports the clients that have not acknowledged a push in time. */
public record SlowSubscribers(PushDispatcher dispatcher, Findings findings) {
    private static final Phrase PLACE = new Phrase("clients");
    private static final int NAMED_MAX = 10;

    public void check() {
        Set<Subscriber> slow = dispatcher.slowSubscribers();
        if (slow.isEmpty()) {
            findings.withdraw(FindingKind.SUBSCRIBERS_SLOW, PLACE.english());
            return;
        }
        List<String> addresses =
                slow.stream().map(Subscriber::ip).distinct().sorted().limit(NAMED_MAX).toList();
        findings.report(
                FindingKind.SUBSCRIBERS_SLOW
                        .at(PLACE)
                        .with("count", slow.size())
                        .with("addresses", Phrase.list(addresses)));
    }
}
