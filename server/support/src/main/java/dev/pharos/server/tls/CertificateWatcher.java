package dev.pharos.server.tls;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.RepeatingTimer;
import dev.pharos.server.spi.finding.FindingKind;
import dev.pharos.server.spi.finding.Findings;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the current {@link TlsContext}, and reloads it when the certificate files change. If the
 * new files cannot be used, the old certificate stays in use.
 *
 * <p>Changes are detected by comparing the contents. Timestamps are unreliable, because tools may
 * swap links, rename files, or keep old dates.
 */
final class CertificateWatcher implements AutoCloseable {
    static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration WARNING = Duration.ofDays(30);

    private static final Logger LOG = LoggerFactory.getLogger(CertificateWatcher.class);

    private final NodeRuntime runtime;
    private final TlsSettings settings;
    private final String protocol;
    private final Findings findings;
    private final String place;
    private volatile TlsContext context;
    private final RepeatingTimer timer = new RepeatingTimer();

    /**
     * The hash of the certificate files' contents at the last attempt to load them, even if that
     * attempt failed.
     */
    private int known;

    private int seen;

    CertificateWatcher(
            NodeRuntime runtime, TlsSettings settings, String protocol, Findings findings)
            throws IOException {
        this.runtime = runtime;
        this.settings = settings;
        this.protocol = protocol;
        this.findings = findings;
        this.place = settings.files().certificate().toString();
        this.known = digest();
        this.seen = known;
        this.context = TlsContext.load(settings, protocol);
        LOG.info("TLS protocol={} plain={} {}", protocol, settings.isPlainAllowed(), describe());
        checkExpiry();
        timer.start(runtime, INTERVAL, runtime.tasks(), this::look);
    }

    TlsContext context() {
        return context;
    }

    @Override
    public void close() {
        timer.close();
    }

    private void look() {

        int now = digest();
        // The certificate and the key are replaced one after the other, so wait until the files
        // stop changing.
        if (now != known && now == seen) {
            known = now;
            reload();
        }
        seen = now;
        checkExpiry();
    }

    private void reload() {
        try {
            context = TlsContext.load(settings, protocol);
            LOG.info("TLS certificate replaced protocol={} {}", protocol, describe());
            findings.withdraw(FindingKind.CERTIFICATE_UNUSABLE, place);
        } catch (IOException e) {
            findings.report(
                    FindingKind.CERTIFICATE_UNUSABLE.at(place).with("reason", Phrase.messageOf(e)));
        }
    }

    private void checkExpiry() {
        Instant end = context.credentials().certificate().getNotAfter().toInstant();
        Instant begin = context.credentials().certificate().getNotBefore().toInstant();
        Instant now = Instant.ofEpochMilli(runtime.millis());
        if (now.isBefore(begin)) {
            findings.report(FindingKind.CERTIFICATE_NOT_YET_VALID.at(place).with("time", begin));
        } else if (now.isAfter(end)) {
            findings.report(FindingKind.CERTIFICATE_EXPIRED.at(place).with("time", end));
        } else if (now.plus(WARNING).isAfter(end)) {
            findings.report(FindingKind.CERTIFICATE_EXPIRES.at(place).with("time", end));
        } else {
            findings.withdraw(FindingKind.CERTIFICATE_EXPIRES, place);
        }
    }

    private int digest() {
        List<Integer> contents = new ArrayList<>();
        for (NamedFile file : settings.allFiles()) {
            try {
                contents.add(Arrays.hashCode(file.read()));
            } catch (IOException _) { // a missing file is a change too
                contents.add(0);
            }
        }
        return contents.hashCode();
    }

    private String describe() {
        Credentials credentials = context.credentials();
        return "subject=\""
                + credentials
                + "\" until="
                + credentials.certificate().getNotAfter().toInstant()
                + " file="
                + place;
    }
}
