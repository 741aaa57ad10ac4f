package dev.pharos.server.spi.finding;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.PhrasedException;

/**
 * An exception that carries a problem report for the operator, with a cause and a remedy. This lets
 * a failed start and {@code pharos doctor} show the same message.
 */
public final class FindingException extends PhrasedException {
    private static final long serialVersionUID = 1;

    private final transient Findings.Finding finding;

    public FindingException(Findings.Finding finding) {
        super(
                new Phrase("{cause} ({code}; remedy: {remedy})")
                        .with("cause", finding.causeText())
                        .with("code", finding.name())
                        .with("remedy", finding.remedyText()));
        this.finding = finding;
    }

    /**
     * Returns the error for a problem that prevents only a first start. At later starts, the node
     * reports the problem and keeps running, so that an upgrade never stops a working node.
     */
    public static PhrasedException atFirstStart(Findings.Finding finding) {
        return new PhrasedException(
                new Phrase("the first start is refused until this is resolved: {problem}")
                        .with("problem", Phrase.messageOf(new FindingException(finding))));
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
                : otherwise.at(place).with("reason", Phrase.messageOf(failure));
    }
}
