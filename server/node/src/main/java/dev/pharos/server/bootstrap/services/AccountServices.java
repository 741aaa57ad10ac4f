package dev.pharos.server.bootstrap.services;

import dev.pharos.core.hold.HoldState;
import dev.pharos.server.api.json.ai.JsonLayouts;
import dev.pharos.server.auth.PasswordHasher;
import dev.pharos.server.service.AccessControl;
import dev.pharos.server.service.account.AccountLog;
import dev.pharos.server.service.account.AccountService;
import dev.pharos.server.service.account.ApiTokenLogins;
import dev.pharos.server.service.account.AuditRecorder;
import dev.pharos.server.service.account.AuditService;
import dev.pharos.server.service.account.LoginService;
import dev.pharos.server.service.account.MissingRightsLog;
import dev.pharos.server.service.account.RefusalLog;
import dev.pharos.server.service.account.SessionTokens;
import dev.pharos.server.service.account.SettingChanges;
import dev.pharos.server.service.account.TokenVerifier;
import dev.pharos.server.spi.NodeRuntime;
import dev.pharos.server.spi.log.CommandLog;
import dev.pharos.server.state.StateMachines;
import java.time.Duration;

/** The application services for logins and permissions. */
public record AccountServices(
        AccountLog accountLog,
        AccessControl access,
        LoginService logins,
        SessionTokens sessions,
        TokenVerifier verifier,
        MissingRightsLog missingRights,
        RefusalLog refusals,
        AccountService accounts,
        AuditService audit) {
    public static AccountServices of(
            NodeRuntime runtime,
            CommandLog log,
            StateMachines state,
            SessionTokens.Settings settings,
            PasswordHasher hasher,
            Duration historyRetention) {
        AccountLog accountLog = new AccountLog(runtime, log, state);
        var missingRights = new MissingRightsLog(runtime::millis);
        var refusals = new RefusalLog(runtime);
        AccessControl access =
                new AccessControl(
                        accountLog::view,
                        new AuditRecorder(runtime, log),
                        missingRights,
                        refusals::add);
        var sessions = new SessionTokens(accountLog, settings);
        var apiTokens = new ApiTokenLogins(runtime, accountLog, log);
        LoginService logins = new LoginService(runtime, accountLog, sessions, apiTokens, hasher);
        return new AccountServices(
                accountLog,
                access,
                logins,
                sessions,
                new TokenVerifier(accountLog, sessions, apiTokens),
                missingRights,
                refusals,
                new AccountService(accountLog, access, logins),
                new AuditService(
                        historyRetention,
                        accountLog,
                        state.configs(),
                        access,
                        new SettingChanges(state.configs(), JsonLayouts.ALL),
                        () -> state.of(HoldState.SUBJECT).view()));
    }
}
