package dev.pharos.server.spi.login;

import dev.pharos.core.model.Fault;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.finding.Findings;

/** Explains why a login or a token of the identity provider is not accepted. */
public final class SignInException extends Exception {
    private static final long serialVersionUID = 1;
    private static final Phrase CAUSE_AND_REMEDY = new Phrase("{cause}. To fix this, {remedy}");

    private final transient Phrase explanation;
    private final transient Fault fault;

    /** Refuses the caller's credentials. */
    public SignInException(Phrase explanation) {
        this(explanation, new Fault.Unauthenticated(explanation));
    }

    /** Reports a problem that an operator must fix. */
    public SignInException(Findings.Finding finding) {
        this(
                CAUSE_AND_REMEDY
                        .with("cause", finding.causeText())
                        .with("remedy", finding.remedyText()),
                new Fault.Unavailable(finding.causeText(), finding.remedyText()));
    }

    private SignInException(Phrase explanation, Fault fault) {
        super(explanation.english());
        this.explanation = explanation;
        this.fault = fault;
    }

    /** Returns the text for the login page. */
    public Phrase explanation() {
        return explanation;
    }

    /** Returns the error for a program. */
    public Fault fault() {
        return fault;
    }
}
