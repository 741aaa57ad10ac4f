package dev.pharos.server.service.account;

import dev.pharos.core.access.AccessView;
import dev.pharos.core.model.Resource;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Warns the operator about API tokens that are in use and expire soon. Thread-safe. */
public record TokenExpiryWatch(Supplier<AccessView> accounts, Findings findings) {
    private static final Duration WARNING = Duration.ofDays(14);

    /**
     * How long a token counts as in use after a request. The period is long enough for a monthly
     * job.
     */
    private static final Duration IN_USE = Duration.ofDays(35);

    /**
     * Updates the findings. The finding of a token stays after the expiry, because its clients are
     * then refused.
     */
    public synchronized void check(long nowMillis) {
        FindingKind kind = FindingKind.TOKEN_EXPIRES;
        findings.replace(
                kind,
                accounts.get().tokens().values().stream()
                        .filter(token -> token.isExpired(nowMillis + WARNING.toMillis()))
                        .filter(token -> nowMillis - token.lastUse().atMillis() < IN_USE.toMillis())
                        .map(
                                token ->
                                        kind.at(token.name())
                                                .with("time", token.expiry())
                                                .naming(
                                                        List.of(Resource.EVERYTHING),
                                                        kind.at(Findings.HIDDEN)
                                                                .with("time", token.expiry())))
                        .toList());
    }
}
