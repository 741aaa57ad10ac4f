package dev.pharos.server.bootstrap.services;

import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.account.AccessWriter;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.ApiTokenLogins;
import dev.pharos.server.service.account.AuditRecorder;
import dev.pharos.server.service.account.AuditService;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.account.MissingRightsLog;
import dev.pharos.server.service.account.SessionTokens;
import dev.pharos.server.service.account.TokenVerifier;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.LevelGate;

/** The application services for logins and permissions. */
public record AccountServices(
        AccessWriter writer,
        AccessControl access,
        LoginService logins,
        SessionTokens sessions,
        TokenVerifier verifier,
        MissingRightsLog missingRights,
        AccountService accounts,
        AuditService audit) {
    public static AccountServices of(
            NodeRuntime runtime, CommandLog log, LevelGate gate, SessionTokens.Settings settings) {
        AccessWriter writer = new AccessWriter(runtime, log, gate);
        var missingRights = new MissingRightsLog(runtime::millis);
        AccessControl access =
                new AccessControl(
                        writer::view, new AuditRecorder(runtime, log, gate), missingRights);
        var sessions = new SessionTokens(writer, settings);
        var apiTokens = new ApiTokenLogins(runtime, writer, log);
        LoginService logins = new LoginService(runtime, writer, sessions, apiTokens);
        return new AccountServices(
                writer,
                access,
                logins,
                sessions,
                new TokenVerifier(writer, sessions, apiTokens),
                missingRights,
                new AccountService(writer, access, logins),
                new AuditService(writer, gate.state().configs(), access));
    }
}
