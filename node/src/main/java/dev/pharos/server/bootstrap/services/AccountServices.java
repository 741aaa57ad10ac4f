package dev.pharos.server.bootstrap.services;

import dev.pharos.core.access.AccessState;
import dev.pharos.core.access.AccessView;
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
import dev.pharos.server.state.StateMachines;
import dev.pharos.server.state.SubjectMachine;

/** The application services for logins and permissions. */
public record AccountServices(
        AccessWriter writer,
        AccessControl access,
        LoginService logins,
        SessionTokens sessions,
        TokenVerifier verifier,
        MissingRightsLog missingRights,
        AccountService accounts,
        AuditService audit,
        SubjectMachine<?, AccessView> stateMachine) {
    public static AccountServices of(
            NodeRuntime runtime,
            CommandLog log,
            StateMachines stateMachines,
            LevelGate gate,
            SessionTokens.Settings settings) {
        SubjectMachine<?, AccessView> stateMachine = stateMachines.of(AccessState.SUBJECT);
        AccessWriter writer = new AccessWriter(runtime, log, stateMachine::view, gate);
        var missingRights = new MissingRightsLog(runtime::millis);
        AccessControl access =
                new AccessControl(
                        stateMachine::view, new AuditRecorder(runtime, log, gate), missingRights);
        var sessions = new SessionTokens(runtime, stateMachine, writer, settings);
        var apiTokens = new ApiTokenLogins(runtime, stateMachine, log);
        LoginService logins = new LoginService(runtime, stateMachine, writer, sessions, apiTokens);
        return new AccountServices(
                writer,
                access,
                logins,
                sessions,
                new TokenVerifier(runtime, stateMachine, sessions, apiTokens),
                missingRights,
                new AccountService(stateMachine, writer, access, logins),
                new AuditService(stateMachine, stateMachines.configs(), access),
                stateMachine);
    }
}
