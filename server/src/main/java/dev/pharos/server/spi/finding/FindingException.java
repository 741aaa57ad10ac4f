package dev.pharos.server.spi.finding;

import java.io.IOException;

/** Failure whose reason is a finding, so that a refused start and {@code doctor} say the same. */
public final class FindingException extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Findings.Finding finding;

    public FindingException(Findings.Finding finding) {
        super(finding.cause() + " (" + finding.name() + "; remedy: " + finding.remedy() + ")");
        this.finding = finding;
    }

    public Findings.Finding finding() {
        return finding;
    }

    /** Returns the finding of a failure; if it has none, one of this kind with its message. */
    public static Findings.Finding findingOf(
            Exception failure, FindingKind otherwise, Object place) {
        return failure instanceof FindingException known
                ? known.finding
                : otherwise.at(place, String.valueOf(failure.getMessage()));
    }
}
