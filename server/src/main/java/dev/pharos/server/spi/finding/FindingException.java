package dev.pharos.server.spi.finding;

import java.io.IOException;

/**
 * An exception that carries a finding, so that a failed start and {@code pharos doctor} show the
 * same message.
 */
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

    /**
     * Returns the finding that a failure carries. If it carries none, creates a finding of the kind
     * {@code otherwise} from the failure's message.
     */
    public static Findings.Finding findingOf(
            Exception failure, FindingKind otherwise, Object place) {
        return failure instanceof FindingException known
                ? known.finding
                : otherwise.at(place, String.valueOf(failure.getMessage()));
    }
}
