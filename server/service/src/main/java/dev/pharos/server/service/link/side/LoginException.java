package dev.pharos.server.service.link.side;

import dev.pharos.core.model.Phrase;

/** Signals that the other side refuses the login, or that the user lacks a needed right. */
public final class LoginException extends RefusedException {
    private static final long serialVersionUID = 1;

    public LoginException(Phrase message) {
        super(message);
    }
}
