package dev.pharos.server.service;

import dev.pharos.core.model.Phrase;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.login.RefusalCause;

/**
 * A request that a node has refused because of its login or its permissions.
 *
 * @param reason why the login is not valid, or an empty phrase if the caller is logged in
 * @param account the name of the missing account if that is the cause, or an empty string
 */
public record Refusal(
        Caller caller,
        RefusalCause cause,
        Phrase reason,
        String account,
        MissingRights.Needed right) {
    public static final Phrase NO_LOGIN = new Phrase("no login, or a wrong password");

    /** Returns the refusal of a caller without a valid login. */
    public static Refusal ofLogin(
            Caller caller, RefusalCause cause, Phrase reason, MissingRights.Needed right) {
        return new Refusal(caller, cause, reason, "", right);
    }

    /** Returns the refusal of a caller whose password or token names an unknown account. */
    public static Refusal ofAccount(Caller caller, String account, MissingRights.Needed right) {
        return new Refusal(
                caller,
                RefusalCause.ACCOUNT,
                new Phrase("the account {name} does not exist").with("name", account),
                account,
                right);
    }

    static Refusal ofPermission(Caller caller, MissingRights.Needed right) {
        return new Refusal(caller, RefusalCause.PERMISSION, Phrase.EMPTY, "", right);
    }
}
