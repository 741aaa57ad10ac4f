package dev.pharos.server.spi.finding;

import java.io.IOException;

/**
 * An exception that carries a problem report for the operator, with a cause and a remedy. This lets
 * a failed start and {@code pharos doctor} show the same message.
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
     * Returns the problem report of a {@link FindingException}. For any other exception, creates a
     * report of the kind {@code otherwise} from the exception's message.
     */
    public static Findings.Finding findingOf(
            Exception failure, FindingKind otherwise, Object place) {
        return failure instanceof FindingException known
                ? known.finding
                : otherwise.at(place, String.valueOf(failure.getMessage()));
    }
}
