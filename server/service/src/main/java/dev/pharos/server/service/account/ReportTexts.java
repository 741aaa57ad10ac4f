package dev.pharos.server.service.account;

import dev.pharos.core.model.ForeignText;
import dev.pharos.core.model.Phrase;
import dev.pharos.server.auth.FailedLogins;
import dev.pharos.server.service.Refusal;
import dev.pharos.server.spi.Caller;
import dev.pharos.server.spi.ClientPort;
import dev.pharos.server.spi.client.ClientDirectory.Program;
import dev.pharos.server.spi.login.LoginReport;
import java.util.regex.Pattern;

/** Limits the texts of the login report, because callers without a login choose them. */
final class ReportTexts {
    static final int TEXT_MAX = 400;
    private static final int NAME_MAX = 64;
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private ReportTexts() {}

    static LoginReport.Client client(
            String app, String ip, String agent, String user, Phrase failure) {
        return new LoginReport.Client(name(app), name(ip), 0, name(agent), user, reason(failure));
    }

    /** Returns the port of a caller without a name. A name tells applications apart by itself. */
    static ClientPort port(Caller caller) {
        return Program.isUnnamed(caller.app()) ? caller.port() : ClientPort.NONE;
    }

    static String name(String sent) {
        return shorten(sent, NAME_MAX);
    }

    static String text(String sent) {
        return shorten(sent, TEXT_MAX);
    }

    /**
     * Rewords two errors for the report. The message for a delayed login contains the remaining
     * milliseconds, so each attempt would add an entry.
     */
    private static Phrase reason(Phrase failure) {
        if (failure.hasTemplateOf(LoginService.NO_LOGIN.phrase())) {
            return Refusal.NO_LOGIN;
        }
        if (failure.hasTemplateOf(FailedLogins.TOO_MANY)) {
            return LoginService.WRONG_PASSWORD.phrase();
        }
        String english = failure.english();
        return text(english).equals(english) ? failure : ForeignText.of(text(english));
    }

    private static String shorten(String sent, int max) {
        String text =
                sent.length() <= max
                        ? sent
                        : sent.substring(0, sent.offsetByCodePoints(max, -1)) + "…";
        return CONTROL.matcher(text).replaceAll("?");
    }
}
